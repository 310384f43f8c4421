#include "messages/clinical/grading.hpp"

#include <cstddef>
#include <string>

#include "messages/clinical/measurements.hpp"
#include "messages/clinical/negation.hpp"

namespace vigie::clinical {
namespace {

/// Singular and plural are one subject.
void add_word(Hazard& hazard, const std::string& word) {
  hazard.subjects.insert(word.substr(0, word.size() - (word.ends_with('S') ? 1 : 0)));
}

}  // namespace

std::vector<Term> analysed(std::string_view text) {
  std::vector<Term> terms = terms_of(text);
  const auto is_agent = [](const Term& one) {
    return one.name == "iodine" || one.name == "gadolinium";
  };
  const auto is_effect = [](const Term& one) {
    return one.is(Sense::reaction, Sense::topic) && one.kind == HazardKind::allergy;
  };
  Term* last = nullptr;
  for (Term& term : terms) {
    if (term.is(Sense::filler, Sense::detail, Sense::colon, Sense::severe)) continue;
    if (last && is_effect(*last) && is_agent(term)) last->sense = Sense::hazard;
    if (last && is_agent(*last) && is_effect(term)) term.sense = Sense::hazard;
    last = &term;
  }
  mark_stances(terms);
  return terms;
}

void raise_to(Hazard& hazard, Grade grade) { hazard.grade = std::max(hazard.grade, grade); }

void add_named(Terms terms, Hazard& hazard) {
  for (const Term& term : terms) {
    if (!term.is_about(hazard.kind) || term.is(Sense::measure, Sense::denial) ||
        term.stance == Stance::denied)
      continue;
    raise_to(hazard, Grade::unanswered);
    if (term.stance == Stance::unanswered) continue;
    const bool is_certain = term.stance == Stance::affirmed && !term.is(Sense::hint);
    raise_to(hazard, is_certain ? Grade::present : Grade::possible);
    if (term.name == own_word) {
      add_word(hazard, term.word);
    } else if (!term.name.empty()) {
      hazard.subjects.emplace(term.name);
    }
  }
}

void add_severity(Terms terms, Hazard& hazard) {
  const bool is_severe = std::ranges::any_of(terms, [&](const Term& term) {
    return term.is_severe && term.stance == Stance::affirmed &&
           (!term.has_kind() || term.kind == hazard.kind);
  });
  if (is_severe && hazard.grade == Grade::present) hazard.grade = Grade::severe;
}

namespace {

/// Whether a word that is not understood could change what the hazard means.
bool depends_on_wording(const Hazard& hazard) {
  if (hazard.grade < Grade::present) return true;                          // the word may affirm it
  if (hazard.kind == HazardKind::implant) return hazard.subjects.empty();  // it may name the device
  return hazard.kind == HazardKind::allergy || hazard.kind == HazardKind::precaution;
}

bool is_unknown_for(const Hazard& hazard, const Term& term) {
  constexpr std::size_t code_digits_min = 5;
  if (term.is(Sense::other)) return term.word.size() > 1;
  // A long number is a code, unless it belongs to a renal measurement.
  if (term.is(Sense::number))
    return term.word.size() >= code_digits_min && hazard.renal_percent == 0;
  if (!term.is(Sense::subject, Sense::topic, Sense::hint)) return false;
  return term.kind != hazard.kind && term.stance != Stance::denied;
}

}  // namespace

void add_unknown_words(Terms terms, Hazard& hazard) {
  const bool is_open = depends_on_wording(hazard);
  bool is_added = false;
  for (const Term& term : terms) {
    if ((is_open || is_added) && is_unknown_for(hazard, term)) add_word(hazard, term.word);
    if (!term.is(Sense::filler)) is_added = term.is(Sense::also, Sense::except);
  }
}

bool add_result(std::string_view measure, Terms terms, Patient patient, Hazard& hazard) {
  const auto result = worst_result(hazard.kind, measure, terms, patient);
  if (!result) return false;
  raise_to(hazard, result->grade);
  hazard.renal_percent = std::max(hazard.renal_percent, result->renal_percent);
  hazard.rules.insert(result->rules.begin(), result->rules.end());
  return true;
}

}  // namespace vigie::clinical
