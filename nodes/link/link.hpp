// The ZeroMQ side of a node. One thread, the link thread, owns every socket: a ROUTER where peers
// connect, one DEALER to each peer, a ROUTER where clients connect (the door). What it carries are
// opaque frames of bytes; what they mean is for the Handler.
//
//   client --CURVE--> ROUTER --on_client---> Handler ...(other threads)... send_clients --> client
//   peer   --CURVE--> ROUTER --on_peers----> Handler ...                   send_peers  --> DEALER
//
// Peers and clients have a ZeroMQ context and an I/O thread each, so that a flood of clients cannot
// starve the heartbeats of peers (design, section 5). A message is one frame.
//
// Security (design D10): CURVE only, keys checked at the handshake and again on every message
// against the current AllowList. There is no plain mode; a node that cannot refuse does not start.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"
#include "nodes/link/allow_list.hpp"
#include "nodes/link/curve.hpp"
#include "nodes/link/stats.hpp"

namespace vigie::link {

class LinkThread;

/// One TCP connection of one client, over the life of this process. Never given by the client.
using ConnectionId = Strong<struct ConnectionTag, std::uint64_t>;

/// A frame from an allowed client. `bytes` is good until the callback returns; 1 byte or more.
struct ClientFrame {
  ConnectionId connection;
  PublicKey key{};
  std::string_view bytes;
  bool is_concentrator = false;  ///< as the AllowList says
};

/// A frame from the node of site `from`. `bytes` is good until the callback returns.
struct PeerFrame {
  SiteId from;
  std::string_view bytes;
};

/// A frame for a client.
struct ToClient {
  ConnectionId connection;
  std::string bytes;
};

/// A frame for a peer.
struct ToPeer {
  SiteId site;
  std::string bytes;
};

/// A connection that was turned away at the handshake, because of its key.
struct Refusal {
  bool is_peer = false;  ///< at the door of the nodes
  PublicKey key{};
  std::string from;  ///< address, as ZeroMQ says it
};

class Link;

/// What the link tells. Every call comes from the link thread, one at a time, must not block, and
/// may call any method of Link but stop(). Frames of one connection come in order.
class Handler {
 public:
  virtual ~Handler() = default;
  /// First call, before Link::start() returns: sockets are bound, `link` may be used.
  virtual void on_started(Link& link) = 0;
  /// The frame is to be paid back with Link::consumed() once dealt with.
  /// @return What it costs its key, in microseconds. A key may spend one second per second, and
  /// LinkSettings::budget_burst at once; its further frames wait.
  virtual std::int64_t on_client(const ClientFrame& frame) = 0;
  /// 1 to 1024 frames.
  virtual void on_peers(const std::vector<PeerFrame>& frames) = 0;
  /// Our connection to `site` is made: what is sent now goes out.
  virtual void on_peer_up(SiteId site) = 0;
  /// It is lost: at once when its process died, after heartbeat interval + timeout when it is
  /// silent.
  virtual void on_peer_lost(SiteId site) = 0;
  /// The connection is closed: found by sending to it, or by a check in one round of each second.
  /// Called again if more is sent to it.
  virtual void on_client_gone(ConnectionId connection) = 0;
  /// Frames of this key wait for its budget, or the link has closed one of its connections.
  virtual void on_key_slowed(const PublicKey&) {}
  /// As often as somebody comes.
  virtual void on_refused(const Refusal&) {}
  /// The node of `site` is there, and its handshake has failed time and again: it does not take
  /// this node's key, or has none of those that it is known by. Told once, until it is up.
  virtual void on_peer_refuses(SiteId) {}
  /// The time of Link::wake_at() has come. Last call of its round before after_batch().
  virtual void on_wake() {}
  /// Last call, on the link thread: `link` must not be used any more.
  virtual void on_stopping() {}
  /// End of a round in which any of the calls above was made: the place to pass a batch on.
  virtual void after_batch() {}
};

/// ZMTP heartbeats: a ping each `interval`; a partner is lost when nothing came for `timeout` after
/// one. 0 = none.
struct Heartbeat {
  Millis interval;
  Millis timeout;
};

/// Finds the address of a host, "10.0.0.2" or "[fd00::2]"; empty: it has none, or DNS is silent.
/// May take as long as it likes, on a thread of its own, and is called for several hosts at once.
using Resolve = std::function<std::string(const std::string& host)>;
/// By the system's resolver. A name with both kinds of address gives its IPv4 address.
std::string resolve_host(const std::string& host);

/// Where and as whom another node is reached; once for each key that it may have by now. A name is
/// looked up again and again, beside all other work: while its peer is away, a new address is
/// followed, and silence changes nothing.
struct PeerAddress {
  SiteId site;
  std::string endpoint;  ///< "tcp://10.0.0.2:7100", "tcp://[fd00::2]:7100", "tcp://lyon:7100"
  PublicKey key{};
  bool operator==(const PeerAddress&) const = default;
};

struct LinkSettings {
  KeyPair keys;                 ///< this node's identity, towards clients and peers
  std::string client_endpoint;  ///< "tcp://0.0.0.0:7000"; port 0 or * lets the system choose
  std::string peer_endpoint;    ///< as above
  std::vector<PeerAddress> peers;
  std::shared_ptr<const AllowList> allow = std::make_shared<const AllowList>();

  std::size_t client_frame_bytes = limits::client_frame_bytes;
  /// For keys that the AllowList calls administrators; 0: as for all clients.
  std::size_t administrator_frame_bytes = 0;
  std::size_t peer_frame_bytes = limits::peer_frame_bytes;
  int client_queue_frames = 1000;  ///< to be sent, per connection
  int peer_queue_frames = 1000;    ///< to be sent, per peer
  Millis budget_burst = 2000_ms;   ///< see Handler::on_client()
  /// Of frames that wait for their turn: as budget::Limits. Beyond them a connection is closed.
  std::size_t waiting_bytes_per_key = 1024 * 1024;
  std::size_t waiting_bytes = 8 * 1024 * 1024;
  std::size_t connections_per_key = 128;  ///< a further one closes the one that is idle longest
  std::size_t silent_connections = 4096;  ///< without a frame so far; then the oldest is closed
  std::int64_t unread_frames = 10'000;    ///< see Link::grant_frames()
  Heartbeat client_heartbeat{1000_ms, 3000_ms};
  Heartbeat peer_heartbeat{200_ms, 600_ms};
  Millis handshake = 2000_ms;  ///< a connection not authenticated by then is closed
  Millis reconnect_min = 20_ms;
  Millis reconnect_max = 1000_ms;
  Resolve resolve = resolve_host;
  Millis resolve_every = 10'000_ms;
  /// Clients' frames wait while more than this was handed over and not consumed().
  std::size_t credit_frames = 20'000;
  std::size_t credit_bytes = 4 * 1024 * 1024;
  bool self_test = true;            ///< see Link::start(); only tests may want to skip it
  Millis self_test_bound = 300_ms;  ///< a stranger that got no answer by then was not let in
};

class Link {
 public:
  /// Binds, starts the link thread, then knocks at both doors with an unknown key and without
  /// encryption, and returns once both were turned away (a few ms, 300 ms at most; serving
  /// meanwhile).
  /// @param handler Must outlive the Link.
  /// @errors Errc::port_in_use: names the address. Errc::unreachable: this machine does not have
  /// the address yet, or its name does not resolve; try again. Errc::bad_configuration: an endpoint
  /// that cannot be bound or connected, or keys that are no pair. Errc::unauthorised: the self-test
  /// got in; do not serve. Errc::io_error: the system refuses a socket, thread or descriptor.
  static Result<std::unique_ptr<Link>> start(LinkSettings settings, Handler& handler);

  Link(const Link&) = delete;
  Link& operator=(const Link&) = delete;
  /// stop().
  ~Link();

  /// Hands frames to the link thread; wakes it only if it sleeps. Never blocks, any thread. Order
  /// is kept per thread and partner. Frames that cannot go out are dropped and counted (Stats).
  void send_clients(std::vector<ToClient>&& frames);
  void send_peers(std::vector<ToPeer>&& frames);
  void send_peer(SiteId site, std::string bytes);

  /// From the return on, no message that arrives is judged by an older list. Connections of keys no
  /// longer allowed stay open but deliver nothing; who sends to them must stop. Any thread.
  void allow(std::shared_ptr<const AllowList> list);

  /// Replaces the peers to connect to. Those left unchanged keep their connection; one whose
  /// endpoint ZeroMQ does not understand stays down (check addresses where they are configured).
  /// Any thread.
  void set_peers(std::vector<PeerAddress> peers);

  /// Has `what` called on the link thread, at the start of a round that ends with
  /// Handler::after_batch(). Any thread.
  void call(std::function<void()> what);
  /// The same, but a link thread that sleeps is not woken for it: the next round will do.
  void call_later(std::function<void()> what);
  /// What call_later() was given so far waits no longer. Any thread.
  void hurry();

  /// Has Handler::on_wake() called once, when CLOCK_BOOTTIME reaches `due`; replaces what was asked
  /// before. Any thread.
  void wake_at(BootTime due);

  /// Pays back credit for frames got by Handler::on_client, each once, with the size of its bytes.
  /// Any thread.
  void consumed(std::size_t frames, std::size_t bytes);

  /// For a client that reports what it has read. The first call allows LinkSettings::unread_frames
  /// frames to be sent to it, and each later call `frames` more. Beyond them its connection is
  /// closed, so that its own memory stays bounded. Link thread only.
  void grant_frames(ConnectionId connection, std::int64_t frames);

  /// Ends the link thread and closes every socket; what is not sent is dropped. Idempotent. Not
  /// from the link thread.
  void stop();

  Stats stats() const;
  /// As bound, with the real port.
  std::string client_endpoint() const;
  std::string peer_endpoint() const;

 private:
  explicit Link(std::unique_ptr<LinkThread> thread);
  std::unique_ptr<LinkThread> thread_;
};

}  // namespace vigie::link
