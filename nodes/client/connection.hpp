// One encrypted connection to one centre at a time: a DEALER under CURVE and its monitor. Knows
// frames of bytes, not what they mean; which centre comes next is for the Client.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"
#include "nodes/link/curve.hpp"

namespace vigie::client {

/// A centre's door.
struct Endpoint {
  std::string site;
  std::string address;  ///< "tcp://127.0.0.1:7400"
  PublicKey key{};      ///< of its node: no other is talked to
  /// For a host name: use its IPv6 address, if it has one. A Client tries both families.
  bool prefers_ipv6 = false;
};

/// What became of the connection.
enum class Wire {
  up,       ///< or still being made
  refused,  ///< nobody listens, or the handshake failed
  revoked,  ///< the node knows this key and turns it away
  lost,     ///< it was up
};

/// The threads that carry bytes: two for each Connection, or for all that are given the same one.
class Carrier {
 public:
  Carrier();
  ~Carrier();
  Carrier(const Carrier&) = delete;
  Carrier& operator=(const Carrier&) = delete;

 private:
  friend class Connection;
  struct Context;
  std::unique_ptr<Context> context_;
};

/// For event loops of others: descriptors that become readable when wait() has something to do.
/// They signal an edge: whoever waits for them calls wait() until has_more() is false, after each
/// send() too.
struct Wires {
  int frames = -1, news = -1;  ///< -1: not open
  std::uint64_t number = 0;    ///< of the connection: another number, other descriptors
  /// The same for a Client's second connection, while a centre is cut off. A program that does not
  /// wait for these hears the local room a little later: pause() is short meanwhile.
  int local_frames = -1, local_news = -1;
};

class Connection {
 public:
  /// @param carrier Null: threads of its own.
  explicit Connection(const link::KeyPair& keys, std::shared_ptr<Carrier> carrier = {});
  ~Connection();
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  /// Begins to connect, dropping the connection before and all that was not sent.
  /// @errors Errc::bad_configuration: an address that ZeroMQ does not understand.
  Result<void> connect(const Endpoint& endpoint);
  void close();
  bool is_open() const { return sockets_ != nullptr; }

  /// Queues one frame. @return false when the queue is full: try again after wait().
  bool send(std::string_view frame);

  /// Waits until something arrives or happens, at most `timeout`; hands over what came, at most
  /// 1000 frames, good until the callback returns.
  Wire wait(Millis timeout, const std::function<void(std::string_view)>& on_frame);
  /// Waits at most `timeout` until wait() has something to do here or for `other`.
  void wait_with(Connection& other, Millis timeout);
  /// wait() would hand over something at once.
  bool has_more() const;
  Wires wires() const;

 private:
  struct Sockets;
  Wire look();

  link::KeyPair keys_;
  std::shared_ptr<Carrier> carrier_;
  std::unique_ptr<Sockets> sockets_;
  std::uint64_t made_ = 0;
};

}  // namespace vigie::client
