#include "actors/host/alone/local_mode.hpp"

#include <algorithm>
#include <utility>

namespace vigie::actors {

void LocalMode::update(BootTime now, const Facts& facts) {
  if (std::exchange(is_in_service_, facts.is_in_service) != facts.is_in_service) {
    service_changed_at_ = now;
  }
  enter(now, next_state(now - service_changed_at_, facts));
}

void LocalMode::confirm(BootTime now) {
  if (state_ == LocalState::awaiting) enter(now, LocalState::open);
}

LocalState LocalMode::next_state(Millis unchanged_for, const Facts& facts) const {
  using enum LocalState;
  switch (state_) {
    case closed:
    case awaiting:
      if (is_in_service_ || !facts.may_open || unchanged_for < timing_.enter_after) return closed;
      return facts.is_automatic ? open : awaiting;
    case open:
      if (is_in_service_ && !facts.has_room) return closed;
      return is_in_service_ && unchanged_for >= timing_.return_after ? returning : open;
    case returning:
      break;
  }
  if (is_in_service_) return facts.is_empty ? closed : returning;
  return unchanged_for >= std::min(second_cut_after, timing_.enter_after) ? open : returning;
}

void LocalMode::enter(BootTime now, LocalState state) {
  if (std::exchange(state_, state) != state) entered_at_ = now;
}

}  // namespace vigie::actors
