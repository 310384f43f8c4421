#include "actors/core/search/criteria.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/search/words.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/workflow/birth_date.hpp"

namespace vigie::search {
namespace {

/// A shorter word must match whole: as a prefix it would match a large part of all names.
constexpr std::size_t prefix_bytes_min = 3;
constexpr std::size_t words_max = 8;

std::vector<std::string> split_at(std::string_view text, std::string_view separators) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of(separators), text.size());
    if (end > 0) parts.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return parts;
}

bool has_digit(std::string_view text) {
  return text.find_first_of("0123456789") != std::string_view::npos;
}

Result<EstablishmentId> hospital_named(const Directory& directory, const std::string& typed) {
  if (const Establishment* exact = directory.establishment_named(typed)) return exact->id;
  const std::vector<std::string> words = words_of(typed);
  for (const Establishment& one : directory.establishments) {
    const bool is_number = one.finess == typed || std::to_string(one.id.value) == typed;
    if (is_number || words_of(one.name) == words ||
        (!one.display_name.empty() && words_of(one.display_name) == words))
      return one.id;
  }
  return bad_value("hospital: the directory has no hospital with this name or number");
}

/// A person who has left the directory is still found by id.
Result<PersonId> reader_named(const Directory& directory, const std::string& typed) {
  if (PersonId id; read_number(typed, id.value)) return id;
  const std::vector<std::string> wanted = words_of(typed);
  std::vector<PersonId> exact, partial;
  for (const Person& person : directory.people) {
    const std::vector<std::string> own = words_of(person.name);
    const auto has = [&](const std::string& word) { return std::ranges::count(own, word) > 0; };
    if (own == wanted) exact.push_back(person.id);
    if (person.roles.contains(Role::reader) && std::ranges::all_of(wanted, has)) {
      partial.push_back(person.id);
    }
  }
  const std::vector<PersonId>& found = exact.empty() ? partial : exact;
  if (found.size() == 1) return found.front();
  return bad_value(found.empty() ? "reader: the directory has no reader with this name"
                                 : "reader: several readers have this name; give more of it, or "
                                   "the person's id");
}

/// The values from `first` to `last` that `list` names; all values if it is empty.
template <class Enum>
Result<Selection::Choices<Enum>> choices_in(const std::string& key, std::string_view list,
                                            Enum first, Enum last) {
  if (list.empty()) return Selection::Choices<Enum>{Selection::any};
  const std::vector<std::string> typed = split_at(list, ", ");
  Selection::Choices<Enum> chosen;
  std::string allowed;
  std::ptrdiff_t known = 0;
  for (int i = static_cast<int>(first); i <= static_cast<int>(last); ++i) {
    const std::string_view name = name_of(static_cast<Enum>(i));
    const auto count = std::ranges::count(typed, sort_text(name), sort_text);
    if (count > 0) chosen.add(static_cast<Enum>(i));
    known += count;
    allowed += ' ' + std::string(name);
  }
  if (known > 0 && known == std::ssize(typed)) return chosen;
  return bad_value(key + ": must be one or more of" + allowed + ", separated by commas");
}

Result<void> set_choices(const SearchRequest& request, Selection& selection) {
  const auto modalities = choices_in("modality", request.modality, Modality::ct, Modality::other);
  if (!modalities) return modalities.error();
  const auto urgencies = choices_in("urgency", request.urgency, Urgency::p0, Urgency::p3);
  if (!urgencies) return urgencies.error();
  const auto states =
      choices_in("state", request.state, ExamState::requested, ExamState::suspended);
  if (!states) return states.error();
  selection.modalities = *modalities;
  selection.urgencies = *urgencies;
  selection.states = *states;
  if (request.status == "finished") {
    selection.states.bits &= finished_states.bits;
  } else if (request.status == "open") {
    selection.states.bits &= ~finished_states.bits;
  } else if (!request.status.empty()) {
    return bad_value("status: must be open or finished");
  }
  return {};
}

Clause name_clause(const Term& word) {
  return word.size() > prefix_bytes_min ? Clause{{}, {word}} : Clause{{word}};
}

Clause birth_date_clause(std::string_view typed) {
  Clause clause;
  for (const std::string& day : presentation::birth_dates_in(typed)) {
    clause.terms.push_back(birth_date_term(day));
  }
  return clause;
}

/// One part of the quick search: a value that may be any of several fields.
struct Alternatives {
  Clause tracked;  ///< numbers that are shown with an exam whose patient is withheld
  Clause of_patient;
};

void add_as_number(Alternatives& part, const std::string& typed, const Directory& directory) {
  part.of_patient.terms.push_back(patient_number_term(typed));
  part.tracked.terms.push_back(accession_term(typed));
  part.tracked.terms.push_back(order_term(typed));
  if (const auto exam = typed_exam_number(directory, typed)) {
    part.tracked.terms.push_back(exam_term(*exam));
  }
}

void add_word(std::vector<Alternatives>& parts, const std::string& word,
              const Directory& directory) {
  const std::vector<Term> names = name_terms(word);
  const bool is_number = has_digit(word) || parse_exam_number(directory, word);
  if (!is_number && names.size() != 1) {  // "Jean-Luc", or punctuation alone
    for (const Term& name : names) parts.push_back({{}, name_clause(name)});
    return;
  }
  Alternatives& part = parts.emplace_back();
  part.of_patient = birth_date_clause(word);
  if (names.size() == 1) {
    auto& terms = names[0].size() > prefix_bytes_min && !is_number ? part.of_patient.prefixes
                                                                   : part.of_patient.terms;
    terms.push_back(names[0]);
  }
  add_as_number(part, word, directory);
}

std::vector<Alternatives> parts_of(const std::string& text, const Directory& directory) {
  std::vector<std::string> words = split_at(text, " \t\r\n,;");
  std::vector<Alternatives> parts;
  if (words.size() >= 3) {  // "3 avril 1959", alone or after a name
    const auto date = words.end() - 3;
    Clause born = birth_date_clause(date[0] + ' ' + date[1] + ' ' + date[2]);
    if (!born.terms.empty()) {
      parts.push_back({{}, std::move(born)});
      words.resize(words.size() - 3);
    }
  }
  std::string joined;
  for (const std::string& word : words) joined += word;
  const auto is_digits = [](const std::string& word) {
    return word.find_first_not_of("0123456789") == std::string::npos;
  };
  if (words.size() > 1 && std::ranges::all_of(words, is_digits)) {  // a number in groups
    add_as_number(parts.emplace_back(), joined, directory);
    add_as_number(parts.back(), text, directory);
    return parts;
  }
  for (const std::string& word : words) add_word(parts, word, directory);
  return parts;
}

Clause either(Clause a, const Clause& b) {
  a.terms.insert(a.terms.end(), b.terms.begin(), b.terms.end());
  a.prefixes.insert(a.prefixes.end(), b.prefixes.begin(), b.prefixes.end());
  return a;
}

Result<void> add_text_clauses(const std::string& text, const Directory& directory,
                              const Reach& reach, std::vector<Clause>& clauses) {
  if (text.empty()) return {};
  const std::vector<Alternatives> parts = parts_of(text, directory);
  if (parts.empty() || parts.size() > words_max) {
    return bad_value("text: must have 1 to " + std::to_string(words_max) + " words");
  }
  for (const Alternatives& part : parts) {
    // A tracked number matches, or a value of a patient whom the asker may see.
    if (reach.patients) clauses.push_back(either(part.tracked, *reach.patients));
    clauses.push_back(either(part.tracked, part.of_patient));
  }
  return {};
}

Result<void> add_patient_clauses(const SearchRequest& request, std::vector<Clause>& clauses) {
  const std::vector<Term> words = name_terms(request.name);
  if (!request.name.empty() && (words.empty() || words.size() > words_max)) {
    return bad_value("name: must have 1 to " + std::to_string(words_max) + " words");
  }
  for (const Term& word : words) clauses.push_back(name_clause(word));
  if (!request.patient_number.empty()) {
    clauses.push_back({{patient_number_term(request.patient_number)}});
  }
  if (request.birth_date.empty()) return {};
  Clause born = birth_date_clause(request.birth_date);
  if (unsigned year = 0; request.birth_date.size() == 4 && read_number(request.birth_date, year)) {
    born.prefixes.push_back(birth_date_term(request.birth_date));
  }
  if (born.terms.empty() && born.prefixes.empty()) {
    return bad_value("birth_date: must be a year, or a day such as 1959-04-03 or 03/04/1959");
  }
  clauses.push_back(std::move(born));
  return {};
}

Result<void> add_exam_criteria(const SearchRequest& request, const Directory& directory,
                               const Reach& reach, Selection& selection) {
  std::vector<Clause>& clauses = selection.clauses;
  if (!request.accession.empty()) clauses.push_back({{accession_term(request.accession)}});
  if (!request.order.empty()) clauses.push_back({{order_term(request.order)}});
  if (request.mine) clauses.push_back({{worker_term(reach.person)}});
  selection.hospital = reach.only_hospital;
  if (!request.hospital.empty()) {
    const auto hospital = hospital_named(directory, request.hospital);
    if (!hospital) return hospital.error();
    if (!reach.only_hospital) selection.hospital = *hospital;
    if (selection.hospital != *hospital) clauses.emplace_back();  // holds for no exam
  }
  if (request.reader.empty()) return {};
  const auto reader = reader_named(directory, request.reader);
  if (!reader) return reader.error();
  clauses.push_back({{reader_term(*reader)}});
  return {};
}

}  // namespace

Result<Selection> selection_of(const SearchRequest& request, const views::View& view,
                               const Reach& reach) {
  Selection selection;
  Result<void> added = set_choices(request, selection);
  if (added) added = add_exam_criteria(request, view.directory, reach, selection);
  if (added) added = add_patient_clauses(request, selection.clauses);
  if (added) added = add_text_clauses(request.text, view.directory, reach, selection.clauses);
  if (!added) return added.error();
  if (request.names_patient() && reach.patients) selection.clauses.push_back(*reach.patients);
  if (request.from) selection.from = view.state.fed(*request.from);
  if (request.until) selection.below = Position{view.state.fed(*request.until), {}};
  if (request.after) {
    selection.below = std::min(*request.after, selection.below.value_or(*request.after));
  }
  return selection;
}

}  // namespace vigie::search
