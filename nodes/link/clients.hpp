// The connections of clients, between the socket and the Handler. The link thread reads every frame
// at once, because ZeroMQ's receive queue has no limit (sockets.cpp). Frames wait here instead, and
// are served by key in turn, within each key's budget. A connection that would make the node hold
// too much is closed. Internal to nodes/link, owned by the link thread.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "actors/core/budget/fair_queue.hpp"
#include "nodes/link/link.hpp"
#include "nodes/link/tcp_socket.hpp"

namespace vigie::link {

class Clients {
 public:
  Clients(const LinkSettings& settings, Handler& handler);

  /// Of the listener; call it before the first frame.
  void set_port(std::uint16_t port) { port_ = port; }
  /// A new TCP connection, whose key is not known yet.
  void on_accepted(int descriptor);
  /// @param descriptor Of the TCP connection that carried the frame.
  void on_frame(BootTime now, ConnectionId connection, const PublicKey& key, int descriptor,
                std::string bytes);
  /// A frame could not be sent, because the connection has closed.
  void on_unreachable(ConnectionId connection) { forget(connection); }
  void on_sent(ConnectionId connection);
  /// A frame was dropped, because the send queue is full.
  void on_dropped(ConnectionId connection);
  /// See Link::grant_frames().
  void grant_frames(ConnectionId connection, std::int64_t frames);

  /// The next frame whose turn it is. It is valid until the next call. Then call charge().
  std::optional<ClientFrame> take(BootTime now);
  void charge(BootTime now, const PublicKey& key, std::int64_t cost_us);
  std::optional<BootTime> next_due() const { return queue_.next_due(); }
  /// Notifies the handler of closed connections and slowed keys. @return false: there were none.
  bool report(BootTime now);

 private:
  struct Client {
    PublicKey key{};
    TcpSocket socket;
    std::uint64_t last_frame = 0;  ///< its position among all frames received
    std::optional<std::int64_t> frames_granted = {};
  };

  TcpSocket claim_socket(ConnectionId connection, int descriptor);
  void make_room(BootTime now, const PublicKey& key);
  void close(ConnectionId connection);
  void forget_closed(BootTime now);
  void forget(ConnectionId connection);

  const LinkSettings& settings_;
  Handler& handler_;
  budget::FairQueue<std::string> queue_;
  std::string taken_;
  std::uint64_t frame_count_ = 0;
  std::uint16_t port_ = 0;
  BootTime check_at_;                       ///< the next forget_closed()
  std::map<ConnectionId, Client> clients_;  ///< those that have sent a frame
  std::deque<TcpSocket> silent_;            ///< those that have not, oldest first
  std::set<ConnectionId> gone_;             ///< for report()
  std::set<PublicKey> slowed_;              ///< for report()
};

}  // namespace vigie::link
