// The phrases and thresholds of lexicon.txt, which describes its own format.
//
// The room must never depend on them: nodes of different releases have different lexicons.
#pragma once

#include <array>
#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/clinical/meanings.hpp"
#include "messages/clinical/words.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::clinical {

/// A phrase of `row`, from the token `at`. False if there is none.
struct PhraseMatch {
  const LexiconRow* row = nullptr;
  std::size_t length = 0, at = 0;
  explicit operator bool() const { return row != nullptr; }
};

class Lexicon {
 public:
  /// @errors bad_value: the line and its fault, or the limit that is missing.
  static Result<Lexicon> parse(std::string_view text);

  const std::vector<LexiconRow>& rows() const { return rows_; }
  /// The longest phrase with which `tokens` begin; of equal ones, that of the first row.
  PhraseMatch match(ListName list, Tokens tokens) const;
  /// All phrases among `tokens`, in order and without overlap.
  std::vector<PhraseMatch> matches(ListName list, Tokens tokens) const;
  /// The first row of a limit or a list that applies at this age. Only an empty lexicon lacks a
  /// limit that applies at every age.
  const LexiconRow* row_of(ListName list, int age_years = -1) const;

 private:
  struct List {
    std::vector<std::size_t> rows;
    /// Row and phrase, by the first letters of the phrase.
    std::map<std::string, std::vector<std::pair<std::size_t, std::size_t>>, std::less<>> by_start;
  };
  Result<void> add(LexiconRow row);

  std::vector<LexiconRow> rows_;
  std::array<List, std::size(list_names)> lists_;
};

/// The built-in lexicon. Any thread.
const Lexicon& lexicon();

/// Replaces lexicon() during a test. No other thread may be running.
class ScopedLexicon {
 public:
  explicit ScopedLexicon(Lexicon replacement);
  ScopedLexicon(const ScopedLexicon&) = delete;
  ScopedLexicon& operator=(const ScopedLexicon&) = delete;
  ~ScopedLexicon();

 private:
  Lexicon own_;
  const Lexicon* previous_;
};

/// @param word The text of a token, or empty.
const LexiconRow* row_of_word(ListName list, std::string_view word);
bool is_listed(ListName list, std::string_view word);
/// Of the longest phrase with which `tokens` begin; 0 if there is none.
std::size_t phrase_length(ListName list, Tokens tokens);
/// Where the first phrase begins; the number of tokens if there is none.
std::size_t find_phrase(ListName list, Tokens tokens);
bool has_phrase(ListName list, Tokens tokens);

}  // namespace vigie::clinical
