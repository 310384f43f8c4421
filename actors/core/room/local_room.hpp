// What a node needs to run the local room of a centre that works alone, and to hand its exams to
// the shared room afterwards. These functions only read a room. The rules are in local/.
//
// The return of one exam takes three commands, each of which may be repeated:
//   MoveExams to the local room, ImportExams to the shared room, RemoveExams to the local room.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/state.hpp"

namespace vigie::room {

/// @param room The id of this opening: its time, in UTC milliseconds.
FoundLocalRoom local_founding(const State& shared, SiteId site, std::uint64_t room);

/// For ReadHere::record. Empty: the exam is unknown, has ended or is a child exam.
std::string record_for_local(const State& shared, ExamId id);

/// False if the request must carry ExamFlag::goes_preliminary: its hospital has another entry node,
/// or the shared copy knows the order. The node must also consider its proposals in doubt.
bool may_go_final(const State& shared, SiteId site, const Request& request);

enum class ReturnStep : std::uint8_t {
  stay,   ///< a reader holds it, its report is about to be delivered, or it goes with its parent
  move,   ///< next: MoveExams
  import  ///< next: ImportExams, then RemoveExams
};
/// It changes only when the local room applies an entry.
ReturnStep return_step(const State& local, const Exam& exam);

struct ExportedExam {
  std::string record;  ///< for ImportExams
  Bits128 hash;        ///< for RemoveExams
};
/// The exam with its child exams. @param id Its return_step() is `import`.
ExportedExam export_exam(const State& local, ExamId id);

/// The content of a record of ImportExams or ReadHere.
struct ExamTransfer {
  LogIndex revision;        ///< the index of the room that exported it
  OrderRecord order;        ///< its `exam` is 0 if a later exam has the order's number
  std::vector<Exam> exams;  ///< the exam, then its child exams
};
/// Nothing: the bytes are not such a record.
std::optional<ExamTransfer> read_transfer(std::string_view record);

}  // namespace vigie::room
