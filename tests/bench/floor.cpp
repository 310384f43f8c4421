#include "tests/bench/floor.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

namespace vigie::bench {
namespace {

constexpr std::size_t request_bytes = 300;
constexpr off_t file_bytes = 8 << 20;

/// A file descriptor that closes itself.
class Fd {
 public:
  Fd() = default;
  explicit Fd(int number) : number_(number) {}
  Fd(Fd&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  Fd& operator=(Fd&& other) noexcept {
    std::swap(number_, other.number_);
    return *this;
  }
  ~Fd() { close(); }
  void close() {
    if (number_ >= 0) ::close(number_);
    number_ = -1;
  }
  int operator*() const { return number_; }
  explicit operator bool() const { return number_ >= 0; }

 private:
  int number_ = -1;
};

/// Two ends of one TCP connection over loopback; empty if that failed.
std::array<Fd, 2> connection() {
  const Fd listener(::socket(AF_INET, SOCK_STREAM, 0));
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof address;
  auto* const any = reinterpret_cast<sockaddr*>(&address);
  if (::bind(*listener, any, size) != 0 || ::listen(*listener, 1) != 0 ||
      ::getsockname(*listener, any, &size) != 0) {
    return {};
  }
  Fd near(::socket(AF_INET, SOCK_STREAM, 0));
  if (::connect(*near, any, size) != 0) return {};
  Fd far(::accept(*listener, nullptr, nullptr));
  const int on = 1;
  for (const Fd* end : {&near, &far}) {
    if (::setsockopt(**end, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) != 0) return {};
  }
  return {std::move(near), std::move(far)};
}

bool send_all(const Fd& to, const char* bytes, std::size_t size) {
  return ::send(*to, bytes, size, MSG_NOSIGNAL) == static_cast<ssize_t>(size);
}

bool receive_all(const Fd& from, char* bytes, std::size_t size) {
  return ::recv(*from, bytes, size, MSG_WAITALL) == static_cast<ssize_t>(size);
}

/// A log whose blocks are on the disk already, so that a sync has nothing but the data to write.
class Log {
 public:
  bool open(const std::filesystem::path& folder) {
    std::string name = (folder / "vigie-floor-XXXXXX").string();
    file_ = Fd(::mkostemp(name.data(), O_DSYNC));
    if (!file_) return false;
    ::unlink(name.c_str());
    const std::vector<char> zeros(file_bytes);
    return ::pwrite(*file_, zeros.data(), zeros.size(), 0) == file_bytes && ::fsync(*file_) == 0;
  }
  bool append(const char* bytes) {
    const bool written = ::pwrite(*file_, bytes, request_bytes, at_) == request_bytes;
    at_ = (at_ + static_cast<off_t>(request_bytes)) % (file_bytes - request_bytes);
    return written;
  }

 private:
  Fd file_;
  off_t at_ = 0;
};

void follow(const Fd& leader, Log log) {
  char request[request_bytes];
  while (receive_all(leader, request, sizeof request) && log.append(request) &&
         send_all(leader, "k", 1)) {
  }
}

/// @return false: a follower does not answer any more.
bool wait_for_one(std::array<pollfd, 2>& followers, std::array<int, 2>& answers, int wanted) {
  while (answers[0] < wanted && answers[1] < wanted) {
    if (::poll(followers.data(), followers.size(), -1) <= 0) return false;
    for (std::size_t n = 0; n < followers.size(); ++n) {
      char answer;
      if (followers[n].revents == 0) continue;
      if (::recv(followers[n].fd, &answer, 1, 0) != 1) return false;
      ++answers[n];
    }
  }
  return true;
}

void lead(const Fd& client, const Fd& one, const Fd& other, Log log) {
  char request[request_bytes];
  std::array<pollfd, 2> followers{{{*one, POLLIN, 0}, {*other, POLLIN, 0}}};
  std::array<int, 2> answers{};
  for (int number = 1; receive_all(client, request, sizeof request); ++number) {
    if (!send_all(one, request, sizeof request) || !send_all(other, request, sizeof request))
      return;
    if (!log.append(request) || !wait_for_one(followers, answers, number)) return;
    if (!send_all(client, "k", 1)) return;
  }
}

Result<Samples> ask(const Fd& leader, Nanos every, double seconds) {
  const std::string request(request_bytes, 'x');
  Samples samples;
  const Nanos begun = nanos_now(), end = begun + static_cast<Nanos>((1 + seconds) * 1e9);
  for (Nanos next = begun; next < end; next = std::max(next + every, nanos_now())) {
    if (const Nanos wait = next - nanos_now(); wait > 0) {
      const timespec pause{wait / 1'000'000'000, wait % 1'000'000'000};
      ::nanosleep(&pause, nullptr);
    }
    const Nanos sent = nanos_now();
    char answer;
    if (!send_all(leader, request.data(), request.size()) || !receive_all(leader, &answer, 1)) {
      return Error{Errc::io_error, "one of the processes ended"};
    }
    if (sent - begun > 1'000'000'000) samples.values.push_back(nanos_now() - sent);
  }
  return samples;
}

}  // namespace

Result<Samples> measure_floor(const std::filesystem::path& folder, Nanos every, double seconds) {
  // Connection 0 is the client's to the leader, 1 and 2 are the leader's to its followers.
  std::array<Fd, 3> near, far;
  std::array<Log, 3> logs;
  for (std::size_t n = 0; n < logs.size(); ++n) {
    auto ends = connection();
    near[n] = std::move(ends[0]);
    far[n] = std::move(ends[1]);
    if (!near[n]) return Error{Errc::io_error, "no connection over loopback"};
    if (!logs[n].open(folder)) return Error{Errc::io_error, "no file in " + folder.string()};
  }
  std::array<pid_t, 3> children{};
  for (std::size_t n = 0; n < children.size(); ++n) {
    children[n] = ::fork();
    if (children[n] != 0) continue;
    // Who finds a connection closed ends: so nobody keeps an end that is not its own.
    const Fd mine = std::move(far[n]);
    for (Fd& end : far) end.close();
    near[0].close();
    if (n == 0) {
      lead(mine, near[1], near[2], std::move(logs[n]));
    } else {
      near[1].close();
      near[2].close();
      follow(mine, std::move(logs[n]));
    }
    ::_exit(0);
  }
  for (Fd& end : far) end.close();
  near[1].close();
  near[2].close();
  auto samples = ask(near[0], every, seconds);
  near[0].close();
  for (const pid_t child : children) {
    if (child > 0) ::waitpid(child, nullptr, 0);
  }
  return samples;
}

}  // namespace vigie::bench
