// Studies and AI results, and the replies to QueryKind::studies.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/exam_list.hpp"
#include "messages/replies/reply.hpp"
#include "messages/types/exam.hpp"

namespace vigie::replies {

/// The result of an AI engine. @name Finding
struct FindingRow {
  std::string engine;
  std::string version;
  std::string finding;  ///< Empty if it found nothing; `unrecognised` if its answer is unknown.
  bool raised = false;  ///< It raised the urgency.
  UtcTime at;
  /// **Only `negative` means that nothing was found.**
  /// @values positive negative doubt unknown
  Verdict verdict = Verdict::none;
  std::string subject;      ///< The code of what the engine looked for.
  std::string value;        ///< The engine's own words.
  std::string caveat = {};  ///< Of a possible one, what is in doubt: `patient` or `exam`. @sparse
  Extras extras = {};
};

struct PriorStudy {
  std::string study;  ///< StudyInstanceUID.
  Modality modality = Modality::unknown;
  std::string date;  ///< YYYYMMDD or YYYYMMDDHHMMSS, by the scanner's clock; or empty.
  std::string description;
  Extras extras = {};
};

struct StudyCounts {
  std::string study;                    ///< StudyInstanceUID. @tracked
  std::string accession;                ///< @tracked
  std::uint32_t images = 0;             ///< Without localizers and structured reports. @tracked
  StudyState state = StudyState::none;  ///< @tracked @values none growing quiet gone
  bool unknown_hospital = false;        ///< No series names its hospital. @tracked @sparse
  Extras extras = {};
};

/// @inline
struct StudyPatient {
  std::string sealed;  ///< @ref PatientPayload
  Extras extras = {};
};

/// @name Study
struct StudyRow : StudyCounts {
  Modality modality = Modality::unknown;  ///< @tracked
  std::string date;  ///< YYYYMMDD or YYYYMMDDHHMMSS, by the scanner's clock; or empty. @tracked
  std::string description;
  UtcTime images_at;  ///< When the count last rose. @tracked
  /// Its patient in the PACS; two if the PACS has its UID under two patients.
  std::vector<StudyPatient> patients;
};

struct LinkedStudy : StudyRow {
  DirectoryName linked_by;  ///< Empty if its number and its patient matched.
};

enum class StudyStatus : std::uint8_t {
  unrecognised,
  unrequested,
  doubt,
  offered,
  dismissed,
  closed,
  result
};
std::string_view name_of(StudyStatus value);

struct UnmatchedStudy : StudyRow {
  DirectoryName establishment;  ///< @tracked
  /// `doubt`: it has the number of `exam`, but not clearly its patient. `offered`: it may be that
  /// of `exam`. `result`: an AI result that waits for its exam.
  /// @tracked @values unrequested doubt offered dismissed result
  StudyStatus status = StudyStatus::unrecognised;
  ExamNumber exam;             ///< @tracked
  std::string key;             ///< @tracked
  UtcTime since;               ///< @tracked
  bool alerted = false;        ///< It has been without a request for two minutes. @tracked
  DirectoryName dismissed_by;  ///< @tracked
  std::string reason;          ///< Of the dismissal.
  std::optional<FindingRow> result;
  std::optional<Withheld> withheld;
  /// Of an offer: `other_date`, `other_modality`, `unknown_hospital`, `possible_patient`. @tracked
  std::optional<std::string> misfit;
  std::optional<ExamNumber> shared_with;  ///< Of an offer: an exam that has it already. @tracked
};

/// The studies and AI results that belong to no exam. Those that wait for a decision come first.
struct StudyList {
  LogIndex as_of;
  bool complete = true;  ///< False if there are more than 1,000.
  std::vector<UnmatchedStudy> studies;
  std::vector<UnmatchedStudy> results;
  std::optional<UtcTime> now;  ///< @board
  Extras extras;
};

struct GatewayExam {
  ExamNumber exam;
  ExamId id;  ///< @decimal
  DirectoryName establishment;
  ExamState state = ExamState::none;
  Urgency urgency = Urgency::p2;
  Modality modality = Modality::unknown;
  bool reported = false;
  bool waits = false;  ///< For its images.
  bool acquisition_reported = false;
  std::vector<std::string> accessions;
  std::vector<std::string> study_uids;
  std::vector<StudyCounts> studies;  ///< The linked ones.
  std::vector<std::string> priors;
  std::vector<std::string> patient_numbers;  ///< Of an open exam: current, then former ones.
  bool images_overdue = false;               ///< It has no study after `no_images`. @sparse
};

struct GatewayStudy : StudyCounts {
  DirectoryName establishment;
  StudyStatus status = StudyStatus::unrecognised;
  ExamNumber exam;
};

/// What a gateway gets for `{"gateway": true}`. Its only patient data is `patient_numbers`.
struct GatewayList {
  LogIndex as_of;
  Level level;                        ///< The feature level.
  std::vector<GatewayExam> exams;     ///< Of the hospitals with `images_from_pacs`.
  std::vector<GatewayStudy> studies;  ///< Every study without an exam.
};

/// A gateway's argument `preview`, with `establishment`. The members are those of NoteStudy.
struct StudyPreview {
  std::string study;
  std::string accession;
  std::string sealed;
  std::string second;
  std::array<std::uint64_t, 2> patient = {};
  Modality modality = Modality::unknown;
  std::string date;
  std::uint32_t images = 0;
};

/// The reply to it: where that study would go. Nothing is stored.
struct StudyMatch {
  std::vector<ExamNumber> linked;
  StudyStatus status = StudyStatus::unrecognised;  ///< Only without a link.
  ExamNumber exam;
  std::string misfit;  ///< As in UnmatchedStudy, or empty.
};

}  // namespace vigie::replies
