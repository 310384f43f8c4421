#include "messages/clinical/vocabulary.hpp"

#include <algorithm>

namespace vigie::clinical {
namespace {

/// One letter after the first is missing, added, wrong, or swapped with the next.
bool is_misspelling(std::string_view typed, std::string_view word) {
  if (typed[0] != word[0]) return false;
  const auto same = std::ranges::mismatch(typed, word).in1 - typed.begin();
  typed.remove_prefix(same);
  word.remove_prefix(same);
  while (!typed.empty() && word.ends_with(typed.back())) {
    typed.remove_suffix(1);
    word.remove_suffix(1);
  }
  return (typed.size() <= 1 && word.size() <= 1) ||
         (typed.size() == 2 && std::equal(typed.begin(), typed.end(), word.rbegin(), word.rend()));
}

void correct_spelling(std::span<Token> tokens) {
  const LexiconRow* row = lexicon().row_of("spelling");
  for (; row != nullptr && !tokens.empty(); tokens = tokens.subspan(1)) {
    for (const Phrase& phrase : row->phrases) {
      if (is_misspelling(tokens[0].text, phrase[0]) && !lexicon().match("term", tokens))
        tokens[0].text = phrase[0];
    }
  }
}

}  // namespace

const Term& term_at(Terms terms, std::size_t at) {
  static const Term edge{Sense::stop};
  return at < terms.size() ? terms[at] : edge;
}

const Term& next_after(Terms terms, std::size_t at) {
  while (term_at(terms, ++at).is(Sense::filler)) {
  }
  return term_at(terms, at);
}

const Term& last_before(Terms terms, std::size_t at) {
  while (term_at(terms, --at).is(Sense::filler)) {
  }
  return term_at(terms, at);
}

std::vector<Term> terms_of(std::string_view text) {
  static const LexiconRow unlisted;
  std::vector<Token> tokens = tokens_of(text);
  correct_spelling(tokens);
  std::vector<Term> out;
  out.reserve(tokens.size());
  for (std::size_t at = 0; at < tokens.size();) {
    const Token& first = tokens[at];
    const PhraseMatch match = lexicon().match("term", Tokens(tokens).subspan(at));
    const LexiconRow& row = match ? *match.row : unlisted;
    at += match ? match.length : 1;
    // The number in "Cr 310" identifies the measure, and is also its value.
    if (row.sense == Sense::measure && match.length > 1 && tokens[at - 1].is_number()) --at;
    out.push_back({!match && first.is_number() ? Sense::number : row.sense, row.kind, row.name,
                   row.is_severe, first.text, first.begin, tokens[at - 1].end, Stance::affirmed,
                   match.row});
  }
  return out;
}

}  // namespace vigie::clinical
