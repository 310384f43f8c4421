#include "actors/core/search/search_run.hpp"

#include <algorithm>
#include <bitset>
#include <optional>
#include <utility>

#include "actors/core/search/request.hpp"
#include "actors/core/search/selection.hpp"
#include "actors/core/search/words.hpp"
#include "actors/core/views/queries.hpp"
#include "actors/core/views/view.hpp"
#include "messages/support/text.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/workflow/birth_date.hpp"

namespace vigie::search {
namespace {

/// What the asker may match.
struct Reach {
  PersonId person;
  EstablishmentId only_hospital;  ///< 0: the exams of all hospitals
  /// The exams whose patient the asker may see; nothing: all of those above.
  std::optional<Clause> patients;
};

/// A shorter word must match whole: as a prefix it would match a large part of all names.
constexpr std::size_t prefix_bytes_min = 3;
constexpr std::size_t words_max = 8;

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
    const auto has = [&](const std::string& word) { return std::ranges::contains(own, word); };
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
  const std::vector<std::string> typed = support::split(list, ", ");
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
  std::vector<std::string> words = support::split(text, " \t\r\n,;");
  std::vector<Alternatives> parts;
  if (words.size() >= 3) {  // "3 avril 1959", alone or after a name
    const auto date = words.end() - 3;
    Clause born = birth_date_clause(date[0] + ' ' + date[1] + ' ' + date[2]);
    if (!born.terms.empty()) {
      parts.push_back({{}, std::move(born)});
      words.resize(words.size() - 3);
    }
  }
  if (words.size() > 1 && std::ranges::all_of(words, support::all_digits)) {  // a number in groups
    add_as_number(parts.emplace_back(), support::join(words, ""), directory);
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
    const std::string most = std::to_string(words_max);
    return Error{
        Errc::bad_value, "text: must have 1 to " + most + " words", {Why::search_words, {most}}};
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
    return Error{Errc::bad_value,
                 "birth_date: must be a year, or a day such as 1959-04-03 or 03/04/1959",
                 {Why::search_birth_date}};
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

/// Translates all criteria but `priors_of`, so that they match nothing hidden from the asker. A
/// patient's name, number or birth date matches only within `reach.patients`.
/// @errors as parse_request().
Result<Selection> selection_of(const SearchRequest& request, const views::View& view,
                               const Reach& reach) {
  Selection selection;
  Result<void> added = set_choices(request, selection);
  if (added) added = add_exam_criteria(request, view.directory, reach, selection);
  if (added) added = add_patient_clauses(request, selection.clauses);
  if (added) added = add_text_clauses(request.text, view.directory, reach, selection.clauses);
  if (!added) return added.error();
  if (request.names_patient() && reach.patients) selection.clauses.push_back(*reach.patients);
  const TimeScale dates = view.state.dates();
  selection.received = {dates, request.from.value_or(UtcTime{}), request.until.value_or(UtcTime{})};
  selection.prefers_oldest_first = request.sort.favours_old_exams();
  if (request.from) selection.from = dates.first_at(*request.from);
  if (request.until) selection.below = Position{end_before(dates, *request.until), {}};
  if (request.after) {
    selection.below = std::min(*request.after, selection.below.value_or(*request.after));
  }
  return selection;
}

replies::SearchPatient patient_row(const Patient& patient) {
  return {.birth_name = patient.birth_name,
          .usual_name = patient.usual_name,
          .given = patient.given,
          .birth_date = patient.birth_date,
          .sex = patient.sex,
          .number = patient.numbers.empty() ? std::string() : patient.numbers.front()};
}

replies::SearchRow search_row(const views::View& view, const Entry& entry, Disclosure disclosure) {
  const Exam& exam = entry.exam;
  const Request& request = exam.request;
  const Establishment* hospital = view.directory.establishment(request.establishment);
  const FedTime judged_at = is_open(exam) ? view.now : exam.signed_at;
  replies::SearchRow row;
  row.exam = exam_number(view.directory, exam.id);
  row.id = exam.id;
  row.archived = static_cast<bool>(entry.archived_at);
  row.state = room::shown_state(exam);
  row.urgency = exam.urgency;
  row.establishment = view.establishment(request.establishment);
  row.establishment_name = hospital ? display_name_of(*hospital) : std::string();
  row.placer_order = request.key.number;
  row.accession = request.accessions.empty() ? std::string() : request.accessions.front();
  row.modality = request.modality;
  row.reader = view.person(exam.reader);
  row.received_at = view.utc(exam.received_at);
  row.signed_at = view.utc(exam.signed_at);
  row.turnaround_ms = turnaround_of(exam);
  row.late = exam.deadline && exam.deadline < judged_at;
  if (exam.parent) row.purpose = exam.purpose;
  row.region = request.region;
  row.side = request.side;
  row.procedure = request.procedure;
  row.patient = patient_row(entry.patient);
  if (view.state.local_room()) {
    const bool is_preliminary = has(exam.flags, ExamFlag::goes_preliminary);
    row.local = is_preliminary ? replies::SentAs::preliminary : replies::SentAs::final_;
  }
  if (disclosure == Disclosure::clinical) return row;
  replies::withhold(row, replies::WithheldKeys::emptied);
  row.withheld = disclosure == Disclosure::tracking ? replies::Withheld::role
                                                    : replies::Withheld::reason_required;
  return row;
}

/// A hospital may have given the number to another patient.
identity::Match match_of_row(const identity::Patient& patient, const Patient& found) {
  using enum identity::Match;
  if ((patient.who.ipp.empty() && patient.former_numbers.empty()) || found.numbers.empty())
    return same;
  identity::Identity who{found.birth_name, found.usual_name, found.given, {}, {}, {}, {}, {}, {}};
  who.birth_date = found.birth_date;
  who.sex = found.sex;
  who.ipp = found.numbers.front();
  const auto match = identity::compare(patient, identity::patient_from(who, {}, {}, {}));
  return std::ranges::count(found.numbers, patient.who.ipp) ? std::max(match, possibly) : match;
}

bool sees_patients(const Viewer& viewer) {
  return viewer.has_caseload ||
         std::max(viewer.of_hospital, viewer.of_others) == Disclosure::clinical;
}

/// room::disclosure_of() in terms. It must match no more than that: the total counts rows that are
/// never read whole.
Reach reach_of(const views::View& view, const Viewer& viewer, std::string_view reason) {
  Reach reach{viewer.person, viewer.only_hospital(), {}};
  const bool sees_all = viewer.of(reach.only_hospital) == Disclosure::clinical ||
                        (viewer.has_caseload && room::states_reason(reason));
  if (sees_all) return reach;
  std::vector<Term>& terms = reach.patients.emplace().terms;
  if (viewer.of_hospital == Disclosure::clinical) terms.push_back(hospital_term(viewer.hospital));
  if (!viewer.has_caseload) return reach;
  const room::Caseload caseload = room::caseload_of(view.state, viewer);
  terms.push_back(own_term(viewer.person));
  for (const PatientKey& patient : caseload.patients) terms.push_back(patient_key_term(patient));
  for (const ExamId relative : caseload.relatives) terms.push_back(relative_term(relative));
  return reach;
}

}  // namespace

Result<SearchRun> SearchRun::start(const views::View& view, SearchRequest request,
                                   const Viewer& viewer, std::string reason) {
  const bool sees_exams = viewer.only_hospital() || viewer.of_others != Disclosure::hidden;
  if (!sees_exams) return Error{Errc::unauthorised, {}};
  if (request.names_patient() && !sees_patients(viewer)) {
    return Error{Errc::unauthorised,
                 "this key sees no patient data; search by accession, order, hospital, reader or "
                 "date"};
  }
  // A reader must learn of a prior under a former number, although opening it takes a reason.
  SearchRequest criteria = request;
  if (viewer.has_caseload) criteria.priors_of.clear();
  auto selection = selection_of(criteria, view, reach_of(view, viewer, reason));
  if (!selection) return selection.error();
  SearchRun run;
  run.request_ = std::move(request);
  run.selection_ = std::move(*selection);
  run.reason_ = std::move(reason);
  run.ranking_ = run.new_ranking(view.directory);
  if (auto added = run.add_priors_clause(view, viewer); !added) return added.error();
  run.choose_open_exams(view);
  return run;
}

/// One more row than the page shows that there is another.
Ranking SearchRun::new_ranking(const Directory& directory) const {
  return {request_.sort, request_.offset + request_.size + 1, directory};
}

Result<void> SearchRun::add_priors_clause(const views::View& view, const Viewer& viewer) {
  if (request_.priors_of.empty()) return {};
  const Exam* exam = views::find_named(view, request_.priors_of, viewer.only_hospital());
  const Disclosure disclosure =
      exam ? room::disclosure_of(viewer, *exam, view.state, reason_) : Disclosure::hidden;
  if (disclosure == Disclosure::hidden) return Error{Errc::unknown_exam, {}};
  if (disclosure == Disclosure::reason_required) return Error{Errc::reason_required, {}};
  if (disclosure == Disclosure::tracking) return Error{Errc::unauthorised, {}};
  // No exam has the term of an empty key, so a patient without a number has no priors.
  const Term key = patient_key_term(exam->request.patient_key);
  patient_ = identity::patient_of({}, exam->request.sealed);
  Clause numbered{{key}};
  for (const auto& one : patient_.former_numbers)
    numbered.terms.push_back(patient_number_term(one.number));
  // All of a hospital's unidentified patients may have had the same number.
  Clause born{{key, birth_date_term(patient_.who.birth_date.substr(0, 8))}};
  for (const auto& one : patient_.former_names)
    born.terms.push_back(birth_date_term(one.birth_date.substr(0, 8)));
  selection_.clauses.insert(selection_.clauses.end(), {numbered, born});
  selection_.clauses.push_back({{key, hospital_term(exam->request.establishment)}});
  priors_ = view.state.exams_of(exam->request.patient_key);
  std::erase(*priors_, exam->id);
  return {};
}

/// Copying an exam costs the room's thread far more than reading its brief. Where the briefs decide
/// the match and the order, as in a list that a screen refreshes, only the first exams are copied.
void SearchRun::choose_open_exams(const views::View& view) {
  const bool do_briefs_decide = selection_.clauses.empty() && request_.sort.is_in_brief();
  Ranking first = do_briefs_decide ? new_ranking(view.directory) : Ranking();
  view.state.briefs().each([&](const room::ExamBrief& brief) {
    in_room_.push_back(brief.id);
    const Row row = row_of(brief);
    if (brief.is_canary || !selection_.admits(row)) return;
    if (!request_.reader.empty() && !brief.has_had_reader) return;
    if (priors_ && !std::ranges::binary_search(*priors_, brief.id)) return;
    if (!do_briefs_decide) return to_copy_.push_back(brief.id);
    first.add(row);
    ++total_;
  });
  for (const Ranked& row : first.take()) {
    to_copy_.push_back(row.position.exam);
    --total_;  // match_open_exams() counts it
  }
}

void SearchRun::copy_open_exams(const room::State& state, std::size_t count_max) {
  const auto slots = state.exams().slots();  // unlike find(), it keeps no exam decoded
  for (std::size_t count = 0; count < count_max && !to_copy_.empty(); ++count) {
    const ExamId id = to_copy_.back();
    to_copy_.pop_back();
    const auto at = slots.lower_bound(id);
    if (at != slots.end()) {
      const auto [found, slot] = *at;
      if (found == id) {
        copied_.push_back(summary_of(slot.record));
        continue;
      }
    }
    in_room_.erase(std::ranges::lower_bound(in_room_, id));  // it has closed: the index has it
  }
}

void SearchRun::match_open_exams() {
  // Parsing the patient payload costs most, so it waits until a criterion or the page needs it.
  const bool needs_patient = request_.names_patient() || !request_.text.empty();
  for (Exam& exam : std::exchange(copied_, {})) {
    auto entry = std::make_shared<Entry>(needs_patient ? entry_of(std::move(exam), {})
                                                       : Entry{std::move(exam), {}, {}});
    if (!has_terms(selection_.clauses, *entry)) continue;
    const std::string bytes = encode_row(*entry);
    Row row;
    if (!decode_row(bytes, row) || !selection_.admits(row)) continue;
    ++total_;
    ranking_.add(row, std::move(entry));
  }
}

void SearchRun::match_closed_exams(Index& index) {
  const bool wants_closed = (selection_.states.bits & finished_states.bits) != 0;
  if (wants_closed) {
    std::bitset<65'536> filter;  // spares most rows the binary search
    for (const ExamId exam : in_room_) filter.set(exam.value % filter.size());
    has_index_failed_ = !index.scan(selection_, [&](const Row& row) {
      const bool may_be_open = filter[row.exam.value % filter.size()];
      if (may_be_open && std::ranges::binary_search(in_room_, row.exam)) return true;
      ++total_;
      ranking_.add(row);
      return request_.count || !ranking_.is_settled_at(row);
    });
    progress_ = index.progress();
  }
  read_page(index);
}

void SearchRun::read_page(Index& index) {
  std::vector<Ranked> rows = ranking_.take();
  const std::size_t end = std::min(rows.size(), request_.offset + request_.size);
  if (rows.size() > end) last_before_more_ = rows[end - 1].position;
  for (std::size_t i = request_.offset; i < end; ++i) {
    if (Entry* open = rows[i].entry.get()) {
      const bool is_parsed = open->exam.request.sealed.empty();
      page_.push_back(is_parsed ? std::move(*open) : entry_of(std::move(open->exam), {}));
    } else if (auto closed = index.entry(rows[i].position.exam)) {
      page_.push_back(std::move(*closed));
    } else if (closed.error().code != Errc::erased) {
      has_index_failed_ = true;
    }
  }
}

/// A row without its patient is listed only if it was not found by its patient.
bool SearchRun::is_listed(const Entry& entry, Disclosure disclosure) const {
  if (disclosure == Disclosure::clinical) return true;
  if (priors_ && disclosure == Disclosure::reason_required) return true;
  return disclosure != Disclosure::hidden && !request_.names_patient() &&
         has_terms(selection_.clauses, {entry.exam, {}, {}});
}

SearchReply SearchRun::reply(const views::View& view, const Viewer& viewer) const {
  SearchReply reply{{}, {}, request_.patient_values()};
  replies::SearchResults& results = reply.results;
  for (const Entry& entry : page_) {
    const Exam& exam = entry.exam;
    const bool is_erased =
        entry.archived_at &&
        view.state.forgotten().covers(entry.archived_at, exam.id, exam.request.establishment);
    const Disclosure disclosure = room::disclosure_of(viewer, exam, view.state, reason_);
    const identity::Match match = match_of_row(patient_, entry.patient);
    if (is_erased || match == identity::Match::other || !is_listed(entry, disclosure)) continue;
    results.exams.push_back(search_row(view, entry, disclosure));
    if (match == identity::Match::possibly) results.exams.back().uncertain = true;
    if (disclosure != Disclosure::clinical) continue;
    reply.shown.push_back(audited(exam));
    const Patient& who = entry.patient;
    reply.patient_values += ' ' + who.birth_name + ' ' + who.usual_name + ' ' + who.given;
  }
  results.as_of = view.as_of();
  results.more = last_before_more_.has_value();
  results.next = last_before_more_ ? request_.next_page(*last_before_more_) : "";
  results.sees_patients = sees_patients(viewer);
  results.restricted = viewer.has_caseload && !room::states_reason(reason_) && !priors_;
  results.complete = !has_index_failed_ && progress_.is_complete();
  results.indexed_percent =
      progress_.is_complete() ? 100 : 100 * progress_.indexed / progress_.archived;
  if (request_.count) results.total = total_;
  return reply;
}

}  // namespace vigie::search
