// Only the archive knows who read a closed exam. When a cut has brought it a second report, the
// leader reopens it, and the room then notifies both readers as for any late report.
#pragma once

#include <map>
#include <utility>

#include "actors/host/base/shell.hpp"

namespace vigie::actors {

class LateReopenings {
 public:
  /// After a failure, as when this node's archive lacks the exam.
  static constexpr Millis retry_after = 15_s;
  static constexpr std::size_t per_second_max = 16;

  explicit LateReopenings(Local propose) : propose_(std::move(propose)) {}
  LateReopenings(const LateReopenings&) = delete;
  LateReopenings& operator=(const LateReopenings&) = delete;

  /// At the leader only. @return true if it has proposed something.
  bool work(Now now, const room::State& shared);

 private:
  Local propose_;
  BootTime scan_at_;
  std::map<ExamId, BootTime> retry_at_;
};

}  // namespace vigie::actors
