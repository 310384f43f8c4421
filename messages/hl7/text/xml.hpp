// A minimal XML writer for CDA documents. Internal.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

namespace vigie::hl7 {

/// `plain` as character data: what people typed stays text. Control characters become spaces;
/// U+FFFE and U+FFFF are left out.
std::string xml_text(std::string_view plain);

struct XmlAttribute {
  std::string_view name, value;
};
/// Attributes without a value are left out. `content` is XML already.
std::string xml_element(std::string_view name, std::initializer_list<XmlAttribute> attributes,
                        std::string_view content = {});

}  // namespace vigie::hl7
