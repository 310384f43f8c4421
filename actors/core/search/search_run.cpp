#include "actors/core/search/search_run.hpp"

#include <algorithm>
#include <functional>
#include <span>
#include <utility>

#include "actors/core/views/queries.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::search {
namespace {

views::Json patient_json(const Patient& patient) {
  return {{"birth_name", patient.birth_name},
          {"usual_name", patient.usual_name},
          {"given", patient.given},
          {"birth_date", patient.birth_date},
          {"sex", patient.sex},
          {"number", patient.numbers.empty() ? std::string() : patient.numbers.front()}};
}

views::Json row_json(const views::View& view, const Entry& entry, Disclosure disclosure) {
  const Exam& exam = entry.exam;
  const Request& request = exam.request;
  const bool is_clinical = disclosure == Disclosure::clinical;
  views::Json row = {
      {"exam", exam_number(view.directory, exam.id)},
      {"id", std::to_string(exam.id.value)},
      {"archived", static_cast<bool>(entry.archived_at)},
      {"state", name_of(exam.state)},
      {"urgency", name_of(exam.urgency)},
      {"establishment", view.establishment(request.establishment)},
      {"placer_order", request.key.number},
      {"accession", request.accessions.empty() ? std::string() : request.accessions.front()},
      {"modality", name_of(request.modality)},
      {"reader", view.person(exam.reader)},
      {"received_at", view.when(exam.received_at)},
      {"signed_at", view.when(exam.signed_at)},
      {"purpose", exam.parent ? name_of(exam.purpose) : std::string_view()},
      {"region", is_clinical ? name_of(request.region) : std::string_view()},
      {"side", is_clinical ? name_of(request.side) : std::string_view()},
      {"procedure", is_clinical ? request.procedure : std::string()},
      {"patient", is_clinical ? patient_json(entry.patient) : views::Json()}};
  if (!is_clinical)
    row["withheld"] = disclosure == Disclosure::tracking ? "role" : "reason_required";
  return row;
}

}  // namespace

Result<SearchRun> SearchRun::start(const views::View& view, SearchRequest request, Viewer viewer,
                                   std::string reason) {
  const bool sees_patients =
      viewer.has_caseload || std::max(viewer.of_hospital, viewer.of_others) == Disclosure::clinical;
  if (request.names_patient() && !sees_patients) {
    return Error{Errc::unauthorised,
                 "this key sees no patient data; search by accession, order, hospital, reader or "
                 "date"};
  }
  auto selection = selection_of(request, view.state, view.directory);
  if (!selection) return selection.error();
  SearchRun run;
  run.request_ = std::move(request);
  run.selection_ = std::move(*selection);
  run.viewer_ = std::move(viewer);
  run.reason_ = std::move(reason);
  run.caseload_ = room::caseload_of(view.state, run.viewer_);
  if (auto added = run.add_priors_clause(view); !added) return added.error();
  run.narrow_to_access();
  return run;
}

Result<void> SearchRun::add_priors_clause(const views::View& view) {
  if (request_.priors_of.empty()) return {};
  const Exam* exam = views::find_named(view, request_.priors_of, viewer_.only_hospital());
  const Disclosure disclosure =
      exam ? room::disclosure_of(viewer_, *exam, caseload_, reason_) : Disclosure::hidden;
  if (disclosure == Disclosure::hidden) return Error{Errc::unknown_exam, {}};
  if (disclosure == Disclosure::reason_required) return Error{Errc::reason_required, {}};
  if (disclosure == Disclosure::tracking) return Error{Errc::unauthorised, {}};
  priors_of_ = exam->id;
  // No exam has the term of an empty key, so a patient without a number has no priors.
  selection_.clauses.push_back({{patient_key_term(exam->request.patient_key)}});
  return {};
}

/// is_wanted() decides. These clauses keep the index from reading what it would reject, so that
/// neither a search's cost nor its duration depends much on exams that the viewer may not see.
void SearchRun::narrow_to_access() {
  if (const EstablishmentId only = viewer_.only_hospital()) {
    selection_.clauses.push_back({{hospital_term(only)}});
  }
  const bool sees_all = viewer_.of_others == Disclosure::clinical ||
                        (viewer_.has_caseload && room::states_reason(reason_));
  if (!request_.names_patient() || sees_all) return;
  Clause& own = selection_.clauses.emplace_back();
  own.terms.push_back(involved_term(viewer_.person));
  if (viewer_.of_hospital == Disclosure::clinical) {
    own.terms.push_back(hospital_term(viewer_.hospital));
  }
  for (const PatientKey& patient : caseload_.patients)
    own.terms.push_back(patient_key_term(patient));
  for (const ExamId relative : caseload_.relatives) own.terms.push_back(relative_term(relative));
}

bool SearchRun::is_listed(Disclosure disclosure) const {
  return request_.names_patient() ? disclosure == Disclosure::clinical
                                  : disclosure != Disclosure::hidden;
}

bool SearchRun::is_wanted(const Entry& entry) const {
  return entry.exam.id != priors_of_ &&
         is_listed(room::disclosure_of(viewer_, entry.exam, caseload_, reason_));
}

void SearchRun::copy_open_exams(const room::State& state, std::size_t count_max) {
  const auto slots = state.exams().slots();
  auto at = slots.lower_bound(next_open_.value_or(ExamId{}));
  for (std::size_t count = 0; at != slots.end() && count < count_max; ++at, ++count) {
    const Exam& exam = (*at).second.record;
    if (!has(exam.flags, ExamFlag::canary)) copied_.push_back(summary_of(exam));
  }
  next_open_ = at == slots.end() ? std::nullopt : std::optional((*at).first);
}

void SearchRun::match_open_exams() {
  for (Exam& exam : std::exchange(copied_, {})) {
    open_.push_back(exam.id);
    // Parsing the patient payload costs most, so it waits until a criterion or a row needs it.
    const bool is_parsed = request_.names_patient();
    Entry entry = is_parsed ? entry_of(std::move(exam), {}) : Entry{std::move(exam), {}, {}};
    if (!matches(selection_, entry) || !is_wanted(entry)) continue;
    rows_.push_back(is_parsed ? std::move(entry) : entry_of(std::move(entry.exam), {}));
  }
  keep_newest();
}

void SearchRun::match_closed_exams(Index& index) {
  std::size_t found = 0;
  has_index_failed_ = !index.find(selection_, [&](const Entry& entry) {
    if (std::ranges::binary_search(open_, entry.exam.id) || !is_wanted(entry)) return true;
    rows_.push_back(entry);
    return ++found <= request_.size;
  });
  progress_ = index.progress();
  keep_newest();
}

void SearchRun::keep_newest() {
  std::ranges::sort(rows_, std::greater{}, &Entry::position);
  rows_.resize(std::min(rows_.size(), request_.size + 1));
}

SearchReply SearchRun::reply(const views::View& view, const Viewer& viewer) const {
  SearchReply reply{{}, {}, request_.patient_values()};
  views::Json rows = views::Json::array();
  const std::size_t count = std::min(rows_.size(), request_.size);
  for (const Entry& entry : std::span(rows_).first(count)) {
    const Exam& exam = entry.exam;
    const bool is_erased =
        entry.archived_at &&
        view.state.forgotten().covers(entry.archived_at, exam.id, exam.request.establishment);
    const Disclosure disclosure = room::disclosure_of(viewer, exam, view.state, reason_);
    if (is_erased || !is_listed(disclosure)) continue;
    rows.push_back(row_json(view, entry, disclosure));
    if (disclosure != Disclosure::clinical) continue;
    reply.shown.push_back(audited(exam));
    const Patient& who = entry.patient;
    reply.patient_values += ' ' + who.birth_name + ' ' + who.usual_name + ' ' + who.given;
  }
  const bool has_more = rows_.size() > count;
  reply.json = {{"as_of", view.as_of().value},
                {"exams", std::move(rows)},
                {"next", has_more ? page_after(rows_[count - 1].position()) : std::string()},
                {"restricted", viewer.has_caseload && !room::states_reason(reason_) && !priors_of_},
                {"complete", !has_index_failed_ && progress_.is_complete()},
                {"indexed_percent",
                 progress_.is_complete() ? 100 : 100 * progress_.indexed / progress_.archived}};
  return reply;
}

}  // namespace vigie::search
