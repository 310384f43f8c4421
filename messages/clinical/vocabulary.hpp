// A text as the lexicon's terms, from which hazards are read.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "messages/clinical/lexicon.hpp"

namespace vigie::clinical {

enum class Stance : std::uint8_t { affirmed, doubted, unanswered, denied };

/// The name of a term that has no synonym.
inline constexpr std::string_view own_word = "itself";

struct Term {
  Sense sense = Sense::other;
  HazardKind kind = HazardKind::precaution;
  std::string_view name = {};  ///< shared by synonyms; empty for a generic term such as "allergie"
  bool is_severe = false;
  std::string word = {};  ///< its first token
  std::size_t begin = 0, end = 0;
  Stance stance = Stance::affirmed;
  const LexiconRow* row = nullptr;  ///< null for a word that is not listed

  bool is(auto... senses) const { return ((sense == senses) || ...); }
  bool begins_with(auto... starts) const { return (word.starts_with(starts) || ...); }
  bool is_word(auto... words) const { return ((word == words) || ...); }
  bool is_ambiguous() const { return row != nullptr && row->is_ambiguous; }
  bool has_kind() const { return sense <= Sense::denial; }
  bool is_about(HazardKind one) const { return has_kind() && kind == one; }
};
using Terms = std::span<const Term>;

/// A full stop beyond either end, also for 0 - 1.
const Term& term_at(Terms terms, std::size_t at);
/// The nearest terms that are not fillers.
const Term& next_after(Terms terms, std::size_t at);
const Term& last_before(Terms terms, std::size_t at);

/// All are affirmed: see mark_stances().
std::vector<Term> terms_of(std::string_view text);

}  // namespace vigie::clinical
