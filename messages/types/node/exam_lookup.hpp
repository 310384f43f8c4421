// Read access to open exams for the MLLP listener, which merges an HL7 message into what the room
// already holds before it proposes a command.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "messages/types/protocol/command.hpp"

namespace vigie {

/// Reads the room as this node has applied it. It may lag behind other nodes: what is found is a
/// copy to build a command from, and `apply` decides.
class ExamLookup {
 public:
  virtual ~ExamLookup() = default;
  /// `done` is called once, on any thread, with as many lists as there are queries; an unknown exam
  /// gives an empty list. Any thread.
  virtual void find(std::vector<ExamQuery> queries,
                    std::function<void(std::vector<std::vector<Exam>>)> done) = 0;
  /// As find(), for memos. `done` gets those that exist.
  virtual void recall(std::vector<MemoKey>, std::function<void(std::vector<Memo>)> done) {
    done({});
  }
  /// A read barrier: calls `done` once this node has applied everything that is committed now, so
  /// that a later find() sees it. Nothing is written to the log. Any thread; `done` on any thread.
  /// @param done Gets Errc::ok, or an error as from Intake::propose(), after the same timeout.
  virtual void catch_up(std::function<void(Errc)> done) = 0;
};

}  // namespace vigie
