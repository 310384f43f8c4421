#include "actors/host/queries/patient_scan.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "actors/core/room/state/blank.hpp"
#include "actors/core/room/state/canonical.hpp"
#include "actors/core/search/entry.hpp"
#include "messages/replies/untrusted_json.hpp"

namespace vigie::actors {
namespace {

using RequestJson = nlohmann::ordered_json;

bool is_list_of_ids(const RequestJson& value) {
  return value.is_array() && std::all_of(value.begin(), value.end(), [](const RequestJson& id) {
           return id.is_number_unsigned();
         });
}

/// False: the key is unknown, or its value has the wrong type.
bool take_request_key(const std::string& key, const RequestJson& value, PatientRequest& request) {
  using HospitalNumber = decltype(request.hospital.value);
  if (key == "hospital" && value.is_number_unsigned()) {
    request.hospital = {value.get<HospitalNumber>()};
    return request.hospital.value == value.get<std::uint64_t>();
  }
  if (key == "patient" && value.is_string()) {
    request.number = value.get<std::string>();
    return !request.number.empty();
  }
  if (key == "exams" && is_list_of_ids(value)) {
    for (const RequestJson& id : value) request.exams.push_back({id.get<std::uint64_t>()});
    return !request.exams.empty();
  }
  if (key == "export" && value.is_boolean()) {
    request.is_export = value.get<bool>();
    return true;
  }
  if (key != "from" || !is_list_of_ids(value) || value.size() != 2) return false;
  request.from = {{value[0].get<std::uint64_t>()}, {value[1].get<std::uint64_t>()}};
  return true;
}

Result<bool> record_matches(const storage::Journal& archive, const PatientRequest& request,
                            const storage::ArchiveRecord& record) {
  if (room::is_blank(record.bytes)) {
    const auto trace = room::trace_of(record.bytes);
    if (trace) return request.matches_erased(record.exam, trace->hospital);
  } else if (Exam exam; room::from_canonical(record.bytes, exam)) {
    if (!exam.parent) return request.matches(exam);
    // A closed opinion does not follow a merge or a move, so its parent says whose it is.
    const auto latest = archive.archived(exam.parent);
    if (!latest) return latest.error();
    Exam parent;
    if (*latest && !room::is_blank((*latest)->bytes) &&
        room::from_canonical((*latest)->bytes, parent))
      exam.request.sealed = parent.request.sealed;
    return request.matches(exam);
  }
  return Error{Errc::corrupt, "the archive record of exam " + std::to_string(record.exam.value) +
                                  " is unreadable"};
}

/// Only its latest record says whose a reopened exam is: the hospital may have corrected that.
Result<bool> is_selected(const storage::Journal& archive, const PatientRequest& request,
                         const storage::ArchiveRecord& record) {
  const auto is_match = record_matches(archive, request, record);
  if (!is_match || !*is_match) return is_match;
  const auto latest = archive.archived(record.exam);
  if (!latest) return latest.error();
  return !*latest || (*latest)->index <= record.index;
}

}  // namespace

bool PatientRequest::matches(const Exam& exam) const {
  if (exam.request.establishment != hospital) return false;
  const auto is_it = [&](ExamId listed) { return listed == exam.id || listed == exam.parent; };
  if (!exams.empty() && std::ranges::none_of(exams, is_it)) return false;
  if (number.empty()) return true;
  const auto numbers = search::entry_of(search::summary_of(exam), {}).patient.numbers;
  return std::ranges::contains(numbers, number);
}

bool PatientRequest::matches_erased(ExamId exam, EstablishmentId its_hospital) const {
  return its_hospital == hospital && number.empty() &&
         (exams.empty() || std::ranges::contains(exams, exam));
}

Result<PatientRequest> parse_patient_request(std::string_view json) {
  const RequestJson object = replies::parse_untrusted(json);
  if (!object.is_object()) return Error{Errc::bad_value, "the argument is not a JSON object"};
  PatientRequest request;
  for (auto item = object.begin(); item != object.end(); ++item) {
    if (!take_request_key(item.key(), item.value(), request)) {
      return Error{Errc::bad_value,
                   "\"" + item.key() + "\" is unknown, empty or of the wrong type"};
    }
  }
  if (!request.hospital) return Error{Errc::bad_value, "\"hospital\" is missing"};
  return request;
}

Result<PatientPage> scan_for_patient(const storage::Journal& archive, const PatientRequest& request,
                                     std::size_t bytes_max) {
  PatientPage page;
  std::size_t bytes = 0;
  Result<bool> is_wanted = false;
  const auto visit = [&](const storage::ArchiveRecord& record) {
    if (bytes >= bytes_max || page.records.size() == request.page_size()) {
      page.next = PatientCursor{record.index, record.exam};
      return false;
    }
    bytes += record.bytes.size();
    is_wanted = is_selected(archive, request, record);
    if (is_wanted && *is_wanted) page.records.push_back(record);
    return static_cast<bool>(is_wanted);
  };
  const auto scanned = archive.scan_archive_from(request.from.index, request.from.exam, visit);
  if (!scanned) return scanned.error();
  if (!is_wanted) return is_wanted.error();
  return page;
}

}  // namespace vigie::actors
