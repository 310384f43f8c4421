#include "messages/hl7/text/unicode.hpp"

#include <utf8proc.h>

#include <array>
#include <cstddef>
#include <vector>

#include "messages/types/base/assert.hpp"

namespace vigie::hl7::unicode {
namespace {

utf8proc_int32_t code_point(char32_t character) { return static_cast<utf8proc_int32_t>(character); }

const utf8proc_uint8_t* bytes_in(std::string_view text) {
  return reinterpret_cast<const utf8proc_uint8_t*>(text.data());
}

}  // namespace

std::u32string from_utf8(std::string_view text) {
  std::u32string out;
  out.reserve(text.size());
  while (!text.empty()) {
    utf8proc_int32_t character = 0;
    const auto length = utf8proc_iterate(bytes_in(text), std::ssize(text), &character);
    if (length <= 0) break;
    out.push_back(static_cast<char32_t>(character));
    text.remove_prefix(static_cast<std::size_t>(length));
  }
  return out;
}

std::string to_utf8(std::u32string_view text) {
  std::string out;
  out.reserve(text.size());
  for (const char32_t character : text) {
    std::array<utf8proc_uint8_t, 4> bytes{};
    const auto length = utf8proc_encode_char(code_point(character), bytes.data());
    out.append(bytes.begin(), bytes.begin() + length);
  }
  return out;
}

std::u32string composed(std::u32string_view text) {
  const std::string bytes = to_utf8(text);
  const auto options = static_cast<utf8proc_option_t>(UTF8PROC_STABLE | UTF8PROC_COMPOSE);
  const auto count = utf8proc_decompose(bytes_in(bytes), std::ssize(bytes), nullptr, 0, options);
  VIGIE_ASSERT(count >= 0);
  std::vector<utf8proc_int32_t> characters(static_cast<std::size_t>(count) + 1);
  utf8proc_decompose(bytes_in(bytes), std::ssize(bytes), characters.data(), count, options);
  const auto length = utf8proc_normalize_utf32(characters.data(), count, options);
  VIGIE_ASSERT(length >= 0);
  return std::u32string(characters.begin(), characters.begin() + length);
}

std::u32string parts_of(char32_t character) {
  std::array<utf8proc_int32_t, 32> parts{};  // the longest decomposition has 18
  const auto count = utf8proc_decompose_char(
      code_point(character), parts.data(), std::ssize(parts),
      static_cast<utf8proc_option_t>(UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT), nullptr);
  if (count <= 0 || count > std::ssize(parts)) return std::u32string(1, character);
  return std::u32string(parts.begin(), parts.begin() + count);
}

Category category_of(char32_t character) {
  const utf8proc_category_t category = utf8proc_category(code_point(character));
  const auto is_within = [category](utf8proc_category_t first, utf8proc_category_t last) {
    return category >= first && category <= last;
  };
  if (is_within(UTF8PROC_CATEGORY_LU, UTF8PROC_CATEGORY_LO)) return Category::letter;
  if (is_within(UTF8PROC_CATEGORY_MN, UTF8PROC_CATEGORY_ME)) return Category::mark;
  if (is_within(UTF8PROC_CATEGORY_NL, UTF8PROC_CATEGORY_NO)) return Category::number;
  if (category == UTF8PROC_CATEGORY_ND) return Category::digit;
  if (category == UTF8PROC_CATEGORY_CC) return Category::control;
  if (category == UTF8PROC_CATEGORY_CF) return Category::format;
  return category == UTF8PROC_CATEGORY_CO ? Category::private_use : Category::other;
}

Form form_of(char32_t character) {
  const auto type = utf8proc_get_property(code_point(character))->decomp_type;
  if (type == UTF8PROC_DECOMP_TYPE_SUPER) return Form::superscript;
  if (type == UTF8PROC_DECOMP_TYPE_SUB) return Form::subscript;
  return type == UTF8PROC_DECOMP_TYPE_CIRCLE ? Form::circled : Form::plain;
}

}  // namespace vigie::hl7::unicode
