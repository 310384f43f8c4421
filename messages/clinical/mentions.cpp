// Hazards in a text on another subject. Only the words around a hazard's name count there.
#include <algorithm>
#include <cstddef>
#include <utility>

#include "messages/clinical/grading.hpp"
#include "messages/clinical/hazard.hpp"
#include "messages/clinical/measurements.hpp"
#include "messages/clinical/mention_context.hpp"

namespace vigie::clinical {
namespace {

/// A further result follows: "de 90 à 250", "90 -> 250", "90, ce jour 250".
bool announces_value(const Term& term, const Term& number) {
  const bool is_arrow = term.is(Sense::detail) && term.word == "-";
  const bool is_time = term.is_word("JOUR", "SOIR", "MATIN", "AUJOURD", "CONTROLE");
  return is_arrow || term.is(Sense::above) || term.is_word("A", "PUIS") ||
         (is_time && number.word.size() == 3);  // not "ce matin 3 vomissements"
}

/// A unit of this kind of hazard comes before the next subject. A list of tests names a new subject
/// after each comma or "et".
bool is_value_ahead(Terms terms, std::size_t at, HazardKind kind) {
  constexpr std::size_t ahead_max = 10;
  bool may_be_new = last_before(terms, at).is(Sense::also, Sense::either);
  for (std::size_t i = at; i <= at + ahead_max; ++i) {
    const Term& one = term_at(terms, i);
    if (one.is(Sense::unit) && one.kind == kind && !one.name.empty()) return true;
    if (one.is(Sense::stop) ||
        (one.is(Sense::other) && (may_be_new || is_listed("other test", one.word))))
      break;
    may_be_new |= one.is(Sense::also, Sense::either, Sense::number) || one.word == ",";
  }
  return false;
}

/// "Créatinine normale avec altération de l'état général".
bool qualifies_another(Terms terms, std::size_t at) {
  return terms[at].is(Sense::high, Sense::low, Sense::abnormal) &&
         last_before(terms, at).is(Sense::also, Sense::pause, Sense::without, Sense::except) &&
         term_at(terms, at + 1).is_word("DE", "D", "DU", "DES", "OF") &&
         next_after(terms, at).is(Sense::other);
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
    const Term& term = terms[at];
    // An unknown word counts in "allergie au Zyrtec" and "pas d'allergie sauf Zyrtec".
    if (term.is(Sense::other))
      return expects_allergen_ || (expects_value_ && is_value_ahead(terms, at, kind_));
    if (term.is(Sense::number))
      return expects_value_ || is_value_ahead(terms, at, kind_) ||
             announces_value(terms[at - 1], term);
    // "Pas d'allergie, urticaire", "hCG, 25 ans".
    if ((is_denied_ && term.is(Sense::pause, Sense::detail)) ||
        (expects_value_ && term.word == ",")) {
      return term_at(terms, at + 1).is(Sense::except);
    }
    if (qualifies_another(terms, at)) return false;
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

/// A reaction counts before its cause: "éruption sous amoxicilline".
bool opens_mention(Terms terms, std::size_t at) {
  const Term& term = terms[at];
  if (term.is(Sense::hazard, Sense::measure, Sense::hint) || term.is_ambiguous()) return true;
  if (!term.is_about(HazardKind::allergy) || term.is(Sense::subject) || term.is_severe)
    return false;
  if (term.is(Sense::denial)) return true;
  while (term_at(terms, ++at).is(Sense::filler, Sense::detail)) {
  }
  return term_at(terms, at).is_about(term.kind) && !terms[at].name.empty() &&
         terms[at].name != own_word;
}

/// An ambiguous word needs a second one: "isolement air", "PM : oui".
bool is_explicit(Terms terms) {
  const bool is_ambiguous = std::ranges::any_of(terms, &Term::is_ambiguous);
  return std::ranges::any_of(terms, [&](const Term& one) {
    if (one.is(Sense::hazard)) return !one.is_ambiguous();
    const bool confirms = (one.is(Sense::yes) && !one.begins_with("POS")) ||
                          (one.is(Sense::subject) && !one.name.empty());
    return one.is(Sense::measure, Sense::denial) || (is_ambiguous && confirms);
  });
}

/// A measure is named, and neither has a result that can be read nor is said to be awaited.
bool has_unread_measure(Terms terms, std::size_t first, std::size_t end, Patient patient) {
  for (std::size_t at = end; at-- > first;) {
    const Term& term = terms[at];
    if (!term.is(Sense::measure)) continue;
    if (term.is_ambiguous() || term.stance != Stance::affirmed) return false;
    for (std::size_t i = at + 1;
         term_at(terms, i - 1).is(Sense::measure, Sense::filler, Sense::colon); ++i) {
      if (is_listed("pending", term_at(terms, i).word) && !next_after(terms, i).is(Sense::other))
        return false;
    }
    return !worst_result(term.kind, {}, terms.subspan(at, end - at), patient);
  }
  return false;
}

/// The end of an abnormal value later in the sentence, which no other test claims: "créatinine
/// normale, a grimpé depuis à 300 µmol/L". `end` if there is none.
std::size_t later_value_end(Terms terms, std::size_t end, Patient patient) {
  constexpr std::size_t reach_max = 20;
  bool is_later = false;
  for (std::size_t at = end; at < end + reach_max; ++at) {
    const Term& term = term_at(terms, at);
    if (term.is(Sense::stop, Sense::measure, Sense::normal) || is_listed("other test", term.word))
      break;
    is_later |= term.word == "PUIS";
    if (is_later && term.is(Sense::abnormal, Sense::high) &&
        !next_after(terms, at).is(Sense::other))
      return at + 1;
    if (!term.is(Sense::number) || !term_at(terms, at + 1).is(Sense::unit)) continue;
    const auto result =
        worst_result(HazardKind::renal, "creatinine", terms.subspan(at, 2), patient);
    if (result && result->grade >= Grade::present) return at + 2;
  }
  return end;
}

/// "Créat 71" is the usual way to write a normal result, unless an unknown unit follows.
bool is_in_usual_unit(Terms terms, const Term& next) {
  const LexiconRow& least = *lexicon().row_of("limit of unitless creatinine");
  for (std::size_t at = 0; at < terms.size(); ++at) {
    if (terms[at].is(Sense::number) && !term_at(terms, at + 1).is(Sense::unit) &&
        thousandths_of(terms[at].word) < least.value)
      return false;
  }
  return !next.is(Sense::other) || is_listed("other test", next.word);
}

Hazard read_mention(HazardKind kind, Terms all, std::size_t first, std::size_t end,
                    Patient patient) {
  const Terms terms = all.subspan(first, end - first);
  Hazard out;
  out.kind = kind;
  out.grade = Grade::absent;
  out.is_mention = true;
  add_result({}, terms, patient, out);
  if (out.grade == Grade::unclear && out.renal_percent > 0 &&
      is_in_usual_unit(terms, term_at(all, end)))
    out.grade = Grade::absent;
  if (has_unread_measure(all, first, end, patient)) raise_to(out, Grade::unclear);
  add_named(terms, out);
  if (has_sense(terms, Sense::other))
    raise_to(out, kind == HazardKind::allergy ? Grade::possible : Grade::unclear);
  if (!is_explicit(terms)) out.grade = std::min(out.grade, Grade::possible);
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

}  // namespace

std::vector<Hazard> all_mentions(std::string_view text, Patient patient) {
  const std::vector<Term> terms = analysed(text);
  std::vector<Hazard> out;
  for (std::size_t at = 0, end = 0; at < terms.size(); at = std::max(at + 1, end)) {
    if (!opens_mention(terms, at)) continue;
    const HazardKind kind = terms[at].kind;
    std::size_t first = at;  // "severe iodine allergy"
    while (first > end && (terms[first - 1].is_about(kind) ||
                           terms[first - 1].is(Sense::severe, Sense::colon, Sense::filler)))
      --first;
    const Ceiling ceiling = ceiling_of(text, terms, at, patient);
    end = ceiling.grade == Grade::absent ? ceiling.end : mention_end(terms, at);
    Hazard& hazard = out.emplace_back(read_mention(kind, terms, first, end, patient));
    const bool may_go_on = kind == HazardKind::renal && terms[at].is(Sense::measure);
    const std::size_t quoted_end = may_go_on ? later_value_end(terms, end, patient) : end;
    if (quoted_end > end) raise_to(hazard, Grade::possible);
    hazard.text = clauses_of(text, terms, first, quoted_end);
    if (hazard.grade <= ceiling.grade) continue;
    hazard.grade = ceiling.grade;
    hazard.rules.insert(ceiling.row->line);
  }
  return out;
}

std::vector<Hazard> hazards_mentioned(std::string_view text, Patient patient) {
  std::vector<Hazard> out = all_mentions(text, patient);
  std::erase_if(out, [](const Hazard& one) { return one.grade < Grade::unclear; });
  return out;
}

}  // namespace vigie::clinical
