// Splits orders and reports into tokens, whatever their case, accents and spacing. Every Unicode
// space separates words. Invisible characters are ignored, as they are by a person who reads.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace vigie::clinical {

/// A word in capitals, a number with a decimal point, or one sign. A date or a time of day is "@",
/// a line break ";" and any other symbol "!". Apostrophes, quotes and hyphens in words separate.
struct Token {
  std::string text;
  std::size_t begin = 0, end = 0;  ///< in the source, in bytes
  char before = ' ', after = ' ';  ///< the adjacent characters in ASCII; a space at either end
  bool is_upper = false;           ///< written without small letters
  bool is_number() const { return text[0] >= '0' && text[0] <= '9'; }
  bool is_word() const { return text[0] >= 'A' && text[0] <= 'Z'; }
};
using Tokens = std::span<const Token>;
std::vector<Token> tokens_of(std::string_view text);

/// The words, numbers and comparators, each between spaces. Equal for texts that differ only in
/// case, accents, spacing or punctuation.
std::string normalised(std::string_view text);

/// Numbers are counted in thousandths.
inline constexpr std::int64_t whole = 1000;
/// The value of a number's token, at most a million.
std::int64_t thousandths_of(const std::string& number);

}  // namespace vigie::clinical
