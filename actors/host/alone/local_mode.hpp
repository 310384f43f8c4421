// When a centre works alone. A pure state machine: facts and the time go in, a state comes out.
//
//   closed     -> awaiting   no service for enter_after (straight to open if automatic)
//   awaiting   -> open       a person confirms
//   awaiting   -> closed     service is back
//   open       -> returning  uninterrupted service for return_after
//   returning  -> open       a second cut; it needs no confirmation
//   returning  -> closed     the local room is empty
#pragma once

#include "messages/types/time.hpp"
#include "messages/types/wire.hpp"

namespace vigie::actors {

struct LocalTiming {
  Millis enter_after = 60_s;   ///< without service, before the centre may work alone
  Millis return_after = 60_s;  ///< of uninterrupted service, before the return begins
};

class LocalMode {
 public:
  struct Facts {
    bool is_in_service = false;
    bool may_open = false;
    bool is_automatic = false;
    bool has_room = false;  ///< false in the state open while its journal cannot be created
    bool is_empty = false;  ///< nothing in the local room is left to hand over
  };
  /// The hospitals are unanswered meanwhile, so it is short; but an election should not count.
  static constexpr Millis second_cut_after = 5_s;

  /// Closed, and out of service since `now`.
  LocalMode(LocalTiming timing, BootTime now) : timing_(timing), service_changed_at_(now) {}

  /// Continues in the state that an earlier process stored.
  void resume(BootTime now, LocalState state) { enter(now, state); }
  /// At most one transition.
  void update(BootTime now, const Facts& facts);
  /// Only the state awaiting is changed by it.
  void confirm(BootTime now);

  LocalState state() const { return state_; }
  BootTime entered_at() const { return entered_at_; }
  /// As of the last update().
  bool is_in_service() const { return is_in_service_; }

 private:
  LocalState next_state(Millis unchanged_for, const Facts& facts) const;
  void enter(BootTime now, LocalState state);

  LocalTiming timing_;
  LocalState state_ = LocalState::closed;
  BootTime entered_at_;
  bool is_in_service_ = false;
  BootTime service_changed_at_;
};

}  // namespace vigie::actors
