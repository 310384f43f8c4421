#include "messages/hl7/reports/cda_element.hpp"

#include <algorithm>
#include <string>

#include "messages/hl7/text/charset.hpp"

namespace vigie::hl7 {
namespace {

/// pugixml escapes markup, but writes the characters that XML 1.0 forbids.
std::string xml_characters(std::string_view bytes) {
  std::string text = decode(bytes, Charset::utf8).text;
  const auto is_forbidden = [](char c) {
    return (static_cast<unsigned char>(c) < ' ' && c != '\n' && c != '\t') || c == 0x7F;
  };
  std::ranges::replace_if(text, is_forbidden, ' ');
  for (const std::string_view noncharacter : {"\xEF\xBF\xBE", "\xEF\xBF\xBF"}) {
    for (std::size_t at = 0; (at = text.find(noncharacter, at)) != std::string::npos;) {
      text.erase(at, noncharacter.size());
    }
  }
  return text;
}

}  // namespace

CdaElement CdaElement::add(const char* name, Attributes attributes) {
  pugi::xml_node child = node_.append_child(name);
  for (const auto& [attribute, value] : attributes) {
    if (!value.empty()) child.append_attribute(attribute) = xml_characters(value).c_str();
  }
  return CdaElement(child);
}

void CdaElement::add_text(const char* name, std::string_view text, Attributes attributes) {
  if (!text.empty()) add(name, attributes).node_.text() = xml_characters(text).c_str();
}

}  // namespace vigie::hl7
