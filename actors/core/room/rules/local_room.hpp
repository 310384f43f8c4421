// What a node needs to run the local room of a centre that works alone, and to hand its exams to
// the shared room afterwards. These functions only read a room. The rules are in local/.
//
// The return of one exam takes three commands, each of which may be repeated:
//   MoveExams to the local room, ImportExams to the shared room, RemoveExams to the local room.
// Until then, the node claims in the shared room the exams that need no reading there.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/state/state.hpp"

namespace vigie::room {

/// @param room The id of this opening: its time, in UTC milliseconds.
FoundLocalRoom local_founding(const State& shared, SiteId site, std::uint64_t room);

/// For ReadHere::record. Empty: the exam is unknown, has ended or is a child exam.
std::string record_for_local(const State& shared, ExamId id);

/// The copies to which the node has not yet confirmed that it applied its stored HL7 messages.
std::vector<Exam> outdated_copies(const State& local);
/// That confirmation, for the local room.
ReadHere copy_confirmation(ExamId copy);

/// False if the request must carry ExamFlag::goes_preliminary: its hospital has another entry node,
/// or the shared copy knows the order. The node must also consider its proposals in doubt.
bool may_go_final(const State& shared, SiteId site, const Request& request);

enum class ReturnStep : std::uint8_t {
  stay,   ///< a reader finishes it, its report is about to be delivered, or it goes with its parent
  move,   ///< next: MoveExams
  import  ///< next: ImportExams, then RemoveExams
};
/// It changes only when the local room applies an entry.
ReturnStep return_step(const State& local, const Exam& exam);
/// The exam stays until the shared room's time has reached this local timestamp; 0: no wait.
FedTime returns_not_before(const State& local, const Exam& exam);

struct ExportedExam {
  std::string record;  ///< for ImportExams
  Bits128 hash;        ///< for RemoveExams
};
/// The exam with its child exams. @param id Its return_step() is `import`.
/// @param opening Replaces the room's id, so that no earlier import counts as this exam's; 0: none.
ExportedExam export_exam(const State& local, ExamId id, std::uint64_t opening = 0);
/// An exported record with its timestamps moved to the shared room's time; an empty step moves
/// none.
std::string redated(std::string record, const ClockStep& step, const Rules& rules);

/// The content of a record of ImportExams or ReadHere.
struct ExamTransfer {
  LogIndex revision;        ///< the index of the room that exported it
  OrderRecord order;        ///< its `exam` is 0 if a later exam has the order's number
  std::vector<Exam> exams;  ///< the exam, then its child exams
};
/// Nothing: the bytes are not such a record.
std::optional<ExamTransfer> read_transfer(std::string_view record);

/// A local exam that the shared room may have too, and should not offer: a reader holds it or has
/// signed it, or its hospital has cancelled it (T43).
struct LocalClaim {
  ExamId exam;
  ExamId shared;  ///< of which it is a copy; 0: none
  OrderKey key;
  PatientKey patient;
  PersonId reader;    ///< 0: it is cancelled
  LogIndex revision;  ///< of its last event in the local room
};
/// The shared room offers the exam again this long after the last claim.
inline constexpr Millis claim_duration = 2_min;
/// Exam::reserved_for of a claimed exam. No person has this id.
inline constexpr PersonId claimant{std::numeric_limits<std::uint32_t>::max()};
inline bool is_claimed_locally(const Exam& exam) { return exam.reserved_for == claimant; }
/// By exam. Cost: linear in the exams.
std::vector<LocalClaim> claims_of(const State& local);
/// The command that makes or renews these claims in the shared room.
ImportExams claim_command(const std::vector<LocalClaim>& claims);
/// Nothing: the bytes are not a record of that command.
std::optional<std::vector<LocalClaim>> read_claims(std::string_view record);

/// The closed exams that have got a second reading from a centre that was cut off. A node may
/// reopen these, and only these, so that both readers are notified (T42).
std::vector<ExamId> exams_to_reopen(const State& shared);

}  // namespace vigie::room
