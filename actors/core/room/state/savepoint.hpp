// Undoes the first commands of a Batch when a later one is refused.
//
// While a savepoint exists, State reports each exam, order, session and memo to it before changing
// that record. These and the scalars are all that a batch's commands can change.
#pragma once

#include <map>
#include <optional>

#include "actors/core/room/state/state.hpp"

namespace vigie::room {

class Savepoint {
 public:
  /// One at a time, within one entry.
  explicit Savepoint(State& state);
  ~Savepoint();
  Savepoint(const Savepoint&) = delete;
  Savepoint& operator=(const Savepoint&) = delete;

  /// Restores the records and their indexes, and ends the savepoint.
  void roll_back();

  void save_exam(ExamId id);
  void save_order(ExamId exam);
  void save_session(SessionId id);
  void save_memo(const MemoKey& key);

 private:
  State& state_;
  Scalars scalars_;
  // An empty value: the record did not exist.
  std::map<ExamId, std::optional<Exam>> exams_;
  std::map<ExamId, std::optional<OrderRecord>> orders_;
  std::map<MemoKey, std::optional<Memo>> memos_;
  std::map<SessionId, Session> sessions_;
};

}  // namespace vigie::room
