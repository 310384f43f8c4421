// Hospitals' connections: who may connect, frames in, answers out in the order of the messages.
//
// Messages that only submit run side by side; any other runs alone, as it reads what those before
// it change. It knows sockets and turns; what a message means is FeedIntake's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/hl7/syntax/batch.hpp"
#include "messages/hl7/syntax/mllp.hpp"
#include "nodes/hospital/intake/feed_intake.hpp"
#include "nodes/hospital/link_monitor.hpp"
#include "nodes/mllp/connection_shares.hpp"
#include "nodes/mllp/door_times.hpp"
#include "nodes/mllp/feed_budgets.hpp"
#include "nodes/mllp/frame_reader.hpp"
#include "nodes/mllp/loop.hpp"
#include "nodes/mllp/socket_address.hpp"
#include "nodes/mllp/stream.hpp"

namespace vigie::door {

class MllpServer {
 public:
  /// All outlive the server.
  MllpServer(Loop& loop, const DoorTimes& times, hospital::FeedIntake& intake,
             hospital::LinkMonitor& links, telemetry::DoorMetrics& metrics);
  ~MllpServer();
  MllpServer(const MllpServer&) = delete;
  MllpServer& operator=(const MllpServer&) = delete;

  /// Takes ownership of a new connection. @param feeds Those of its listener.
  void admit(const std::vector<hospital::LiveFeed*>& feeds, int fd, const SocketAddress& source);
  /// Who connects to `feed` from now on is shown another certificate.
  void renew(const hospital::LiveFeed& feed, std::shared_ptr<TlsContext> certificate) {
    certificates_[&feed] = std::move(certificate);
  }
  /// The senders of the messages that are next in a feed's backlog.
  std::vector<EstablishmentId> backlogged_hospitals();

 private:
  /// Where a message stands in its frame. The answers to a batch go back in one frame.
  struct Framing {
    std::shared_ptr<const hl7::Batch> batch;  ///< its headers; null: the message came alone
    bool is_last = true;
  };
  struct Waiting {
    hospital::Frame frame;
    Framing framing;
  };
  /// A message whose answer is owed.
  struct Turn {
    Framing framing;
    std::uint64_t number = 0;
    bool alone = false;
    std::optional<hospital::Reply> reply;
  };
  struct Connection {
    std::vector<hospital::LiveFeed*> candidates;
    Sender sender;
    std::string address;
    std::string first_bytes;  ///< on a TLS listener, as they arrived
    std::unique_ptr<Stream> stream;
    FrameReader reader;
    WatchId watch = 0;
    TimerId frame_deadline = 0;
    std::deque<Waiting> frames;  ///< complete, not begun
    Framing next_framing;
    std::vector<std::string> batch_answers;  ///< so far, to the batch that is being answered
    /// The first of them, understood. It waits to run alone, or for its feed's budget.
    std::optional<hospital::Prepared> next;
    std::deque<Turn> turns;         ///< begun, not answered
    bool ended = false;             ///< the sender has finished; answers may still go
    bool is_broken = false;         ///< no answer can go, but its last orders are still started
    std::size_t counted_bytes = 0;  ///< its share of held_bytes_
    std::uint64_t last_active = 0;  ///< orders the connections by their last event
    hospital::LinkPeer peer(EstablishmentId named) const {
      return {named, address, stream->certificate_names()};
    }
    bool is_idle() const { return turns.empty() && frames.empty() && !next; }
    std::size_t held_bytes() const;
    void add(hospital::Frame frame);
    /// What can be written now that `turn` has its reply.
    std::string answer(const Turn& turn);
  };

  void turn_away(const std::vector<hospital::LiveFeed*>& feeds, int fd,
                 const SocketAddress& source);
  void note_fault(const Connection& connection, LinkFault fault, std::string_view bytes);
  void end_handshake(ConnectionId id);
  void close_one_of(const Sender& sender);
  void ready(ConnectionId id, std::uint32_t events);
  bool take_bytes(Connection& connection, std::size_t bytes_max);
  void break_off(ConnectionId id);
  void relieve();
  void guard_frame(ConnectionId id, Connection& connection, bool finished_some);
  void begin_turns(ConnectionId id);
  void prepare_next(Connection& connection);
  void begin(ConnectionId id, Connection& connection, hospital::Prepared prepared);
  void replied(ConnectionId id, std::uint64_t turn, hospital::Reply reply);
  void answer_in_order(ConnectionId id);
  void settle(ConnectionId id);
  void close(ConnectionId id);
  void close(ConnectionId id, Errc reason);
  bool may_tell();
  Connection* find(ConnectionId id);

  Loop& loop_;
  const DoorTimes& times_;
  hospital::FeedIntake& intake_;
  telemetry::DoorMetrics& metrics_;
  hospital::LinkMonitor& links_;
  std::map<const hospital::LiveFeed*, std::shared_ptr<TlsContext>> certificates_;
  std::map<ConnectionId, std::unique_ptr<Connection>> connections_;
  ConnectionShares shares_;
  FeedBudgets budgets_;
  std::size_t held_bytes_ = 0;  ///< of all connections, as of their last settle()
  std::uint64_t next_id_ = 1;
  std::uint64_t told_ = 0;  ///< in this second
};

}  // namespace vigie::door
