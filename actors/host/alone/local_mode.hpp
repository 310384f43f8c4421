// When a centre works alone. A pure state machine: facts and the time go in, a state comes out.
//
//   closed     -> awaiting   enter_after more time out of service than in it (open if automatic)
//   awaiting   -> closed     service is back
//   either     -> open       a person confirms, at any time out of service
//   open      <-> returning  at once, as service comes and goes
//   returning  -> closed     the room is empty, and service is steady or a person has asked
#pragma once

#include "messages/types/base/time.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::actors {

struct LocalTiming {
  Millis enter_after = 60_s;   ///< without service, before the centre may work alone
  Millis return_after = 60_s;  ///< of uninterrupted service, before the local room closes
};

class LocalMode {
 public:
  struct Facts {
    bool is_in_service = false;
    bool may_open = false;
    bool is_automatic = false;
    bool has_room = false;   ///< false in the state open while its journal cannot be created
    bool is_empty = false;   ///< nothing in the local room is left to hand over
    bool is_frozen = false;  ///< the room only hands over, and never opens again
  };

  /// Closed, and out of service since `now`.
  LocalMode(LocalTiming timing, BootTime now) : timing_(timing), updated_at_(now) {}

  /// An earlier process left a local room.
  void resume() { state_ = LocalState::open; }
  /// At most one transition.
  void update(BootTime now, const Facts& facts);

  bool may_confirm() const { return !has_opened() && !facts_.is_in_service && facts_.may_open; }
  /// Opens the room if may_confirm().
  void confirm();
  bool may_ask_return() const { return has_opened() && facts_.is_in_service; }
  /// The service counts as steady until it is next lost.
  void ask_return() { steady_at_ = {}; }

  LocalState state() const { return state_; }
  bool has_opened() const { return state_ == LocalState::open || state_ == LocalState::returning; }
  /// As of the last update().
  bool is_in_service() const { return facts_.is_in_service; }
  /// Since a confirmation was first awaited in this cut; brief service does not end a cut.
  Millis awaited_for(BootTime now) const { return awaited_at_ ? now - awaited_at_ : Millis{}; }
  /// How much more uninterrupted service the closing needs.
  Millis steady_in(BootTime now) const;

 private:
  LocalState next_state(BootTime now) const;

  LocalTiming timing_;
  LocalState state_ = LocalState::closed;
  Facts facts_;
  Millis downtime_;  ///< grows out of service and shrinks in service; from 0 to enter_after
  BootTime updated_at_, awaited_at_, steady_at_;
};

}  // namespace vigie::actors
