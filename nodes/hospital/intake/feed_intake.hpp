// Processes one received frame: selects its feed, parses and maps the message, runs its orders or
// AI results against the waiting room, and builds the acknowledgement. Runs on the listener's
// thread.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "messages/hl7/syntax/message.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/node/local_room_port.hpp"
#include "nodes/hospital/intake/late_rejections.hpp"
#include "nodes/hospital/intake/received.hpp"
#include "nodes/hospital/intake/refused_orders.hpp"
#include "nodes/hospital/live_feed.hpp"
#include "nodes/hospital/plan/patient_match.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::hospital {

/// The content of one received MLLP frame.
struct Frame {
  std::string content;
  bool too_long = false;  ///< `content` is only its beginning
};

class TrialRoom;

/// A frame, understood as far as it can be without the room.
struct Prepared {
  hl7::Header header;
  LiveFeed* feed = nullptr;
  std::optional<std::string> sender;  ///< its hospital; none: unknown, a trial, or an engine
  /// Errc: no feed can take it now.
  std::variant<std::vector<hl7::Order>, hl7::Refusal, Errc, std::vector<NoteFinding>,
               hl7::AckReading>
      content;
  MessageFacts facts;
  /// It must run alone, after what came before it: it reads what that changes.
  bool alone = false;
  bool too_long = false;
  std::string bytes;                    ///< the message as received, if the node can work alone
  std::optional<hl7::Charset> written;  ///< of a message beyond ASCII
  std::chrono::steady_clock::time_point arrived;
};

/// What goes back over the connection. reset: it cannot be taken now, so nothing, and a reset.
struct Reply {
  std::vector<std::string> messages;
  bool reset = false;
  bool is_stored = false;
};

class FeedIntake {
 public:
  /// @param trial Takes the orders of feeds in trial; outlives it.
  FeedIntake(OrderRun::Ports ports, TrialRoom& trial, std::string federation,
             telemetry::DoorMetrics& metrics);

  void set_directory(std::shared_ptr<const Directory> directory) {
    directory_ = std::move(directory);
  }

  /// Lets the centre work alone. Both arguments outlive it.
  void set_router(Router& router, LocalRoomPort& local_room);
  /// Parses a stored message of `feed` again. @param positions Of the orders that are wanted.
  /// @errors Errc::busy: there is no directory yet; any other: the feed no longer accepts it.
  /// The caller provides the exception boundary.
  Result<Received> parse(LiveFeed& feed, const std::string& content,
                         const std::vector<std::size_t>& positions);

  /// Among feeds that share a listener and a source, the one whose identifiers the message fits.
  /// @param candidates Not empty.
  Prepared prepare(const std::vector<LiveFeed*>& candidates, const Frame& frame);
  /// @param done Called once, at once or later, unless the loop ends before.
  void run(Prepared prepared, std::function<void(Reply)> done);
  /// For the results connection: the hospital rejects a message that it had acknowledged.
  void take_rejection(LiveFeed& feed, const hl7::AckReading& ack);
  /// Shows the regulators a stored message that was acknowledged, and that cannot be replayed.
  void list_lost(LiveFeed& feed, const std::string& content);
  void second_passed();

 private:
  void take_acknowledgement(const Prepared& prepared, const std::function<void(Reply)>& done);
  void list_refusal(const Prepared& prepared, const Verdict& verdict);
  Prepared read(const std::vector<LiveFeed*>& candidates, const Frame& frame) const;
  Prepared understand(LiveFeed& feed, const Frame& frame) const;
  Prepared choose_feed(const std::vector<LiveFeed*>& candidates, const Frame& frame) const;
  std::optional<std::string> sender_of(const Prepared& prepared, bool is_only_feed) const;
  void decide(const std::shared_ptr<Prepared>& prepared, std::function<void(Verdict)> done);
  Received received_in(Prepared& prepared);
  OrderRun::Ports ports_of(const LiveFeed& feed) const;
  Reply reply_to(const Prepared& prepared, const Verdict& verdict);
  Reply acknowledge(const hl7::Header& header, const LiveFeed& feed, const hl7::Answer& answer);
  std::string next_id();

  OrderRun::Ports ports_;
  TrialRoom& trial_;
  std::string federation_;
  telemetry::DoorMetrics& metrics_;
  std::shared_ptr<const Directory> directory_;
  Router* router_ = nullptr;
  LocalRoomPort* local_room_ = nullptr;
  LateRejections rejections_{ports_};
  RefusedOrders refused_{ports_};
  std::optional<RefusedOrders> refused_locally_;
  std::uint64_t answers_ = 0;
};

}  // namespace vigie::hospital
