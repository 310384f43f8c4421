#include "actors/core/views/studies_view.hpp"

#include <algorithm>
#include <optional>

#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/state/patient_keys.hpp"
#include "actors/core/views/exam_view.hpp"
#include "messages/replies/untrusted_json.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::views {
namespace {

using room::Unmatched;
using room::UnmatchedStatus;

struct StudiesRequest {
  bool is_for_gateway = false;
  EstablishmentId hospital;
  std::optional<replies::StudyPreview> preview;
};

Result<StudiesRequest> parse_studies_request(const View& v, const std::string& argument) {
  StudiesRequest request;
  const Json object = argument.empty() ? Json::object() : replies::parse_untrusted(argument);
  if (!object.is_object()) return Error{Errc::bad_value, "the argument must be a JSON object"};
  for (const auto& [key, value] : object.items()) {
    if (key == "gateway" && value.is_boolean()) {
      request.is_for_gateway = value.get<bool>();
    } else if (key == "preview" && value.is_object()) {
      request.preview = replies::read<replies::StudyPreview>(value);
    } else if (key == "establishment" && value.is_string()) {
      const Establishment* named = v.directory.establishment_named(value.get<std::string>());
      if (!named) return Error{Errc::unknown_establishment, {}};
      request.hospital = named->id;
    } else {
      return Error{Errc::bad_value, "the keys are gateway (boolean) and establishment (name)"};
    }
  }
  return request;
}

std::string exam_name(const View& v, ExamId exam) {
  return exam ? exam_number(v.directory, exam) : std::string();
}

replies::StudyCounts study_counts(const Study& study) {
  return {.study = study.uid,
          .accession = study.accession,
          .images = study.images,
          .state = study.state,
          .unknown_hospital = study.sealed.ends_with(unknown_hospital_line)};
}

replies::StudyRow study_row(const View& v, const Study& study) {
  replies::StudyRow row;
  static_cast<replies::StudyCounts&>(row) = study_counts(study);
  row.modality = study.modality;
  row.date = study.date;
  row.description = study.description;
  row.images_at = v.utc(study.images_at);
  for (const std::string* sealed : {&study.sealed, &study.second}) {
    if (!sealed->empty()) row.patients.push_back({.sealed = *sealed});
  }
  return row;
}

replies::StudyStatus status_of(const Unmatched& record) {
  using enum replies::StudyStatus;
  constexpr replies::StudyStatus all[] = {unrequested, doubt, offered, dismissed, closed, result};
  static_assert(std::size(all) == static_cast<std::size_t>(last_of(UnmatchedStatus{})) + 1);
  return all[static_cast<std::size_t>(record.status)];
}

std::string_view offer_caveat(const View& v, const Exam& exam, const Study& study) {
  if (room::lacks_hospital(v.state, study.sealed)) return "unknown_hospital";
  const auto match = room::match_of(v.state, exam.request.sealed, study.sealed,
                                    room::has_number(exam, study.accession, study.uid));
  return match == identity::Match::possibly ? "possible_patient"
                                            : room::misfit_of(v.state, exam, study);
}

replies::UnmatchedStudy unmatched_row(const View& v, const Unmatched& record) {
  replies::UnmatchedStudy row;
  static_cast<replies::StudyRow&>(row) = study_row(v, record.study);
  row.establishment = v.establishment(record.hospital);
  row.status = status_of(record);
  row.exam = exam_name(v, record.exam);
  row.key = to_hex(record.key);
  row.since = v.utc(record.since);
  row.alerted = record.is_alerted;
  row.dismissed_by = v.person(record.dismissed_by);
  row.reason = record.reason;
  if (record.status == UnmatchedStatus::result) row.result = finding_row(v, record.finding);
  if (record.status != UnmatchedStatus::offered) return row;
  const Exam* exam = v.state.exams().find(record.exam);
  const std::string_view misfit = exam ? offer_caveat(v, *exam, record.study) : "";
  if (!misfit.empty()) row.misfit = misfit;
  const auto owners = room::exams_linked_to(v.state, record.hospital, record.study.uid);
  if (!owners.empty()) row.shared_with = exam_name(v, owners.front());
  return row;
}

AuditedExam audited_record(const Unmatched& record) {
  return {record.exam, record.hospital, record.study.accession, record.study.sealed};
}

/// The former ones too, since the PACS may not have followed a merge.
std::vector<std::string> numbers_to_search(const Exam& exam) {
  constexpr std::size_t numbers_max = 8;
  if (!is_open(exam)) return {};
  const identity::Patient patient = identity::patient_of({}, exam.request.sealed);
  std::vector<std::string> numbers{patient.who.ipp};
  for (const auto& one : patient.former_numbers) {
    if (numbers.size() < numbers_max && !std::ranges::contains(numbers, one.number))
      numbers.push_back(one.number);
  }
  std::erase(numbers, "");
  return numbers;
}

replies::GatewayExam followed_exam(const View& v, const Exam& exam) {
  std::vector<replies::StudyCounts> studies;
  for (const Study& study : exam.imaging.studies) studies.push_back(study_counts(study));
  std::vector<std::string> priors = prior_uids(exam);
  for (const Prior& prior : exam.imaging.priors) {
    if (!prior.doubt.empty()) priors.push_back(prior.uid);
  }
  return {.exam = exam_name(v, exam.id),
          .id = exam.id,
          .establishment = v.establishment(exam.request.establishment),
          .state = exam.state,
          .urgency = exam.urgency,
          .modality = exam.request.modality,
          .reported = is_final(exam.state),
          .waits = stage_of(exam) < ExamState::ready,
          .acquisition_reported = static_cast<bool>(exam.imaging.reported_at),
          .accessions = exam.request.accessions,
          .study_uids = exam.request.studies,
          .studies = std::move(studies),
          .priors = std::move(priors),
          .patient_numbers = numbers_to_search(exam),
          .images_overdue = stage_of(exam) >= ExamState::protocolled &&
                            stage_of(exam) < ExamState::ready && exam.reminders > 0 &&
                            exam.imaging.studies.empty()};
}

bool is_listed_for(const Viewer& viewer, const StudiesRequest& request, EstablishmentId hospital) {
  return viewer.of(hospital) != Disclosure::hidden &&
         (!request.hospital || request.hospital == hospital);
}

replies::GatewayList gateway_list(const View& v, const StudiesRequest& request,
                                  const Viewer& viewer, std::vector<AuditedExam>& shown) {
  replies::GatewayList list{v.as_of(), v.state.scalars().level, {}, {}};
  for (const ExamId id : v.state.pacs_exams()) {
    const Exam& exam = *v.state.exams().find(id);
    if (!is_listed_for(viewer, request, exam.request.establishment)) continue;
    auto& numbers = list.exams.emplace_back(followed_exam(v, exam)).patient_numbers;
    if (viewer.hospital && viewer.hospital != exam.request.establishment) numbers.clear();
    if (!numbers.empty()) shown.push_back(audited(exam));
  }
  for (const auto& [key, slot] : v.state.unmatched().slots()) {
    const Unmatched& record = slot.record;
    const bool is_study = record.status != UnmatchedStatus::result && !record.study.uid.empty();
    if (!is_study || is_shared(record) || !is_listed_for(viewer, request, record.hospital))
      continue;
    list.studies.push_back({study_counts(record.study), v.establishment(record.hospital),
                            status_of(record), exam_name(v, record.exam)});
  }
  return list;
}

/// The record that a NoteStudy with these values would leave for matching.
Unmatched previewed_record(const View& v, EstablishmentId hospital,
                           const replies::StudyPreview& preview) {
  const Bits128 key = room::study_key(hospital, preview.study);
  const Unmatched* known = v.state.unmatched().find(key);
  Unmatched record = known ? *known : Unmatched{key, hospital};
  Study& study = record.study;
  if (preview.images > study.images) study.images_at = v.now;
  study.uid = preview.study;
  study.accession = preview.accession;
  study.sealed = preview.sealed;
  study.second = preview.second;
  study.patient = room::stored_patient_key(v.state, {preview.patient[0], preview.patient[1]});
  study.modality = preview.modality;
  study.date = preview.date;
  study.images = preview.images;
  return record;
}

/// It reveals whether a patient is an exam's, so each exam that it names is audited.
replies::StudyMatch study_match(const View& v, Unmatched record, std::vector<AuditedExam>& shown) {
  const room::Placement placement = room::placement_of(v.state, record);
  replies::StudyMatch match;
  for (const ExamId id : placement.linked) {
    match.linked.push_back(exam_name(v, id));
    shown.push_back(audited(*v.state.exams().find(id)));
  }
  if (!match.linked.empty()) return match;
  record.status = placement.status;
  match.status = status_of(record);
  match.exam = exam_name(v, placement.exam);
  if (const Exam* exam = v.state.exams().find(placement.exam)) {
    match.misfit = offer_caveat(v, *exam, record.study);
    shown.push_back(audited(*exam));
  }
  return match;
}

/// What waits for a decision first, then the newest first.
std::vector<const Unmatched*> listed_records(const View& v, const StudiesRequest& request,
                                             const Viewer& viewer) {
  std::vector<const Unmatched*> records;
  for (const Establishment& hospital : v.directory.establishments) {
    if (!is_listed_for(viewer, request, hospital.id)) continue;
    for (const Bits128& key : v.state.unmatched_of(hospital.id)) {
      records.push_back(v.state.unmatched().find(key));
    }
  }
  const auto rank = [](const Unmatched* r) {
    return std::tuple(!is_candidate(*r), r->status, -r->since.value, r->key);
  };
  std::sort(records.begin(), records.end(),
            [&](const Unmatched* a, const Unmatched* b) { return rank(a) < rank(b); });
  return records;
}

replies::StudyList regulator_list(const View& v, const StudiesRequest& request,
                                  const Viewer& viewer, std::vector<AuditedExam>& shown) {
  std::vector<const Unmatched*> records = listed_records(v, request, viewer);
  replies::StudyList list;
  list.as_of = v.as_of();
  list.complete = records.size() <= limits::hand_over_count;
  if (!list.complete) records.resize(limits::hand_over_count);
  for (const Unmatched* record : records) {
    replies::UnmatchedStudy row = unmatched_row(v, *record);
    if (viewer.of(record->hospital) == Disclosure::clinical) {
      shown.push_back(audited_record(*record));
    } else {
      replies::withhold(row, replies::WithheldKeys::emptied);
      row.withheld = withheld_from(viewer);
    }
    const bool is_result = record->status == UnmatchedStatus::result;
    (is_result ? list.results : list.studies).push_back(std::move(row));
  }
  return list;
}

}  // namespace

replies::FindingRow finding_row(const View& v, const Finding& f) {
  return {.engine = f.engine,
          .version = f.version,
          .finding = f.code,
          .raised = f.raised,
          .at = v.utc(f.at),
          .verdict = verdict_of(f),
          .subject = f.verdict == Verdict::none ? f.code : f.subject,
          .value = f.value};
}

std::vector<replies::UnmatchedStudy> unmatched_of_patient(const View& v, EstablishmentId hospital,
                                                          const std::string& number,
                                                          std::vector<AuditedExam>& shown) {
  std::vector<replies::UnmatchedStudy> rows;
  for (const Bits128& key : v.state.unmatched_of(hospital)) {
    Unmatched record = *v.state.unmatched().find(key);
    Study& study = record.study;
    for (std::string* sealed : {&study.sealed, &study.second}) {
      if (!number.empty() && room::patient_number_in(*sealed) != number &&
          identity::patient_of(hospital, *sealed).ins != number)
        sealed->clear();
    }
    if (!number.empty() && study.sealed.empty() && study.second.empty()) continue;
    rows.push_back(unmatched_row(v, record));
    shown.push_back(audited_record(*v.state.unmatched().find(key)));
  }
  return rows;
}

void add_imaging(const View& v, const Exam& exam, replies::ExamDetail& detail) {
  for (const Study& study : exam.imaging.studies) {
    detail.linked_studies.push_back({study_row(v, study), v.person(study.linked_by)});
  }
  for (const Bits128& key : v.state.unmatched_of(exam.request.establishment)) {
    const Unmatched& record = *v.state.unmatched().find(key);
    if (record.exam == exam.id && is_candidate(record))
      detail.candidate_studies.push_back(unmatched_row(v, record));
  }
  for (const Prior& prior : exam.imaging.priors) {
    auto& list = prior.doubt.empty() ? detail.prior_studies : detail.possible_priors;
    list.push_back({.study = prior.uid,
                    .modality = prior.modality,
                    .date = prior.date,
                    .description = prior.description});
  }
  detail.acquisition_reported_at = v.utc(exam.imaging.reported_at);
}

Result<Json> studies(const View& v, const std::string& argument, const Viewer& viewer,
                     std::vector<AuditedExam>& shown) {
  const auto request = parse_studies_request(v, argument);
  if (!request) return request.error();
  if (!request->is_for_gateway) return to_json(regulator_list(v, *request, viewer, shown));
  if (!viewer.roles.contains(Role::gateway)) return Error{Errc::unauthorised, {}};
  if (!request->preview) return to_json(gateway_list(v, *request, viewer, shown));
  if (!is_listed_for(viewer, *request, request->hospital)) return Error{Errc::unauthorised, {}};
  return to_json(study_match(v, previewed_record(v, request->hospital, *request->preview), shown));
}

}  // namespace vigie::views
