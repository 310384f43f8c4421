// A text is read in three steps: its phrases become terms (vocabulary.cpp), each term gets a stance
// (negation.cpp), and the most alarming term decides. A field that is meant for a hazard must be
// understood entirely to be harmless. In any other text, only the words around a hazard's name
// count.
#include "messages/clinical/hazard.hpp"

#include <algorithm>
#include <utility>

#include "messages/clinical/measurements.hpp"
#include "messages/clinical/negation.hpp"
#include "messages/clinical/vocabulary.hpp"

namespace vigie::clinical {
namespace {

bool has_sense(Terms terms, auto... senses) {
  return std::ranges::any_of(terms, [&](const Term& term) { return term.is(senses...); });
}

bool is_punctuation(const Term& term) {
  return term.is(Sense::filler, Sense::pause, Sense::stop, Sense::colon);
}

bool is_naming(const Term& term) { return term.is(Sense::hazard, Sense::topic, Sense::measure); }

/// The terms of a text, with their stances. A contrast agent beside a reaction ("choc à l'iode")
/// names an allergy.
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

/// Singular and plural are one subject.
void add_word(Hazard& hazard, const std::string& word) {
  hazard.subjects.insert(word.substr(0, word.size() - (word.ends_with('S') ? 1 : 0)));
}

/// Adds what the terms of the hazard's kind affirm or doubt.
void add_named(Terms terms, Hazard& hazard) {
  for (const Term& term : terms) {
    if (!term.is_about(hazard.kind) || term.is(Sense::measure, Sense::denial) ||
        term.stance == Stance::denied)
      continue;
    raise_to(hazard, Grade::unanswered);
    if (term.stance == Stance::unanswered) continue;
    raise_to(hazard, term.stance == Stance::affirmed ? Grade::present : Grade::possible);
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

/// Any unknown word may be a second allergen. Beside another present hazard, it is taken for a
/// detail ("pacemaker Medtronic") unless "et" or "sauf" introduces it.
void add_unknown_words(Terms terms, Hazard& hazard) {
  constexpr std::size_t code_digits_min = 5;
  const bool is_open = hazard.kind == HazardKind::allergy ||
                       hazard.kind == HazardKind::precaution || hazard.grade < Grade::present ||
                       (hazard.kind == HazardKind::implant && hazard.subjects.empty());
  bool is_added = false;
  for (const Term& term : terms) {
    const bool is_foreign = term.is(Sense::subject, Sense::topic) && term.kind != hazard.kind &&
                            term.stance != Stance::denied;
    const bool is_unknown = (term.is(Sense::other) && term.word.size() > 1) || is_foreign ||
                            (term.is(Sense::number) && term.word.size() >= code_digits_min &&
                             hazard.renal_percent == 0);
    if (is_unknown && (is_open || is_added)) add_word(hazard, term.word);
    if (!term.is(Sense::filler)) is_added = term.is(Sense::also, Sense::except);
  }
}

bool add_result(std::string_view measure, Terms terms, Patient patient, Hazard& hazard) {
  const auto result = worst_result(hazard.kind, measure, terms, patient);
  if (!result) return false;
  raise_to(hazard, result->grade);
  hazard.renal_percent = std::max(hazard.renal_percent, result->renal_percent);
  return true;
}

// Fields that are meant for a hazard.

/// The least that a field means if it holds this term.
Grade grade_of_term(const Term& term, HazardKind kind, bool has_result) {
  if (term.is(Sense::yes) && term.stance == Stance::affirmed) return Grade::present;
  if (term.is(Sense::severe) && term.stance == Stance::affirmed) return Grade::present;
  if (term.is(Sense::blank)) return Grade::unanswered;
  if (term.is(Sense::care)) return Grade::unclear;
  const bool is_result =
      term.is(Sense::number, Sense::unit, Sense::above, Sense::below, Sense::normal,
              Sense::abnormal, Sense::high, Sense::low, Sense::detail);
  const bool is_understood = is_punctuation(term) || (has_result && is_result) ||
                             term.is_about(kind) ||
                             term.is(Sense::hazard, Sense::measure, Sense::denial, Sense::no,
                                     Sense::without, Sense::nothing, Sense::either, Sense::also) ||
                             (term.is(Sense::negative) && term.stance == Stance::affirmed) ||
                             (term.has_kind() && term.stance == Stance::denied);
  return is_understood ? Grade::absent : Grade::possible;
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

/// "Pas de risque de grossesse" and "pas de contre-indication à l'IRM" leave no doubt.
bool is_inside_denial(Terms terms, std::size_t at) {
  if (terms[at].is(Sense::doubt))
    return at > 1 && terms[at - 2].is(Sense::without) && at + 1 < terms.size();
  if (!terms[at].is(Sense::detail)) return false;
  while (at > 0 && terms[--at].is(Sense::filler)) {
  }
  return terms[at].name == "contraindication" && terms[at].stance == Stance::denied;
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
  hazard.subjects = std::move(named.subjects);
  add_severity(label, hazard);
  add_unknown_words(label, hazard);
}

Hazard read_answer(HazardKind kind, Terms label, std::vector<Term> answer, Patient patient) {
  const std::string_view measure = measure_asked(kind, label, answer);
  if (measure.empty() && answer.size() == 1 && answer[0].is(Sense::number, Sense::also)) {
    if (answer[0].word == "0") answer[0].sense = Sense::no;
    if (answer[0].word == "1" || answer[0].word == "+") answer[0].sense = Sense::yes;
  }
  const Sense sole = sole_sense(answer);
  if (sole == Sense::yes && (is_reversed(label) || !measure.empty()))
    return read_confirmed(kind, label, patient);
  Hazard out = read_statement(kind, measure, answer, patient);
  if (sole == Sense::no && !measure.empty() && !label.empty()) {
    const bool denies_normal = read_confirmed(kind, label, patient).grade == Grade::absent;
    raise_to(out, denies_normal ? Grade::possible : Grade::unclear);
  } else if (out.grade == Grade::absent && measure.empty() && !has_sense(answer, Sense::measure)) {
    if (has_sense(label, Sense::other)) out.grade = Grade::unclear;
    if (is_reversed(label)) out.grade = Grade::possible;
  }
  if (out.grade < Grade::possible) return out;
  // "Contraste : non, mais latex" says nothing against contrast.
  if (answer.empty() || !answer[0].is(Sense::no) || is_reversed(label)) add_label(label, out);
  add_unknown_words(answer, out);
  return out;
}

/// The colon that ends the label of "Pacemaker : Non". In "iode, latex : non" and "iode (choc :
/// non)" it ends only the last part, and there is no label.
const Term* label_end(HazardKind kind, Terms terms) {
  int depth = 0;
  for (const Term& term : terms) {
    if (term.is(Sense::colon)) return depth == 0 ? &term : nullptr;
    depth += term.word == "(" ? 1 : term.word == ")" ? -1 : 0;
    const bool separates = term.is(Sense::stop, Sense::yes) || term.word == "-" ||
                           (term.word == "," && kind != HazardKind::implant);
    const bool is_result = term.is(Sense::number) && &term == terms.data();
    if ((depth == 0 && separates) || is_result) break;
  }
  return nullptr;
}

/// A note can only make a hazard more alarming. One that is not understood leaves a measured
/// result as it is, since laboratories comment on their methods.
void add_note(const std::string& note, Patient patient, Hazard& hazard) {
  const std::vector<Term> terms = analysed(note);
  if (hazard.renal_percent > 0) {
    add_named(terms, hazard);
  } else if (const Hazard said = read_statement(hazard.kind, {}, terms, patient);
             said.grade > Grade::unanswered) {
    raise_to(hazard, said.grade);
    hazard.subjects.insert(said.subjects.begin(), said.subjects.end());
    add_unknown_words(terms, hazard);
  }
  add_severity(terms, hazard);
}

// Free text.

/// The end of the terms that say more of the hazard named at `at`. Of unknown words it takes only
/// one that stands where an allergen is expected: "allergie au Zyrtec", "pas d'allergie sauf
/// Zyrtec".
std::size_t mention_end(Terms terms, std::size_t at) {
  const Term& head = terms[at];
  const bool is_allergy = head.kind == HazardKind::allergy;
  bool is_denied = head.stance >= Stance::unanswered || head.is(Sense::denial);
  bool expects_allergen = is_allergy && !is_denied, expects_value = head.is(Sense::measure);
  std::size_t end = at + 1;
  for (std::size_t i = end; i < terms.size() && !terms[i].is(Sense::stop); ++i) {
    const Term& term = terms[i];
    if (term.is(Sense::other) ? !expects_allergen : term.has_kind() && term.kind != head.kind)
      break;
    if (term.is(Sense::number) && !std::exchange(expects_value, false)) break;
    if (term.is(Sense::except) && term.word != "MAIS" && term.word != "BUT") is_denied = false;
    // "Pas d'allergie, choc septique", "hCG, positif au Covid".
    if (term.word == "," && (is_denied || expects_value) &&
        !(i + 1 < terms.size() && terms[i + 1].is(Sense::except)))
      break;
    if (term.is(Sense::measure)) expects_value = true;
    if (term.is(Sense::filler, Sense::colon)) continue;
    expects_allergen = is_allergy && !is_denied && term.is(Sense::except, Sense::also);
    if (!term.is(Sense::pause, Sense::also, Sense::either, Sense::without, Sense::except,
                 Sense::detail))
      end = i + 1;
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
  const std::vector<Term> terms = analysed(text);
  const Term* colon = label_end(kind, terms);
  Hazard out = colon ? read_answer(kind, analysed(text.substr(0, colon->begin)),
                                   analysed(text.substr(colon->end)), patient)
                     : read_answer(kind, {}, terms, patient);
  for (const std::string& note : notes) add_note(note, patient, out);
  out.text = text;
  out.notes = std::move(notes);
  return out;
}

std::vector<Hazard> hazards_mentioned(std::string_view text, Patient patient) {
  const std::vector<Term> terms = analysed(text);
  std::vector<Hazard> out;
  for (std::size_t at = 0, end = 0; at < terms.size(); at = std::max(at + 1, end)) {
    const HazardKind kind = terms[at].kind;
    if (!terms[at].is(Sense::hazard, Sense::measure) &&
        !(terms[at].is(Sense::denial) && kind == HazardKind::allergy))
      continue;
    std::size_t first = at;  // "severe iodine allergy"
    while (first > end && (terms[first - 1].is_about(kind) ||
                           terms[first - 1].is(Sense::severe, Sense::colon, Sense::filler)))
      --first;
    end = mention_end(terms, at);
    Hazard hazard = read_mention(kind, Terms(terms).subspan(first, end - first), patient);
    if (hazard.grade < Grade::possible) continue;
    hazard.text = clauses_of(text, terms, first, end);
    out.push_back(std::move(hazard));
  }
  return out;
}

std::vector<Hazard> hazards_answered(std::string_view question, std::string_view answer,
                                     Patient patient) {
  const std::vector<Term> asked = analysed(question), said = analysed(answer);
  std::set<HazardKind> kinds;
  for (const Term& term : asked) {
    if (is_naming(term) || term.name == "iodine" || term.name == "gadolinium")
      kinds.insert(term.kind);
  }
  for (const Term& term : said) {
    const bool is_hint = term.is(Sense::topic) || term.word.starts_with("IOD");
    if (is_hint && term.stance != Stance::denied) kinds.insert(term.kind);
  }
  std::vector<Hazard> out = hazards_mentioned(answer, patient);
  for (const HazardKind kind : kinds) {
    out.push_back(read_answer(kind, asked, said, patient));
    out.back().text = answer;
  }
  return out;
}

}  // namespace vigie::clinical
