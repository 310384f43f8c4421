// Hazards in a text on another subject. Only the words around a hazard's name count there.
#include <algorithm>
#include <cstddef>
#include <utility>

#include "messages/clinical/grading.hpp"
#include "messages/clinical/hazard.hpp"
#include "messages/clinical/words.hpp"

namespace vigie::clinical {
namespace {

/// A further result follows: "de 90 à 250", "90 -> 250", "90, ce jour 250".
bool announces_value(const Term& term, const Term& number) {
  const bool is_arrow = term.is(Sense::detail) && term.word == "-";
  const bool is_time = term.is_word("JOUR", "SOIR", "MATIN", "AUJOURD", "CONTROLE");
  return is_arrow || term.is(Sense::above) || term.is_word("A", "PUIS") ||
         (is_time && number.word.size() == 3);  // not "ce matin 3 vomissements"
}

/// Decides, term by term, how far a text is still about the hazard that `head` names.
class MentionScope {
 public:
  explicit MentionScope(const Term& head)
      : kind_(head.kind),
        is_denied_(head.stance >= Stance::unanswered || head.is(Sense::denial)),
        expects_allergen_(kind_ == HazardKind::allergy && !is_denied_),
        expects_value_(head.is(Sense::measure)) {}

  bool includes(Terms terms, std::size_t at) const {
    constexpr std::size_t ahead_max = 6;
    const Term& term = terms[at];
    const Terms ahead = terms.subspan(at + 1, std::min(ahead_max, terms.size() - at - 1));
    const bool is_value_ahead =
        kind_ == HazardKind::renal && std::ranges::any_of(ahead, [](const Term& one) {
          return one.name == "umol/L" || one.name == "mL/min";
        });
    // An unknown word counts in "allergie au Zyrtec" and "pas d'allergie sauf Zyrtec".
    if (term.is(Sense::other)) return expects_allergen_ || (expects_value_ && is_value_ahead);
    if (term.is(Sense::number))
      return expects_value_ || is_value_ahead || announces_value(terms[at - 1], term);
    // "Pas d'allergie, urticaire", "hCG, 25 ans".
    if ((is_denied_ && term.is(Sense::pause, Sense::detail)) ||
        (expects_value_ && term.word == ",")) {
      return !ahead.empty() && ahead[0].is(Sense::except);
    }
    // "Allergie au latex, scanner avec contraste" names no second allergen.
    if (term.is(Sense::also) && terms[at - 1].is(Sense::detail)) return false;
    if (term.is(Sense::detail) && terms[at - 1].word == ",") return false;
    return term.has_kind() ? term.kind == kind_ : !term.is(Sense::stop);
  }

  void take(const Term& term) {
    if (term.is(Sense::filler, Sense::colon)) return;
    if (term.is(Sense::except) && term.word != "MAIS" && term.word != "BUT") is_denied_ = false;
    if (term.is(Sense::measure, Sense::number, Sense::normal, Sense::negative))
      expects_value_ = term.is(Sense::measure);
    expects_allergen_ =
        kind_ == HazardKind::allergy && !is_denied_ && term.is(Sense::except, Sense::also);
  }

 private:
  HazardKind kind_;
  bool is_denied_, expects_allergen_, expects_value_;
};

/// The end of the terms that say more of the hazard named at `at`.
std::size_t mention_end(Terms terms, std::size_t at) {
  MentionScope scope(terms[at]);
  std::size_t end = at + 1;
  for (std::size_t i = end; i < terms.size() && scope.includes(terms, i); ++i) {
    scope.take(terms[i]);
    const bool is_link = terms[i].is(Sense::filler, Sense::colon, Sense::pause, Sense::also,
                                     Sense::either, Sense::without, Sense::except, Sense::detail);
    const bool is_plus = terms[i].word == "+" &&
                         (i + 1 == terms.size() || terms[i + 1].is(Sense::pause, Sense::stop));
    if (!is_link || is_plus) end = i + 1;
  }
  return end;
}

Hazard read_mention(HazardKind kind, Terms terms, Patient patient) {
  Hazard out;
  out.kind = kind;
  out.grade = Grade::absent;
  out.is_mention = true;
  add_result({}, terms, patient, out);
  add_named(terms, out);
  if (has_sense(terms, Sense::other)) raise_to(out, Grade::possible);
  add_severity(terms, out);
  add_unknown_words(terms, out);
  return out;
}

/// The whole clauses in which the terms from `first` to `end` stand.
std::string clauses_of(std::string_view text, Terms terms, std::size_t first, std::size_t end) {
  constexpr std::size_t further_max = 12;
  const auto is_edge = [](const Term& term) { return term.is(Sense::stop) || term.word == ","; };
  for (std::size_t n = 0; n < further_max && first > 0 && !is_edge(terms[first - 1]) &&
                          !terms[first - 1].is(Sense::ask);
       ++n)
    --first;
  for (std::size_t n = 0; n < further_max && end < terms.size() && !is_edge(terms[end]); ++n) ++end;
  return std::string(text.substr(terms[first].begin, terms[end - 1].end - terms[first].begin));
}

/// "Mère dialysée", "avec sa fille enceinte". Not "jeune fille enceinte" or "selon sa mère
/// allergique": where the patient may be meant, the hazard counts.
bool describes_relative(Terms terms, std::size_t at) {
  static const Term edge{Sense::stop};
  const auto before = [&](std::size_t n) -> const Term& { return n <= at ? terms[at - n] : edge; };
  const HazardKind kind = terms[at].kind;
  while (before(1).is_word("PORTEUR", "PORTEUSE", "D", "DE", "UN", "UNE")) --at;
  if (!terms[at].begins_with("ENCEINTE", "DIALYSE", "HEMODIALYSE", "ALLERGIQUE", "INSUFFISANT",
                             "PORTEU"))
    return false;
  const bool is_child = before(1).is_word("FILLE", "FILS");
  // In "avec son mari enceinte", the gender shows that the patient is meant.
  const bool is_feminine =
      terms[at].is_word("ENCEINTE", "DIALYSEE", "HEMODIALYSEE", "INSUFFISANTE", "PORTEUSE");
  const bool is_woman =
      before(1).is_word("FILLE", "MERE", "SOEUR", "EPOUSE", "CONJOINTE", "COMPAGNE");
  if (!is_woman && !before(1).is_word("FILS", "PERE", "FRERE", "MARI", "EPOUX", "CONJOINT"))
    return false;
  if (kind != HazardKind::allergy && is_feminine != is_woman) return false;
  const bool has_possessive = before(2).is_word("SA", "SON");
  if (before(has_possessive ? 3 : 2).is(Sense::stop, Sense::pause, Sense::colon))
    return !is_child &&
           (has_possessive || kind != HazardKind::pregnancy || !before(1).is_word("MERE"));
  return has_possessive && kind != HazardKind::allergy &&
         (before(3).is_word("AVEC") || before(4).begins_with("ACCOMPAGN"));
}

/// "Grossesse extra-utérine en 2015", "GEU (2015)", "grossesse il y a 3 ans".
bool is_past_pregnancy(std::string_view text, const Term& term) {
  struct Row {
    std::string_view phrases;
  };
  static constexpr Row dates[] = {
      {"EN_199* EN_200* EN_201* EN_202* IN_199* IN_200* IN_201* IN_202* (_199*_) (_200*_) (_201*_) "
       "(_202*_) IL_Y_A_#_ANS #_YEARS_AGO"}};
  static const PhraseIndex index(dates);
  constexpr std::size_t date_bytes_max = 24;
  return term.is_word("GROSSESSE", "GEU", "PREGNANCY") && term.is(Sense::hazard) &&
         index.find(tokens_of(text.substr(term.end, date_bytes_max))).length > 0;
}

}  // namespace

std::vector<Hazard> hazards_mentioned(std::string_view text, Patient patient) {
  const std::vector<Term> terms = analysed(text);
  std::vector<Hazard> out;
  for (std::size_t at = 0, end = 0; at < terms.size(); at = std::max(at + 1, end)) {
    const HazardKind kind = terms[at].kind;
    if (!terms[at].is(Sense::hazard, Sense::measure) &&
        !(terms[at].is(Sense::denial) && kind == HazardKind::allergy))
      continue;
    if (is_past_pregnancy(text, terms[at])) continue;
    std::size_t first = at;  // "severe iodine allergy"
    while (first > end && (terms[first - 1].is_about(kind) ||
                           terms[first - 1].is(Sense::severe, Sense::colon, Sense::filler)))
      --first;
    end = mention_end(terms, at);
    if (describes_relative(terms, at)) {
      // What follows "mère allergique à l'iode" may be about the patient again.
      const auto continues = [](const Term& one) {
        return one.is(Sense::filler, Sense::subject) || one.name == "term";
      };
      for (end = at + 1; end < terms.size() && continues(terms[end]);) ++end;
      continue;
    }
    Hazard hazard = read_mention(kind, Terms(terms).subspan(first, end - first), patient);
    if (hazard.grade < Grade::possible) continue;
    hazard.text = clauses_of(text, terms, first, end);
    out.push_back(std::move(hazard));
  }
  return out;
}

}  // namespace vigie::clinical
