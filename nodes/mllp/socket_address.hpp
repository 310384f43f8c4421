// IPv4 and IPv6 socket addresses for the MLLP listener and client.
#pragma once

#include <sys/socket.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "config/settings/values.hpp"

namespace vigie::door {

struct SocketAddress {
  sockaddr_storage storage{};
  socklen_t size = sizeof(sockaddr_storage);

  /// Nothing if `host` is not a numeric address.
  static std::optional<SocketAddress> of(const std::string& host, std::uint16_t port);

  sockaddr* get() { return reinterpret_cast<sockaddr*>(&storage); }
  const sockaddr* get() const { return reinterpret_cast<const sockaddr*>(&storage); }
  int family() const { return storage.ss_family; }
  std::uint16_t port() const;
  /// Numeric, without brackets.
  std::string host() const;
};

/// Whether a feed's `allow_from` admits `source`. An empty list admits loopback only. An IPv4
/// sender that reaches a listener on [::] is judged by its IPv4 address.
bool is_allowed(const std::vector<settings::Network>& allow_from, const SocketAddress& source);

}  // namespace vigie::door
