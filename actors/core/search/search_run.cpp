#include "actors/core/search/search_run.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/search/criteria.hpp"
#include "actors/core/views/queries.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::search {
namespace {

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
  row.state = exam.state;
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
  auto selection = selection_of(request, view, reach_of(view, viewer, reason));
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
  selection_.clauses.push_back({{patient_key_term(exam->request.patient_key)}});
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
    std::string_view rest = bytes;
    Row row;
    if (!take_row(rest, row) || !selection_.admits(row)) continue;
    ++total_;
    ranking_.add(row, std::move(entry));
  }
}

void SearchRun::match_closed_exams(Index& index) {
  const bool wants_closed = (selection_.states.bits & finished_states.bits) != 0;
  if (wants_closed) {
    has_index_failed_ = !index.scan(selection_, [&](const Row& row) {
      if (std::ranges::binary_search(in_room_, row.exam)) return true;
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
    } else {
      has_index_failed_ = true;
    }
  }
}

/// A row without its patient is listed only if it was not found by its patient.
bool SearchRun::is_listed(const Entry& entry, Disclosure disclosure) const {
  if (disclosure == Disclosure::clinical) return true;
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
    if (is_erased || !is_listed(entry, disclosure)) continue;
    results.exams.push_back(search_row(view, entry, disclosure));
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
