// The reply to QueryKind::patient.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/exam_list.hpp"
#include "messages/replies/reply.hpp"
#include "messages/replies/studies.hpp"

namespace vigie::replies {

struct PatientIdentity {
  std::string birth_name;
  std::string usual_name;
  std::string given;
  std::string birth_date;
  std::string sex;
  std::vector<std::string> numbers;  ///< The current patient number, then the former ones.
  Extras extras = {};
};

/// A report that arrived after its exam had closed.
struct PatientLateReport {
  DirectoryName author;
  UtcTime at;
  bool settled = false;
  std::optional<std::string> text = {};  ///< Only in an export.
  Extras extras = {};
};

/// What remains of an erased exam.
struct ErasedExam {
  ExamNumber exam;
  ExamId id;  ///< @decimal
  DirectoryName establishment;
  std::string placer_order;
  DirectoryName reader;
  UtcTime received_at;
  UtcTime signed_at;
};

enum class RecordStatus : std::uint8_t { unrecognised, open, closed, erased };
std::string_view name_of(RecordStatus value);

/// Instead of a row's keys, an export has those of `exam` without `candidate_studies`, and an
/// erased exam those of `ErasedExam`.
struct PatientExam : ExamRow {
  std::optional<PatientIdentity> patient;  ///< Unless it is erased.
  RecordStatus status = RecordStatus::unrecognised;
  std::vector<PatientLateReport> late_reports;
  std::optional<Json> context;  ///< Added by `vigie patient export`.
};

/// What is remembered of a patient apart from exams, such as an allergy or a merged number.
struct PatientMemo {
  std::uint32_t kind = 0;  ///< With `subject`, its key for `forget`.
  std::string subject;     ///< 32 hexadecimal digits.
  UtcTime at;              ///< When it was last written.
  PatientIdentity patient;
  std::string sealed;  ///< The patient payload; empty except in an export.
  Extras extras = {};
};

struct PatientExams {
  LogIndex as_of;
  /// The request's `from` for the next page; null on the last.
  Nullable<std::array<std::uint64_t, 2>> next;
  std::vector<PatientExam> exams;
  std::vector<UnmatchedStudy> unmatched;  ///< The patient's studies and AI results without an exam.
  std::vector<PatientMemo> memos;  ///< On the first page. Of a whole hospital, only a sample.
  Extras extras;
};

}  // namespace vigie::replies
