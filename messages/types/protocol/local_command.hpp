// Level 9 commands of a centre that works alone, and of its return. See command.hpp, and
// actors/core/room/rules/local_room.hpp for the functions that build them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/directory.hpp"

namespace vigie {

/// Makes an empty room the local room of the proposing centre. Sent again with the same `room`, it
/// only replaces an older directory.
struct FoundLocalRoom {
  std::uint64_t room = 0;  ///< the id of this opening: its time, in UTC milliseconds
  Directory directory;     ///< of the shared copy, in any version
  Bits128 patient_secret = {};
  Millis utc_offset = {};
  std::uint64_t last_sequence = 0;  ///< the room's exam numbers start above it
  Level level = {};                 ///< of the shared copy; a local room has at least level 9
  bool operator==(const FoundLocalRoom&) const = default;
};

/// To a local room: copies an exam of the shared room, or takes a moved local exam back.
/// Answer::exam is the local exam. Its report goes out as preliminary.
struct ReadHere {
  ExamId exam;
  std::string reason;       ///< a node gives none, and takes only exams that are not ready
  std::string record = {};  ///< room::record_for_local(); the entry node always overwrites it
  bool operator==(const ReadHere&) const = default;
};

/// To a local room, before an import: the exams and their child exams are no longer offered or
/// delivered there. It skips those that a reader holds.
struct MoveExams {
  std::vector<ExamId> exams;  ///< at most limits::returned_exams_count
  bool operator==(const MoveExams&) const = default;
};

/// To the shared room. A record that is not newer than one already imported changes nothing.
struct ImportExams {
  std::vector<std::string> records;  ///< room::export_exam(); at most limits::returned_exams_count
  std::vector<Twin> twins = {};      ///< set by the entry node; level 10
  bool operator==(const ImportExams&) const = default;
};

struct RemovedExam {
  ExamId exam;
  Bits128 hash;  ///< of the export that the shared room has imported
  bool operator==(const RemovedExam&) const = default;
};
/// To a local room, after an import. It skips the exams that have changed since their export.
struct RemoveExams {
  std::vector<RemovedExam> exams;      ///< at most limits::returned_exams_count
  std::vector<ReportId> reports = {};  ///< parked reports that the shared room has; as many
  bool operator==(const RemoveExams&) const = default;
};

/// An HL7 message was acknowledged while its centre worked alone, and refused afterwards.
struct NoteRefusedMessage {
  ExamId exam;
  std::string text;  ///< French, without patient data; 1 to limits::message_bytes
  bool operator==(const NoteRefusedMessage&) const = default;
};

/// Level 10: a hospital has resent what a lost centre may have held.
struct ConfirmResend {
  EstablishmentId hospital;
  LogIndex through = {};  ///< later requests stay
  bool operator==(const ConfirmResend&) const = default;
};

}  // namespace vigie
