#include "nodes/mllp/socket_address.hpp"

#include <arpa/inet.h>
#include <netinet/in.h>

#include <algorithm>
#include <array>
#include <cstring>

namespace vigie::door {
namespace {

template <class Family>
Family address_as(const SocketAddress& address) {
  Family typed{};
  std::memcpy(&typed, &address.storage, sizeof typed);
  return typed;
}

template <class Family>
SocketAddress address_from(const Family& typed) {
  SocketAddress address;
  std::memcpy(&address.storage, &typed, sizeof typed);
  address.size = sizeof typed;
  return address;
}

/// An IPv4 address becomes ::ffff:a.b.c.d.
settings::Ipv6Address as_ipv6(const SocketAddress& address) {
  settings::Ipv6Address bytes{};
  if (address.family() == AF_INET6) {
    const in6_addr ipv6 = address_as<sockaddr_in6>(address).sin6_addr;
    std::memcpy(bytes.data(), &ipv6, sizeof ipv6);
  } else {
    const in_addr ipv4 = address_as<sockaddr_in>(address).sin_addr;
    bytes[10] = bytes[11] = 0xff;
    std::memcpy(&bytes[12], &ipv4, sizeof ipv4);
  }
  return bytes;
}

}  // namespace

std::optional<SocketAddress> SocketAddress::of(const std::string& host, std::uint16_t port) {
  sockaddr_in ipv4{};
  ipv4.sin_family = AF_INET;
  ipv4.sin_port = htons(port);
  if (::inet_pton(AF_INET, host.c_str(), &ipv4.sin_addr) == 1) return address_from(ipv4);
  sockaddr_in6 ipv6{};
  ipv6.sin6_family = AF_INET6;
  ipv6.sin6_port = htons(port);
  if (::inet_pton(AF_INET6, host.c_str(), &ipv6.sin6_addr) == 1) return address_from(ipv6);
  return std::nullopt;
}

std::uint16_t SocketAddress::port() const {
  return ntohs(family() == AF_INET6 ? address_as<sockaddr_in6>(*this).sin6_port
                                    : address_as<sockaddr_in>(*this).sin_port);
}

std::string SocketAddress::host() const {
  const settings::Ipv6Address bytes = as_ipv6(*this);
  const bool is_ipv4 = std::ranges::count(bytes.begin(), bytes.begin() + 10, 0) == 10 &&
                       bytes[10] == 0xff && bytes[11] == 0xff;
  std::array<char, INET6_ADDRSTRLEN> text{};
  ::inet_ntop(is_ipv4 ? AF_INET : AF_INET6, &bytes[is_ipv4 ? 12 : 0], text.data(), text.size());
  return text.data();
}

bool is_allowed(const std::vector<settings::Network>& allow_from, const SocketAddress& source) {
  static const std::vector<settings::Network> loopback = {*settings::parse_network("127.0.0.0/8"),
                                                          *settings::parse_network("::1")};
  const settings::Ipv6Address address = as_ipv6(source);
  return std::ranges::any_of(allow_from.empty() ? loopback : allow_from,
                             [&](const settings::Network& one) { return one.contains(address); });
}

}  // namespace vigie::door
