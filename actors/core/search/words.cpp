#include "actors/core/search/words.hpp"

#include <utf8proc.h>

#include <algorithm>
#include <array>

#include "messages/support/text.hpp"

namespace vigie::search {
namespace {

/// Lower-case letters that Unicode does not decompose, as they are typed without the special key.
std::string_view plain_spelling(utf8proc_int32_t letter) {
  static constexpr std::pair<utf8proc_int32_t, std::string_view> spellings[] = {
      {U'æ', "ae"}, {U'œ', "oe"}, {U'ø', "o"}, {U'đ', "d"},
      {U'ð', "d"},  {U'ł', "l"},  {U'ı', "i"}, {U'þ', "th"}};
  for (const auto& [special, plain] : spellings) {
    if (special == letter) return plain;
  }
  return {};
}

/// Modifier letters do not count: one of them is an apostrophe.
bool is_in_word(utf8proc_int32_t character) {
  const utf8proc_category_t category = utf8proc_category(character);
  return category == UTF8PROC_CATEGORY_LL || category == UTF8PROC_CATEGORY_LU ||
         category == UTF8PROC_CATEGORY_LO || category == UTF8PROC_CATEGORY_ND;
}

void end_word(std::string& words) {
  if (!words.empty() && words.back() != ' ') words += ' ';
}

/// As append_folded(), without Unicode's tables.
void append_ascii(std::string& words, char character) {
  if (character >= 'A' && character <= 'Z') {
    words += static_cast<char>(character - 'A' + 'a');
  } else if ((character >= 'a' && character <= 'z') || (character >= '0' && character <= '9')) {
    words += character;
  } else {
    end_word(words);
  }
}

/// Appends the folded form of one character to the last word, or ends that word.
void append_folded(std::string& words, utf8proc_int32_t character) {
  constexpr auto options =
      static_cast<utf8proc_option_t>(UTF8PROC_CASEFOLD | UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT |
                                     UTF8PROC_STRIPMARK | UTF8PROC_IGNORE);
  std::array<utf8proc_int32_t, 32> parts{};  // the longest decomposition has 18
  const auto count =
      utf8proc_decompose_char(character, parts.data(), std::ssize(parts), options, nullptr);
  for (std::ptrdiff_t i = 0; i < std::min(count, std::ssize(parts)); ++i) {
    const utf8proc_int32_t part = parts[static_cast<std::size_t>(i)];
    if (!is_in_word(part)) {
      end_word(words);
    } else if (const std::string_view plain = plain_spelling(part); !plain.empty()) {
      words += plain;
    } else {
      std::array<utf8proc_uint8_t, 4> bytes{};
      const auto length = utf8proc_encode_char(part, bytes.data());
      words.append(bytes.begin(), bytes.begin() + length);
    }
  }
}

}  // namespace

std::vector<std::string> words_of(std::string_view text) {
  return support::split(sort_text(text), " ");
}

std::string sort_text(std::string_view text) {
  std::string words;
  while (!text.empty()) {
    if (static_cast<unsigned char>(text.front()) < 0x80) {
      append_ascii(words, text.front());
      text.remove_prefix(1);
      continue;
    }
    utf8proc_int32_t character = 0;
    const auto length = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(text.data()),
                                         std::ssize(text), &character);
    append_folded(words, length > 0 ? character : ' ');
    text.remove_prefix(length > 0 ? static_cast<std::size_t>(length) : 1);
  }
  if (words.ends_with(' ')) words.pop_back();
  return words;
}

}  // namespace vigie::search
