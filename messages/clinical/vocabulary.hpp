// The French and English terms in which hazards are stated. Internal to the module.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "messages/clinical/hazard.hpp"

namespace vigie::clinical {

enum class Sense : std::uint8_t {
  // About one kind of hazard.
  hazard,    ///< names it in any text: "pacemaker"
  topic,     ///< names it in a label or in its own field: "valve"
  subject,   ///< counts only where the hazard is named: "latex"
  reaction,  ///< "urticaire"
  measure,   ///< "créatinine"
  denial,    ///< "NKDA"
  // Answers and qualifiers.
  yes,
  no,
  without,   ///< denies what follows: "pas de"
  negative,  ///< denies what precedes: "exclue"
  nothing,   ///< "RAS"
  blank,     ///< "non renseigné"
  doubt,
  normal,
  abnormal,
  high,
  low,
  cleared,  ///< reverses a question: "compatible"
  ended,    ///< "retiré"
  severe,
  care,  ///< a nursing precaution, which does not bear on a protocol: "malentendant"
  // Measurements.
  number,
  unit,
  above,
  below,
  // Grammar.
  either,
  also,
  except,
  ask,
  colon,
  pause,
  stop,
  filler,  ///< changes nothing, even inside a denial
  detail,  ///< known not to name a hazard
  other,
};

enum class Stance : std::uint8_t { affirmed, doubted, unanswered, denied };

/// The name of a term that has no synonym.
inline constexpr std::string_view own_word = "*";

struct Term {
  Sense sense = Sense::other;
  HazardKind kind = HazardKind::precaution;
  std::string_view name = {};  ///< shared by synonyms; empty for a generic term such as "allergie"
  bool is_severe = false;
  std::string word = {};  ///< its first token
  std::size_t begin = 0, end = 0;
  Stance stance = Stance::affirmed;

  bool is(auto... senses) const { return ((sense == senses) || ...); }
  bool begins_with(auto... starts) const { return (word.starts_with(starts) || ...); }
  bool is_word(auto... words) const { return ((word == words) || ...); }
  bool has_kind() const { return sense <= Sense::denial; }
  bool is_about(HazardKind one) const { return has_kind() && kind == one; }
};
using Terms = std::span<const Term>;

/// All are affirmed: see mark_stances().
std::vector<Term> terms_of(std::string_view text);

}  // namespace vigie::clinical
