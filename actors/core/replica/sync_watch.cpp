#include "actors/core/replica/sync_watch.hpp"

namespace vigie::replica {

void SyncWatch::posted(BootTime now, std::uint64_t write_no) {
  waiting_.push_back({write_no, now});
}

void SyncWatch::done(BootTime now, std::uint64_t write_no) {
  while (!waiting_.empty() && waiting_.front().write_no <= write_no) {
    ++ended_;
    latest_ = now - waiting_.front().since;
    if (latest_ > sync_max) ++late_;
    waiting_.pop_front();
  }
}

bool SyncWatch::is_slow(BootTime now) {
  if (now - judged_at_ >= 1_s) judge(now);
  return static_cast<bool>(declared_at_);
}

bool SyncWatch::is_stalled() const { return stalled_at_ && judged_at_ - stalled_at_ < stall_shown; }

bool SyncWatch::is_hung() const {
  return !waiting_.empty() && judged_at_ - waiting_.front().since > hung_after;
}

void SyncWatch::judge(BootTime now) {
  const bool waits = !waiting_.empty() && now - waiting_.front().since > sync_max;
  if (waits || late_ * 100 > ended_) {
    if (!slow_since_) slow_since_ = judged_at_ ? judged_at_ : now;
    slow_at_ = now;
    const bool has_lasted = now - slow_since_ >= slow_span;
    if (has_lasted && !declared_at_) declared_at_ = now;
    if (has_lasted && now - declared_at_ >= stall_after) stalled_at_ = now;
  } else if (ended_ > 0) {
    slow_since_ = {};
  }
  if (now - slow_at_ >= slow_shown) {
    declared_at_ = {};
    slow_since_ = {};
  }
  ended_ = late_ = 0;
  judged_at_ = now;
}

}  // namespace vigie::replica
