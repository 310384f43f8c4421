#include "nodes/link/tcp_socket.hpp"

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace vigie::link {
namespace {

/// 0: the descriptor is no socket.
std::uint64_t cookie_of(int descriptor) {
  std::uint64_t cookie = 0;
  socklen_t size = sizeof cookie;
  return ::getsockopt(descriptor, SOL_SOCKET, SO_COOKIE, &cookie, &size) == 0 ? cookie : 0;
}

std::uint16_t local_port_of(int descriptor) {
  sockaddr_in6 address{};  // an IPv4 address has its port at the same offset
  socklen_t size = sizeof address;
  if (::getsockname(descriptor, reinterpret_cast<sockaddr*>(&address), &size) != 0) return 0;
  const bool is_ip = address.sin6_family == AF_INET || address.sin6_family == AF_INET6;
  return is_ip ? ntohs(address.sin6_port) : 0;
}

}  // namespace

TcpSocket::TcpSocket(int descriptor, std::uint16_t port)
    : descriptor_(descriptor), cookie_(cookie_of(descriptor)) {
  if (local_port_of(descriptor) != port) cookie_ = 0;
}

bool TcpSocket::is_open() const { return cookie_ != 0 && cookie_of(descriptor_) == cookie_; }

/// Through a duplicate, whose socket cannot change between the check and the call. A process that
/// has no descriptor left needs this most, and uses the original.
void TcpSocket::shut_down() const {
  if (!is_open()) return;
  const int duplicate = ::fcntl(descriptor_, F_DUPFD_CLOEXEC, 0);
  const int used = duplicate >= 0 ? duplicate : descriptor_;
  if (cookie_of(used) == cookie_) ::shutdown(used, SHUT_RDWR);
  if (duplicate >= 0) ::close(duplicate);
}

}  // namespace vigie::link
