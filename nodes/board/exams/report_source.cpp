#include "nodes/board/exams/report_source.hpp"

#include <charconv>
#include <nlohmann/json.hpp>

#include "messages/types/exam_number.hpp"
#include "nodes/board/json/timestamps.hpp"

namespace vigie::board {
namespace {

/// Nodes of earlier releases lack some keys: each of these reads an absent key as empty.
std::string source_text(const Json& object, const char* key) {
  const auto at = object.find(key);
  return at != object.end() && at->is_string() ? at->get<std::string>() : std::string();
}
std::uint64_t source_number(const Json& object, const char* key) {
  const auto at = object.find(key);
  return at != object.end() && at->is_number_unsigned() ? at->get<std::uint64_t>() : 0;
}
FedTime source_time(const Json& object, const char* key) {
  return {moment_in(source_text(object, key)).value_or(UtcTime{}).value};
}
const Json& source_list(const Json& object, const char* key) {
  static const Json none = Json::array();
  const auto at = object.find(key);
  return at != object.end() && at->is_array() ? *at : none;
}
std::vector<std::string> source_texts(const Json& object, const char* key) {
  std::vector<std::string> out;
  for (const Json& text : source_list(object, key)) {
    if (text.is_string()) out.push_back(text.get<std::string>());
  }
  return out;
}

/// By id. An earlier release gives only the name, which must then be one person's.
PersonId signer_of(const Json& report, const Directory& directory) {
  PersonId id{static_cast<PersonId::rep>(source_number(report, "author_id"))};
  if (id) return id;
  const std::string name = source_text(report, "author");
  for (const Person& person : directory.people) {
    if (person.name != name) continue;
    if (id) return {};
    id = person.id;
  }
  return id;
}

Report signed_text_of(const Json& row, const Directory& directory) {
  Report report;
  for (const ReportKind kind : {ReportKind::preliminary, ReportKind::final_, ReportKind::addendum,
                                ReportKind::correction, ReportKind::withdrawal}) {
    if (source_text(row, "kind") == name_of(kind)) report.kind = kind;
  }
  report.version.value = static_cast<ReportVersion::rep>(source_number(row, "version"));
  report.author = signer_of(row, directory);
  if (const Site* site = directory.site_named(source_text(row, "site"))) report.site = site->id;
  report.index.value = source_number(row, "index");
  report.at = source_time(row, "at");
  report.text = source_text(row, "text");
  report.critical = source_text(row, "critical");
  return report;
}

Request ordered_in(const Json& exam, EstablishmentId hospital) {
  Request request;
  request.establishment = hospital;
  request.key.number = source_text(exam, "placer_order");
  request.modality = modality_of(source_text(exam, "modality"));
  request.side = side_of(source_text(exam, "side"));
  request.procedure = source_text(exam, "procedure");
  request.accessions = source_texts(exam, "accessions");
  request.studies = source_texts(exam, "studies");
  request.sealed = source_text(exam, "sealed");
  return request;
}

/// Of the timeline, a report needs the changes of its order.
std::vector<TimelineItem> order_changes_in(const Json& exam) {
  std::vector<TimelineItem> out;
  for (const Json& row : source_list(exam, "timeline")) {
    for (const EventKind kind : {EventKind::procedure_changed, EventKind::change_acked}) {
      if (source_text(row, "event") != name_of(kind)) continue;
      out.push_back(
          {LogIndex{source_number(row, "index")}, {}, {}, {}, static_cast<std::uint8_t>(kind)});
    }
  }
  return out;
}

}  // namespace

Result<DeliveryJob> report_source(const Json& exam, const Directory& directory) {
  if (exam.contains("withheld") || !exam.contains("sealed")) {
    const bool needs_reason = source_text(exam, "withheld") == "reason_required";
    return Error{needs_reason ? Errc::reason_required : Errc::unauthorised, {}};
  }
  const Establishment* hospital = directory.establishment_named(source_text(exam, "establishment"));
  if (hospital == nullptr && directory.version == 0) return Error{Errc::busy, {}};
  DeliveryJob job;
  job.exam_number = source_text(exam, "exam");
  Exam& record = job.record;
  record.request = ordered_in(exam, hospital ? hospital->id : EstablishmentId{});
  record.first_image_at = source_time(exam, "first_image_at");
  record.critical = source_text(exam, "critical");
  record.dose = source_text(exam, "dose");
  for (const Json& flag : source_list(exam, "flags")) {
    if (flag == "goes_preliminary") record.flags = ExamFlag::goes_preliminary;
  }
  record.timeline = order_changes_in(exam);
  if (const auto parent = parse_exam_number(directory, source_text(exam, "parent"))) {
    record.parent = *parent;
    purpose_of(source_text(exam, "purpose"), record.purpose);
  }
  for (const Json& row : source_list(exam, "reports")) {
    record.reports.push_back(signed_text_of(row, directory));
  }
  const std::string stamp = source_text(exam, "received_stamp");
  std::from_chars(stamp.data(), stamp.data() + stamp.size(), record.received_at.value);
  if (record.received_at && hospital && !hospital->recipients.empty()) {
    job.feed = hospital->recipients.front();
  }
  return job;
}

}  // namespace vigie::board
