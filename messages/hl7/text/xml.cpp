#include "messages/hl7/text/xml.hpp"

#include <cstddef>

#include "messages/hl7/text/charset.hpp"

namespace vigie::hl7 {
namespace {

bool is_xml_control(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return (byte < ' ' && c != '\n' && c != '\t') || byte == 0x7F;
}

/// U+FFFE and U+FFFF, which no XML document may have.
bool is_no_character(std::string_view text) {
  return text.starts_with("\xEF\xBF\xBE") || text.starts_with("\xEF\xBF\xBF");
}

}  // namespace

std::string xml_text(std::string_view plain) {
  const std::string text = decode(plain, Charset::utf8).text;
  std::string out;
  out.reserve(text.size() + text.size() / 16);
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (is_no_character(std::string_view(text).substr(i))) {
      i += 2;
      continue;
    }
    switch (const char c = text[i]; c) {
      case '&':
        out += "&amp;";
        break;
      case '<':
        out += "&lt;";
        break;
      case '>':
        out += "&gt;";
        break;
      case '"':
        out += "&quot;";
        break;
      default:
        out.push_back(is_xml_control(c) ? ' ' : c);
    }
  }
  return out;
}

std::string xml_element(std::string_view name, std::initializer_list<XmlAttribute> attributes,
                        std::string_view content) {
  std::string out = "<" + std::string(name);
  for (const auto& [attribute, value] : attributes) {
    if (!value.empty()) {
      out.append(" ").append(attribute).append("=\"").append(xml_text(value)).append("\"");
    }
  }
  if (content.empty()) {
    return out + "/>";
  }
  out.append(">").append(content).append("</").append(name).append(">");
  return out;
}

}  // namespace vigie::hl7
