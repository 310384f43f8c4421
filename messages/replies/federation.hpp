// The reply to QueryKind::federation. A board serves it to a locked screen, so it must hold no
// patient, exam number or hospital.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/local.hpp"
#include "messages/replies/reply.hpp"
#include "messages/replies/status.hpp"
#include "messages/types/exam.hpp"

namespace vigie::replies {

/// @inline
struct CentreReaders {
  std::uint32_t busy = 0;  ///< An exam is offered to them or held by them.
  std::uint32_t free = 0;
  std::uint32_t paused = 0;  ///< Away, resting or not yet available.
  Extras extras = {};
};

struct FederationCentre {
  std::string site;   ///< Its name in the directory.
  std::string label;  ///< Its name for people.
  bool in_service = false;
  ServiceProblem service_problem = ServiceProblem::none;
  bool is_leader = false;
  bool degraded = false;  ///< Its site lead has declared reduced capacity.
  /// The round trip of the idle link from `served_by`, measured on the nodes' own frames. Null for
  /// `served_by` itself, and for a centre that does not answer.
  /// @schema {"type": "integer", "nullable": true}
  Nullable<Millis> round_trip_ms;
  /// The centre that relays the frames of `served_by`; empty if they go directly.
  std::string via;
  CentreReaders readers;  ///< The readers who are logged in at its posts.
  Extras extras = {};
};

struct FederationWaiting {
  Urgency urgency = Urgency::p2;
  std::uint32_t in_regulation = 0;
  std::uint32_t awaiting_images = 0;
  std::uint32_t awaiting_reader = 0;
  std::uint32_t being_read = 0;
  std::uint32_t on_hold = 0;
  /// The longest current wait for a reader; 0 if no exam waits. @schema {"type": "integer"}
  Millis oldest_wait_ms;
  /// The default target from first image to report. @schema {"type": "integer"}
  Millis target_ms;
  Extras extras = {};
};

struct FederationFlow {
  std::string origin;   ///< The centre that received the orders.
  std::string reading;  ///< The readers' centre.
  std::uint32_t being_read = 0;
  Nullable<Urgency> urgency;  ///< Of the most urgent exam that is being read. @values p0 p1 p2 p3
  std::uint32_t signed_ = 0;  ///< In the last `recent_minutes`.
  Extras extras = {};
};

enum class ReadingStep : std::uint8_t { unrecognised, started, signed_ };
std::string_view name_of(ReadingStep value);

struct FederationStep {
  /// @schema {"type": "string", "format": "date-time"}
  UtcTime at;
  ReadingStep step = ReadingStep::unrecognised;
  std::string origin;
  std::string reading;
  Urgency urgency = Urgency::p2;
  Extras extras = {};
};

struct FederationState {
  LogIndex as_of;
  /// The federation's time. @schema {"type": "string", "format": "date-time"}
  UtcTime at;
  std::string served_by;  ///< The centre whose node replied.
  /// False if `served_by` is cut off. Its counts, and what it says of other centres, are then
  /// outdated.
  bool in_service = false;
  LocalRoom local_room;    ///< Of `served_by`.
  int recent_minutes = 0;  ///< How far back `flows` and `latest` reach.
  std::vector<FederationCentre> centres;
  std::vector<FederationWaiting> waiting;  ///< One row for each urgency, P0 first.
  std::vector<FederationFlow> flows;
  /// Up to 12 readings that began or were signed, newest first.
  std::vector<FederationStep> latest;
  std::optional<std::string> home;  ///< The centre of this board. @board
  Extras extras;
};

}  // namespace vigie::replies
