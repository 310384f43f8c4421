// Level 9 commands for studies in a PACS and for the results of AI engines. See command.hpp.
//
// The sender only reports what it sees. The room finds the exam, by hospital, by accession number
// or study UID, and by patient, and tries again whenever an exam of that hospital changes.
#pragma once

#include <cstdint>
#include <string>

#include "messages/types/base/ids.hpp"
#include "messages/types/exam.hpp"

namespace vigie {

/// The state of one study in the PACS. It may be repeated, also by a second gateway.
/// Answer::exam is the exam to which the study is linked, or 0.
struct NoteStudy {
  EstablishmentId establishment;
  std::string study;  ///< StudyInstanceUID
  std::string accession = {};
  std::string sealed = {};  ///< its patient; at most limits::identity_bytes
  std::string second = {};  ///< the second patient, if the PACS has this UID under two
  PatientKey patient = {};  ///< of its patient number, as in Request
  StudyState state = StudyState::none;
  std::uint32_t images = 0;  ///< without localizers, reports and the like
  Modality modality = Modality::unknown;
  std::string date = {};  ///< YYYYMMDD or YYYYMMDDHHMMSS
  std::string description = {};
  /// The highest log index that the gateway knew before it asked the PACS. If the study's record
  /// is newer, only progress is accepted from this command, and anything else is `stale`.
  LogIndex seen = {};
  ExamId exam = {};  ///< only with StudyState::prior: the exam that it is a prior of
  bool operator==(const NoteStudy&) const = default;
};

/// Numbers are stable.
enum class StudyAction : std::uint8_t { none, link, unlink, dismiss };

/// A regulator's decision on a study. No gateway overrides it.
struct SettleStudy {
  ExamId exam;                    ///< to link to or unlink from; optional for dismiss
  EstablishmentId establishment;  ///< read only without `exam`
  std::string study;              ///< StudyInstanceUID
  StudyAction action = StudyAction::none;
  std::string reason;
  bool operator==(const SettleStudy&) const = default;
};

/// One result of an AI engine, matched as a study is. A result that has no exam yet is kept, and
/// Answer::exam is then 0.
struct NoteFinding {
  EstablishmentId establishment;
  std::string accession, study;  ///< at least one of them
  std::string sealed;            ///< patient and order numbers; at most limits::identity_bytes
  std::string engine, version;
  std::string finding;  ///< the code of what the engine looked for; required if positive or doubt
  Verdict verdict = Verdict::none;
  std::string value = {};   ///< the engine's own words, shown with Verdict::unknown
  std::string record = {};  ///< of a closed exam, as in Reopen
  bool operator==(const NoteFinding&) const = default;
};

}  // namespace vigie
