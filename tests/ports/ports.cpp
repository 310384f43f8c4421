#include "tests/ports/ports.hpp"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <random>
#include <stdexcept>
#include <string>

namespace vigie::test {
namespace {

// As ops/federation/ports.py has them: taken by the hundred.
constexpr int first = 7'400, last = 32'000, hundred = 100;

/// Marks the hundred that begins at `port` as this process's, by a name that is gone with it.
bool take_hundred(int port) {
  const std::string name = '\0' + ("vigie-ports-" + std::to_string(port));
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  std::copy(name.begin(), name.end(), address.sun_path);
  const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + name.size());
  const int mark = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (::bind(mark, reinterpret_cast<const sockaddr*>(&address), size) == 0) return true;
  ::close(mark);
  return false;
}

bool is_free(int port) {
  const int probe = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const int yes = 1;  // also one that a connection has just left
  (void)::setsockopt(probe, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<std::uint16_t>(port));
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  const bool free = ::bind(probe, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
  ::close(probe);
  return free;
}

}  // namespace

std::uint16_t take_port() {
  constexpr int hundreds = (last - first) / hundred;
  static int next = 0, end = 0;
  for (;;) {
    for (; next < end; ++next) {
      if (is_free(next)) return static_cast<std::uint16_t>(next++);
    }
    const int begin = static_cast<int>(std::random_device()() % hundreds);
    int tried = 0;
    while (!take_hundred(next = first + (begin + tried) % hundreds * hundred)) {
      if (++tried == hundreds) throw std::runtime_error("no free port between 7400 and 32000");
    }
    end = next + hundred;
  }
}

}  // namespace vigie::test
