// Finds a patient's or a hospital's exams for `vigie patient`. It reads the archive itself instead
// of the search index, which may be incomplete while it is rebuilt: an erasure must miss no exam.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/result.hpp"
#include "messages/types/exam.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::actors {

/// Where a page starts: first the room by exam, with index 0, then the archive.
struct PatientCursor {
  LogIndex index;
  ExamId exam;
  bool operator==(const PatientCursor&) const = default;
};

/// The argument of QueryKind::patient. An exam must meet every condition that is given.
struct PatientRequest {
  EstablishmentId hospital;
  std::string number;         ///< the patient's current or former number, exactly
  std::vector<ExamId> exams;  ///< these, and their child exams
  bool is_export = false;     ///< whole records instead of rows
  PatientCursor from;

  bool matches(const Exam& exam) const;
  /// An erased exam has no patient, so only a request without `number` lists it.
  bool matches_erased(ExamId exam, EstablishmentId its_hospital) const;
  std::size_t page_size() const { return is_export ? 16 : 128; }
};

/// {"hospital": ID, "patient": TEXT, "exams": [ID], "export": BOOL, "from": [INDEX, ID]}.
/// @errors Errc::bad_value: names the key.
Result<PatientRequest> parse_patient_request(std::string_view json);

struct PatientPage {
  std::vector<storage::ArchiveRecord> records;  ///< each the latest of its exam; may be blanks
  std::optional<PatientCursor> next;            ///< nothing: the archive ends here
};

/// Reads about `bytes_max` bytes from `request.from` on. Any thread.
/// @errors Errc::corrupt: a record is damaged, and might be the patient's.
Result<PatientPage> scan_for_patient(const storage::Journal& archive, const PatientRequest& request,
                                     std::size_t bytes_max);

}  // namespace vigie::actors
