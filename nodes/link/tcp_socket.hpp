// The TCP socket under one connection of a ROUTER. ZeroMQ neither reports that such a connection
// has closed, nor has a call to close it. It does name the descriptor, but its own thread may close
// that at any time, and the number may then belong to any other file. So each use first checks the
// kernel's unique identifier of the socket. Internal to nodes/link.
#pragma once

#include <cstdint>

namespace vigie::link {

class TcpSocket {
 public:
  /// A closed one.
  TcpSocket() = default;
  /// Counts as closed unless `descriptor` is a connection to the listener at `port`.
  TcpSocket(int descriptor, std::uint16_t port);

  bool is_open() const;
  /// Both ends then see the connection close. Does nothing if it is closed already.
  void shut_down() const;
  bool operator==(const TcpSocket&) const = default;

 private:
  int descriptor_ = -1;
  std::uint64_t cookie_ = 0;  ///< 0: closed
};

}  // namespace vigie::link
