// Answers the MLLP listener's exam lookups (ExamLookup) from the room's state.
#pragma once

#include <string>
#include <vector>

#include "actors/core/room/state/state.hpp"
#include "messages/types/node/exam_lookup.hpp"

namespace vigie::room {

/// What a node has found in its archive, without erased exams.
struct ClosedExams {
  struct One {
    Exam exam;  ///< with the public form of its patient key
    std::string record;
    LogIndex archived_at;
  };
  std::vector<One> found = {};
  bool is_complete = true;  ///< false: a record or the search index could not be read
};

/// The exams that each query means, as ExamLookup says it. The rule of Batch repeats these lookups,
/// so a change to what they find needs a new level.
std::vector<std::vector<Exam>> look_up(const State& state, const std::vector<ExamQuery>& queries);

/// A checksum of what an HL7 message's plan depends on: the exams, their states and their orders.
Bits128 fingerprint(const std::vector<std::vector<Exam>>& found);

/// Those of the memos that exist.
/// @param shared For a local room: its centre's copy of the shared room. That supplies the memos
/// which the local room lacks, with revision 0.
std::vector<Memo> recall(const State& state, const std::vector<MemoKey>& keys,
                         const State* shared = nullptr);

/// The exams and memos from which the batch was planned are unchanged.
bool is_current(const State& state, const Batch& batch);

}  // namespace vigie::room
