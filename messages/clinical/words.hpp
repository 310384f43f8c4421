// Splits clinical text into tokens and finds phrases among them, whatever the case, accents and
// spacing.
#pragma once

#include <cstddef>
#include <map>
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
  bool is_number() const { return text[0] >= '0' && text[0] <= '9'; }
  bool is_word() const { return text[0] >= 'A' && text[0] <= 'Z'; }
};
std::vector<Token> tokens_of(std::string_view text);

/// The words, numbers and comparators, each between spaces. Equal for texts that differ only in
/// case, accents, spacing or punctuation.
std::string normalised(std::string_view text);

/// An index of a table whose rows have `phrases`, separated by spaces. In a phrase, `_` separates
/// tokens, `#` is any number, and `*` after three letters or more is any ending.
class PhraseIndex {
 public:
  template <class Row, std::size_t count>
  explicit PhraseIndex(const Row (&rows)[count]) {
    for (std::size_t row = 0; row < count; ++row) add(rows[row].phrases, row);
  }

  struct Match {
    std::size_t row = 0, length = 0;  ///< length 0: none
  };
  /// The longest phrase with which `tokens` begin; of equal ones, that of the first row.
  Match find(std::span<const Token> tokens) const;

 private:
  struct Phrase {
    std::vector<std::string> patterns;
    std::size_t row;
  };
  void add(std::string_view phrases, std::size_t row);

  std::map<std::string, std::vector<Phrase>> by_start_;
};

}  // namespace vigie::clinical
