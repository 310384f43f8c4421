// Unicode's character data and normal forms: the only place that calls utf8proc. Internal.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace vigie::hl7::unicode {

/// @param text Valid UTF-8; it is read up to its first bad byte.
std::u32string from_utf8(std::string_view text);
std::string to_utf8(std::u32string_view text);
/// NFC.
std::u32string composed(std::u32string_view text);
/// NFKD of one character: itself if it has no decomposition.
std::u32string parts_of(char32_t character);

enum class Category : std::uint8_t {
  letter,
  digit,
  number,  ///< other than a decimal digit: a fraction, an exponent, a Roman numeral
  mark,
  control,
  format,  ///< invisible: soft hyphen, zero-width space, direction marks
  private_use,
  other,
};
Category category_of(char32_t character);

enum class Form : std::uint8_t { plain, superscript, subscript, circled };
Form form_of(char32_t character);

}  // namespace vigie::hl7::unicode
