#include "actors/host/alone/local_mode.hpp"

#include <algorithm>
#include <utility>

namespace vigie::actors {

void LocalMode::update(BootTime now, const Facts& facts) {
  const Millis elapsed = now - std::exchange(updated_at_, now);
  if (std::exchange(facts_, facts).is_in_service) {
    downtime_ = std::max(downtime_ - elapsed, Millis{});
  } else {
    downtime_ = std::min(downtime_ + elapsed, timing_.enter_after);
    steady_at_ = now + timing_.return_after;
  }
  state_ = next_state(now);
  if (downtime_ == Millis{} || has_opened()) awaited_at_ = {};
  if (state_ == LocalState::awaiting && !awaited_at_) awaited_at_ = now;
}

void LocalMode::confirm() {
  if (may_confirm()) state_ = LocalState::open;
}

Millis LocalMode::steady_in(BootTime now) const {
  return facts_.is_in_service ? std::max(steady_at_, now) - now : timing_.return_after;
}

LocalState LocalMode::next_state(BootTime now) const {
  using enum LocalState;
  if (!has_opened()) {
    if (!may_confirm() || downtime_ < timing_.enter_after) return closed;
    return facts_.is_automatic ? open : awaiting;
  }
  if (!facts_.is_in_service) return facts_.is_frozen ? returning : open;
  if (!facts_.has_room) return closed;
  const bool may_close = now >= steady_at_ || facts_.is_frozen;
  return may_close && facts_.is_empty ? closed : returning;
}

}  // namespace vigie::actors
