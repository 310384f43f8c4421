// Decides which waiting room a client uses while a centre works alone: which room takes new work,
// and where each command and query goes. Pure; LocalLink feeds it and acts on it.
#pragma once

#include "nodes/client/session.hpp"

namespace vigie::client {

enum class Route : std::uint8_t {
  shared,
  local,
  local_first,  ///< the local room, then the shared room if the exam is not there
  both,         ///< a list of exams, merged
};

struct RoomChoice {
  LocalStatus status;        ///< of the centre that is cut off
  bool is_home = false;      ///< that centre is the client's own
  bool is_reachable = true;  ///< false from a failed connection to it until the next one
  bool has_service = true;   ///< the shared room is in service where the client last reached it

  bool has_room() const {
    return status.state == LocalState::open || status.state == LocalState::returning;
  }
  /// The room that takes new work. A client prefers its own centre's local room even if it reaches
  /// the quorum elsewhere, because that centre's hospitals have no other readers.
  RoomKind active() const;
  /// @param role Of the session that sends it.
  Route route(const Command& command, Role role) const;
  Route route(const Query& query) const;
};

/// False for the roles that administer the federation: a local room would refuse their commands.
bool works_locally(Role role);

/// Whether a local room's reply means that the exam is not there.
constexpr bool is_elsewhere(Errc code) {
  return code == Errc::unknown_exam || code == Errc::unknown_key_order;
}

/// Whether a command that a closed local room left unanswered makes sense in the shared room.
bool follows_its_exam(const Command& command);

}  // namespace vigie::client
