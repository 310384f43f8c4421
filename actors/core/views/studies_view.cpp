#include "actors/core/views/studies_view.hpp"

#include <algorithm>

#include "actors/core/room/imaging.hpp"
#include "actors/core/views/withholding.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/limits.hpp"

namespace vigie::views {
namespace {

using room::Unmatched;
using room::UnmatchedStatus;

struct StudiesRequest {
  bool is_for_gateway = false;
  EstablishmentId hospital;
};

Result<StudiesRequest> parse_studies_request(const View& v, const std::string& argument) {
  StudiesRequest request;
  const Json object = argument.empty() ? Json::object() : Json::parse(argument, nullptr, false);
  if (!object.is_object()) return Error{Errc::bad_value, "the argument must be a JSON object"};
  for (const auto& [key, value] : object.items()) {
    if (key == "gateway" && value.is_boolean()) {
      request.is_for_gateway = value.get<bool>();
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

Json study_counts(const Study& study) {
  return {{"study", study.uid},
          {"accession", study.accession},
          {"images", study.images},
          {"state", name_of(study.state)}};
}

Json study_row(const View& v, const Study& study) {
  Json row = study_counts(study);
  row["modality"] = name_of(study.modality);
  row["date"] = study.date;
  row["description"] = study.description;
  row["images_at"] = v.when(study.images_at);
  row["patients"] = Json::array();
  for (const std::string* sealed : {&study.sealed, &study.second}) {
    if (!sealed->empty()) row["patients"].push_back({{"sealed", *sealed}});
  }
  return row;
}

void add_status(const View& v, const Unmatched& record, Json& row) {
  row["establishment"] = v.establishment(record.hospital);
  row["status"] = name_of(record.status);
  row["exam"] = exam_name(v, record.exam);
}

Json unmatched_row(const View& v, const Unmatched& record) {
  Json row = study_row(v, record.study);
  add_status(v, record, row);
  row["key"] = to_hex(record.key);
  row["since"] = v.when(record.since);
  row["alerted"] = record.is_alerted;
  row["dismissed_by"] = v.person(record.dismissed_by);
  row["reason"] = record.reason;
  if (record.status == UnmatchedStatus::result) row["result"] = finding_row(v, record.finding);
  return row;
}

AuditedExam audited_record(const Unmatched& record) {
  return {record.exam, record.hospital, record.study.accession, record.study.sealed};
}

Json followed_exam(const View& v, const Exam& exam) {
  Json studies = Json::array();
  for (const Study& study : exam.imaging.studies) studies.push_back(study_counts(study));
  return {{"exam", exam_name(v, exam.id)},
          {"id", std::to_string(exam.id.value)},
          {"establishment", v.establishment(exam.request.establishment)},
          {"state", name_of(exam.state)},
          {"urgency", name_of(exam.urgency)},
          {"modality", name_of(exam.request.modality)},
          {"reported", is_final(exam.state)},
          {"waits", stage_of(exam) < ExamState::ready},
          {"acquisition_reported", static_cast<bool>(exam.imaging.reported_at)},
          {"accessions", exam.request.accessions},
          {"study_uids", exam.request.studies},
          {"studies", std::move(studies)},
          {"priors", prior_uids(exam)}};
}

bool is_listed_for(const Viewer& viewer, const StudiesRequest& request, EstablishmentId hospital) {
  return viewer.of(hospital) != Disclosure::hidden &&
         (!request.hospital || request.hospital == hospital);
}

/// Numbers and counts, without any patient.
Json gateway_list(const View& v, const StudiesRequest& request, const Viewer& viewer) {
  Json exams = Json::array(), studies = Json::array();
  for (const ExamId id : v.state.pacs_exams()) {
    const Exam& exam = *v.state.exams().find(id);
    if (is_listed_for(viewer, request, exam.request.establishment)) {
      exams.push_back(followed_exam(v, exam));
    }
  }
  for (const auto& [key, slot] : v.state.unmatched().slots()) {
    const Unmatched& record = slot.record;
    const bool is_study = record.status != UnmatchedStatus::result && !record.study.uid.empty();
    if (!is_study || !is_listed_for(viewer, request, record.hospital)) continue;
    Json row = study_counts(record.study);
    add_status(v, record, row);
    studies.push_back(std::move(row));
  }
  return {{"as_of", v.as_of().value},
          {"level", v.state.scalars().level.value},
          {"exams", std::move(exams)},
          {"studies", std::move(studies)}};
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

void withhold_unmatched(Json& row, const Viewer& viewer) {
  for (const char* key : {"patients", "description", "reason"}) row[key].clear();
  row.erase("result");
  mark_withheld(row, viewer);
}

Json regulator_list(const View& v, const StudiesRequest& request, const Viewer& viewer,
                    std::vector<AuditedExam>& shown) {
  std::vector<const Unmatched*> records = listed_records(v, request, viewer);
  const bool is_complete = records.size() <= limits::hand_over_count;
  if (!is_complete) records.resize(limits::hand_over_count);
  Json studies = Json::array(), results = Json::array();
  for (const Unmatched* record : records) {
    Json row = unmatched_row(v, *record);
    if (viewer.of(record->hospital) == Disclosure::clinical) {
      shown.push_back(audited_record(*record));
    } else {
      withhold_unmatched(row, viewer);
    }
    (record->status == UnmatchedStatus::result ? results : studies).push_back(std::move(row));
  }
  return {{"as_of", v.as_of().value},
          {"complete", is_complete},
          {"studies", std::move(studies)},
          {"results", std::move(results)}};
}

}  // namespace

Json finding_row(const View& v, const Finding& f) {
  return {{"engine", f.engine},
          {"version", f.version},
          {"finding", f.code},
          {"raised", f.raised},
          {"at", v.when(f.at)},
          {"verdict", name_of(verdict_of(f))},
          {"subject", f.verdict == Verdict::none ? f.code : f.subject},
          {"value", f.value}};
}

Json unmatched_of_patient(const View& v, EstablishmentId hospital, const std::string& number,
                          std::vector<AuditedExam>& shown) {
  Json rows = Json::array();
  for (const Bits128& key : v.state.unmatched_of(hospital)) {
    Unmatched record = *v.state.unmatched().find(key);
    Study& study = record.study;
    for (std::string* sealed : {&study.sealed, &study.second}) {
      if (!number.empty() && room::patient_number_in(*sealed) != number) sealed->clear();
    }
    if (!number.empty() && study.sealed.empty() && study.second.empty()) continue;
    rows.push_back(unmatched_row(v, record));
    shown.push_back(audited_record(*v.state.unmatched().find(key)));
  }
  return rows;
}

void add_imaging(const View& v, const Exam& exam, Json& detail) {
  Json linked = Json::array(), candidates = Json::array(), priors = Json::array();
  for (const Study& study : exam.imaging.studies) {
    linked.push_back(study_row(v, study));
    linked.back()["linked_by"] = v.person(study.linked_by);
  }
  for (const Bits128& key : v.state.unmatched_of(exam.request.establishment)) {
    const Unmatched& record = *v.state.unmatched().find(key);
    if (record.exam == exam.id) candidates.push_back(unmatched_row(v, record));
  }
  for (const Prior& prior : exam.imaging.priors) {
    priors.push_back({{"study", prior.uid},
                      {"modality", name_of(prior.modality)},
                      {"date", prior.date},
                      {"description", prior.description}});
  }
  detail["linked_studies"] = std::move(linked);
  detail["candidate_studies"] = std::move(candidates);
  detail["prior_studies"] = std::move(priors);
  detail["acquisition_reported_at"] = v.when(exam.imaging.reported_at);
}

Result<Json> studies(const View& v, const std::string& argument, const Viewer& viewer,
                     std::vector<AuditedExam>& shown) {
  const auto request = parse_studies_request(v, argument);
  if (!request) return request.error();
  if (!request->is_for_gateway) return regulator_list(v, *request, viewer, shown);
  if (!viewer.roles.contains(Role::gateway)) return Error{Errc::unauthorised, {}};
  return gateway_list(v, *request, viewer);
}

}  // namespace vigie::views
