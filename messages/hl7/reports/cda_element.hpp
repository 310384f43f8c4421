// Adds elements to a pugixml document, with any bytes as their values. Internal.
#pragma once

#include <initializer_list>
#include <pugixml.hpp>
#include <string_view>
#include <utility>

namespace vigie::hl7 {

/// Values become valid XML characters: bad UTF-8 is replaced, and control characters are spaces.
class CdaElement {
 public:
  using Attributes = std::initializer_list<std::pair<const char*, std::string_view>>;
  explicit CdaElement(pugi::xml_node node) : node_(node) {}

  /// Empty attributes are left out. @return The new child.
  CdaElement add(const char* name, Attributes attributes = {});
  /// Adds nothing for an empty text.
  void add_text(const char* name, std::string_view text, Attributes attributes = {});

 private:
  pugi::xml_node node_;
};

}  // namespace vigie::hl7
