#include "actors/core/room/state/savepoint.hpp"

#include <utility>

namespace vigie::room {

Savepoint::Savepoint(State& state) : state_(state), scalars_(state.scalars()) {
  state_.report_changes_to(this);
}

Savepoint::~Savepoint() { state_.report_changes_to(nullptr); }

void Savepoint::save_exam(ExamId id) {
  const auto [saved, is_first] = exams_.try_emplace(id);
  if (const Exam* exam = is_first ? state_.exams().find(id) : nullptr) saved->second = *exam;
}

void Savepoint::save_order(ExamId exam) {
  const auto [saved, is_first] = orders_.try_emplace(exam);
  const OrderRecord* order = is_first ? state_.orders().find(exam) : nullptr;
  if (order) saved->second = *order;
}

void Savepoint::save_session(SessionId id) {
  sessions_.try_emplace(id, *state_.sessions().find(id));
}

void Savepoint::save_memo(const MemoKey& key) {
  const auto [saved, is_first] = memos_.try_emplace(key);
  if (const Memo* memo = is_first ? state_.memos().find(key) : nullptr) saved->second = *memo;
}

void Savepoint::roll_back() {
  state_.report_changes_to(nullptr);
  state_.edit_scalars() = std::move(scalars_);
  for (auto& [id, exam] : exams_) {
    if (!exam) {
      state_.erase_exam(id);
      continue;
    }
    state_.set_patient(id, exam->request.patient_key);
    state_.reindex(state_.edit_exam(id) = std::move(*exam));
  }
  for (auto& [exam, order] : orders_) {
    if (state_.orders().find(exam)) state_.erase_order(exam);
    if (order) state_.insert_order(*order);
  }
  for (auto& [key, memo] : memos_)
    memo ? state_.put_memo(std::move(*memo)) : state_.erase_memo(key);
  for (auto& [id, session] : sessions_) {
    state_.reindex(state_.edit_session(id) = std::move(session));
  }
}

}  // namespace vigie::room
