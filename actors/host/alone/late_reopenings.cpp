#include "actors/host/alone/late_reopenings.hpp"

#include <limits>

#include "actors/core/room/local_room.hpp"

namespace vigie::actors {

bool LateReopenings::work(Now now, const room::State& shared) {
  if (now.boot < scan_at_) return false;
  scan_at_ = now.boot + 1_s;
  std::erase_if(retry_at_, [&](const auto& item) { return item.second <= now.boot; });
  std::size_t count = 0;
  for (const ExamId exam : room::exams_to_reopen(shared)) {
    if (!retry_at_.emplace(exam, now.boot + retry_after).second) continue;
    Reopen command;
    command.exam = exam;
    command.reason = "compte rendu reçu d'un centre qui était isolé";
    propose_(now, std::move(command), [this, exam](const Answer& answer) {
      if (answer.code == Errc::erased) retry_at_[exam] = {std::numeric_limits<std::int64_t>::max()};
    });
    if (++count == per_second_max) break;
  }
  return count > 0;
}

}  // namespace vigie::actors
