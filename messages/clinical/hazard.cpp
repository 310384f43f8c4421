// A text is read in three steps: its phrases become terms (vocabulary.cpp), each term gets a stance
// (negation.cpp), and the most alarming term decides. A field that is meant for a hazard must be
// understood entirely to be harmless.
#include "messages/clinical/hazard.hpp"
#include "messages/clinical/laboratory.hpp"

#include <algorithm>
#include <utility>

#include "messages/clinical/grading.hpp"
#include "messages/clinical/negation.hpp"
#include "messages/clinical/vocabulary.hpp"
#include "messages/support/text.hpp"

namespace vigie::clinical {
namespace {

bool is_punctuation(const Term& term) {
  return term.is(Sense::filler, Sense::pause, Sense::stop, Sense::colon);
}

bool is_naming(const Term& term) { return term.is(Sense::hazard, Sense::topic, Sense::measure); }

/// The least that a field means if it holds this term.
Grade grade_of_term(const Term& term, HazardKind kind, bool has_result) {
  if (term.is(Sense::yes) && term.stance == Stance::affirmed) return Grade::present;
  if (term.is(Sense::severe) && term.stance == Stance::affirmed) return Grade::present;
  if (term.is(Sense::blank)) return Grade::unanswered;
  if (term.is(Sense::care)) return Grade::unclear;
  const bool is_result =
      term.is(Sense::number, Sense::unit, Sense::above, Sense::below, Sense::normal,
              Sense::abnormal, Sense::high, Sense::low, Sense::detail);
  if (has_result && is_result) return Grade::absent;  // graded with its measurement
  // These only name the hazard, or join and negate other terms.
  if (is_punctuation(term) || term.is_about(kind)) return Grade::absent;
  if (term.is(Sense::hazard, Sense::measure, Sense::denial, Sense::no, Sense::without,
              Sense::nothing, Sense::either, Sense::also))
    return Grade::absent;
  if (term.is(Sense::negative) && term.stance == Stance::affirmed) return Grade::absent;
  if (term.has_kind() && term.stance == Stance::denied) return Grade::absent;
  return Grade::possible;  // a word that is not understood never counts as safe
}

/// A denial of the hazard itself. "Pas d'iode" and "sans choc" are none, nor is "pas d'allergie" of
/// a pregnancy.
bool has_denial(Terms terms, HazardKind kind) {
  if (std::ranges::none_of(terms, &Term::has_kind)) {
    return has_sense(terms, Sense::no, Sense::without, Sense::negative, Sense::nothing);
  }
  const bool opens_with_no =
      terms.size() > 1 && terms[0].is(Sense::no) && terms[1].is(Sense::pause, Sense::stop);
  return opens_with_no || std::ranges::any_of(terms, [&](const Term& term) {
           if (term.is(Sense::denial)) return term.kind == kind && term.stance == Stance::affirmed;
           return term.is(Sense::hazard, Sense::topic) && term.kind == kind &&
                  term.stance == Stance::denied && !term.is_severe;
         });
}

/// "Pas de risque de grossesse" leaves no doubt.
bool is_inside_denial(Terms terms, std::size_t at) {
  return terms[at].is(Sense::doubt) && at > 1 && terms[at - 2].is(Sense::without) &&
         at + 1 < terms.size();
}

Hazard read_statement(HazardKind kind, std::string_view measure, Terms terms, Patient patient) {
  Hazard out;
  out.kind = kind;
  out.grade = Grade::absent;
  const bool is_empty = std::ranges::all_of(
      terms, [](const Term& term) { return term.is(Sense::pause, Sense::stop, Sense::ask); });
  const bool has_result = add_result(measure, terms, patient, out);
  add_named(terms, out);
  for (std::size_t at = 0; at < terms.size() && !is_empty; ++at) {
    if (!is_inside_denial(terms, at)) raise_to(out, grade_of_term(terms[at], kind, has_result));
  }
  if (out.grade == Grade::absent && !has_result) {
    // "Non" or "en cours" in the place of a result says that there is none.
    const bool lacks_result =
        (!measure.empty() || has_sense(terms, Sense::measure)) && !has_sense(terms, Sense::hazard);
    raise_to(out, is_empty || lacks_result  ? Grade::unanswered
                  : has_denial(terms, kind) ? Grade::absent
                                            : Grade::possible);
  }
  add_severity(terms, out);
  return out;
}

/// The measure of which a bare value under this label is a result.
std::string_view measure_asked(HazardKind kind, Terms label, Terms answer) {
  for (const Term& term : label) {
    if (term.is(Sense::measure) && term.kind == kind) return term.name;
  }
  const bool is_about_disease = has_sense(label, Sense::hazard) || has_sense(answer, Sense::hazard);
  return kind == HazardKind::renal && (!is_about_disease || has_sense(answer, Sense::unit))
             ? "creatinine"
             : "";
}

/// "No" is the alarming answer: "Grossesse exclue ?", "Pacemaker compatible ?", "Iode possible ?".
bool is_reversed(Terms label) {
  const bool asks_permission = has_sense(label, Sense::doubt) && has_sense(label, Sense::subject) &&
                               !has_sense(label, Sense::hazard);
  return asks_permission || has_sense(label, Sense::no, Sense::without, Sense::negative,
                                      Sense::normal, Sense::cleared, Sense::ended, Sense::denial);
}

/// What a question states when its answer is yes.
Hazard read_confirmed(HazardKind kind, Terms label, Patient patient) {
  std::vector<Term> terms(label.begin(), label.end());
  std::erase_if(terms, [](const Term& term) { return term.is(Sense::ask); });
  mark_stances(terms);
  Hazard out = read_statement(kind, {}, terms, patient);
  if (out.grade == Grade::unanswered)
    out.grade = kind == HazardKind::pregnancy ? Grade::possible : Grade::unclear;
  // "Allergies vérifiées : oui" does not say what was found.
  if (has_sense(label, Sense::cleared) && out.subjects.empty() && kind != HazardKind::implant)
    out.grade = Grade::unclear;
  return out;
}

/// The sense of an answer of one word; Sense::other for a longer one.
Sense sole_sense(Terms answer) {
  const auto first = std::ranges::find_if_not(answer, is_punctuation);
  return first != answer.end() && std::all_of(first + 1, answer.end(), is_punctuation)
             ? first->sense
             : Sense::other;
}

/// Adds what the label of an answer says, once the answer is known to be no denial.
void add_label(Terms label, Hazard& hazard) {
  Hazard named = hazard;
  add_named(label, named);
  // "Allergie (iode, latex) : latex" chooses among what the label names.
  const bool is_choice = !hazard.subjects.empty() && has_sense(label, Sense::pause, Sense::either);
  if (!is_choice) hazard.subjects = std::move(named.subjects);
  add_severity(label, hazard);
  add_unknown_words(label, hazard);
}

/// "Pénicilline : pas d'allergie à l'iode", but not "iode : non, latex : non".
bool denies_another(Terms label, Terms answer) {
  const auto asked =
      std::ranges::find_if(label, [](const Term& term) { return !term.name.empty(); });
  if (asked == label.end() || answer[0].is(Sense::no)) return false;
  std::set<std::string_view> names;
  for (const Term& term : label) names.insert(term.name);
  return std::ranges::any_of(
      answer, [&](const Term& term) { return !term.name.empty() && !names.contains(term.name); });
}

/// Gives a bare number the unit of its label. Where nothing is measured, 0 alone is no, and 1, "en
/// cours" or "porteur" is yes.
void complete_answer(HazardKind kind, std::string_view measure, Terms label,
                     std::vector<Term>& answer) {
  if (measure.empty() && answer.size() == 1 && answer[0].is(Sense::number, Sense::also)) {
    if (answer[0].word == "0") answer[0].sense = Sense::no;
    if (answer[0].word == "1" || answer[0].word == "+") answer[0].sense = Sense::yes;
  }
  if (measure.empty() && std::ranges::all_of(answer, is_punctuation)) {
    for (Term& term : answer) {
      const bool is_ongoing = term.word == "COURS" && kind != HazardKind::allergy;
      if (is_ongoing || term.word.starts_with("PORTEU") || term.word.starts_with("CONNU"))
        term.sense = Sense::yes;
    }
  }
  const auto unit = std::ranges::find(label, Sense::unit, &Term::sense);
  const auto number = std::ranges::find(answer, Sense::number, &Term::sense);
  if (unit == label.end() || number == answer.end()) return;
  if (number + 1 == answer.end() || !number[1].is(Sense::unit)) answer.insert(number + 1, *unit);
}

Hazard read_answer(HazardKind kind, Terms label, std::vector<Term> answer, Patient patient) {
  const std::string_view measure = measure_asked(kind, label, answer);
  complete_answer(kind, measure, label, answer);
  const Sense sole = sole_sense(answer);
  const bool is_positive_test =
      measure == "hcg" && sole == Sense::yes && answer[0].word.starts_with("POS");
  if (sole == Sense::yes && !is_positive_test && (is_reversed(label) || !measure.empty()))
    return read_confirmed(kind, label, patient);
  Hazard out = read_statement(kind, measure, answer, patient);
  // "412 µmol/L, avant : 80" has a result before its colon; "créatinine > 150 : non" has none.
  if (has_sense(answer, Sense::number, Sense::other) && has_sense(label, Sense::number) &&
      !has_sense(label, Sense::above, Sense::below)) {
    add_result(measure, label, patient, out);
  }
  if (sole == Sense::no && !measure.empty() && !label.empty()) {
    const bool denies_normal = read_confirmed(kind, label, patient).grade == Grade::absent;
    raise_to(out, denies_normal ? Grade::possible : Grade::unclear);
  } else if (out.grade == Grade::absent && measure.empty() && !has_sense(answer, Sense::measure)) {
    if (has_sense(label, Sense::other)) out.grade = Grade::unclear;
    if (is_reversed(label) || denies_another(label, answer)) out.grade = Grade::possible;
  }
  if (out.grade < Grade::possible) return out;
  // "Contraste : non, mais latex" says nothing against contrast.
  if (answer.empty() || !answer[0].is(Sense::no) || is_reversed(label)) add_label(label, out);
  add_unknown_words(answer, out);
  return out;
}

bool separates_statements(const Term& term, HazardKind kind) {
  if (term.word == ",")
    return term.is(Sense::stop) || kind != HazardKind::implant;  // a label may list devices
  return term.is(Sense::stop) || term.word == "-";
}

/// Whether the term says more than the label of a question would.
bool states_something(const Term& term, bool follows_measure) {
  if (term.is(Sense::yes, Sense::number, Sense::reaction) || term.is_severe) return true;
  if (term.is(Sense::hazard) && term.kind != HazardKind::allergy) return true;
  if (follows_measure) return false;  // the rest of the measurement's name
  return term.is(Sense::other) || !term.name.empty();
}

/// The colon that ends the label of "Pacemaker : Non". In "iode, latex : non" and "iode (choc :
/// non)" it ends only the last part, and there is no label.
const Term* label_end(HazardKind kind, Terms terms) {
  int depth = 0;
  bool has_content = false, is_measure = false;
  for (const Term& term : terms) {
    if (term.is(Sense::colon)) return depth == 0 ? &term : nullptr;
    if (term.word == ";") break;
    if (term.word == "(") ++depth;
    if (term.word == ")") --depth;
    if (depth == 0 && has_content && separates_statements(term, kind)) break;
    is_measure |= term.is(Sense::measure);
    has_content |= states_something(term, is_measure);
  }
  return nullptr;
}

Hazard read_line(HazardKind kind, std::string_view text, Patient patient) {
  const std::vector<Term> terms = analysed(text);
  const Term* colon = label_end(kind, terms);
  if (colon == nullptr) return read_answer(kind, {}, terms, patient);
  return read_answer(kind, analysed(text.substr(0, colon->begin)),
                     analysed(text.substr(colon->end)), patient);
}

void add_reading(const Hazard& stated, Hazard& hazard) {
  raise_to(hazard, stated.grade);
  hazard.subjects.insert(stated.subjects.begin(), stated.subjects.end());
  hazard.renal_percent = std::max(hazard.renal_percent, stated.renal_percent);
}

/// A note can only make a hazard more alarming. One that is not understood leaves a measured
/// result as it is, since laboratories comment on their methods.
void add_note(const std::string& note, Patient patient, Hazard& hazard) {
  // A remark about the sample may put a negative test in doubt, but its validation does not.
  if (normalised(note).find(" VALID") != std::string::npos && is_remark_without_caveat(note))
    return;
  std::vector<Term> terms = analysed(note);
  if (hazard.renal_percent > 0) {
    // "DFG < 60 : insuffisance rénale" explains the scale, and says nothing of this patient.
    const bool is_scale = has_sense(terms, Sense::above, Sense::below);
    if (is_scale) std::erase_if(terms, [](const Term& term) { return term.name.empty(); });
    add_named(terms, hazard);
    if (has_sense(terms, Sense::unit)) add_result("creatinine", terms, patient, hazard);
  } else if (const Hazard stated = read_statement(hazard.kind, {}, terms, patient);
             stated.grade > Grade::unanswered) {
    add_reading(stated, hazard);
    add_unknown_words(terms, hazard);
  }
  add_severity(terms, hazard);
}

}  // namespace

std::string_view name_of(HazardKind kind) {
  constexpr std::string_view names[] = {"allergy", "implant",   "pregnancy",
                                        "renal",   "isolation", "precaution"};
  return names[static_cast<std::size_t>(kind)];
}

std::string_view name_of(Presence presence) {
  constexpr std::string_view names[] = {"absent", "unknown", "present"};
  return names[static_cast<std::size_t>(presence)];
}

std::string_view name_of(Grade grade) {
  constexpr std::string_view names[] = {"absent",   "unanswered", "unclear",
                                        "possible", "present",    "severe"};
  return names[static_cast<std::size_t>(grade)];
}

std::optional<HazardKind> kind_named(std::string_view label) {
  std::optional<HazardKind> out;
  for (const Term& term : analysed(label)) {
    const bool names =
        is_naming(term) || (term.is(Sense::denial) && term.kind != HazardKind::pregnancy);
    if (names && (!out || term.kind < *out)) out = term.kind;
  }
  return out;
}

Hazard read_hazard(HazardKind kind, std::string_view text, std::vector<std::string> notes,
                   Patient patient) {
  Hazard out = read_line(kind, text, patient);
  // A label or a denial must not cover another line.
  const std::vector<std::string> lines = support::split(text, ";\n");
  for (std::size_t i = 0; lines.size() > 1 && i < lines.size(); ++i) {
    const Hazard line = read_line(kind, lines[i], patient);
    if (line.grade >= Grade::present) add_reading(line, out);
  }
  for (const std::string& note : notes) add_note(note, patient, out);
  out.text = text;
  out.notes = std::move(notes);
  return out;
}

std::vector<Hazard> hazards_answered(std::string_view question, std::string_view answer,
                                     Patient patient) {
  const std::vector<Term> asked = analysed(question), stated = analysed(answer);
  std::set<HazardKind> kinds;
  for (const Term& term : asked) {
    if (is_naming(term) || term.name == "iodine" || term.name == "gadolinium")
      kinds.insert(term.kind);
  }
  for (const Term& term : stated) {
    const bool is_hint = term.is(Sense::topic) || term.word.starts_with("IOD");
    if (is_hint && term.stance != Stance::denied) kinds.insert(term.kind);
  }
  std::vector<Hazard> out = hazards_mentioned(answer, patient);
  for (const HazardKind kind : kinds) {
    out.push_back(read_answer(kind, asked, stated, patient));
    out.back().text = answer;
  }
  return out;
}

}  // namespace vigie::clinical
