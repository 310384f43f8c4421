// How long the door waits, and how many it lets in.
#pragma once

#include <cstddef>

#include "messages/types/base/limits.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::door {

/// Bounds in time and number. The defaults are the interface's; tests take shorter ones.
struct DoorTimes {
  Millis frame_max = 30_s;          ///< from a frame's first byte to its last
  Millis answer_max = 5_s;          ///< then the connection is reset without an answer
  Millis ack_max = 30_s;            ///< for a hospital's answer to a report
  Millis address_max = 5_s;         ///< to connect, before a host's next address is tried
  Millis application_max = 5_s;     ///< for its application's, once it has committed
  Millis slow_after = 2_s;          ///< without an answer; then the next report follows
  Millis idle_max = 5_s;            ///< then the node hangs up on a hospital's listener
  Millis backoff_min = 1_s;         ///< between two tries to send
  Millis backoff_first_max = 10_s;  ///< in the first minute of trouble; to connect, always
  Millis backoff_max = 5_min;       ///< of a report that is not taken
  Millis trouble_first = 1_min;
  bool reports_first_refusal = false;  ///< for a test message, which is not retried
  std::size_t connections_per_feed = 8;
  std::size_t connections_reserve = 256;  ///< beyond those, for all feeds together
  std::size_t running_per_feed = 8;       ///< messages under way; the next ones wait
  Millis yield_for = 1_s;                 ///< a slowed feed has one place after another's message
  Millis backlog_after = 5_s;             ///< a feed that is slowed for longer is an incident
  /// Of messages that are not finished or not begun, over all connections: one of the largest and
  /// many usual ones. Beyond it, the sender that holds most loses its fullest connection.
  std::size_t held_bytes_max = limits::mllp_frame_bytes + limits::mllp_frame_bytes / 2;
};

}  // namespace vigie::door
