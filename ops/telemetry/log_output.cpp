#include "ops/telemetry/log_output.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstddef>

namespace vigie::telemetry {
namespace {

constexpr int log_pipe_bytes = 512 * 1024;

bool is_reader_behind() {
  if ((::fcntl(STDERR_FILENO, F_GETFL) & O_NONBLOCK) == 0) return false;
  const int capacity = ::fcntl(STDERR_FILENO, F_GETPIPE_SZ);
  int unread = 0;
  if (capacity > 0 && ::ioctl(STDERR_FILENO, FIONREAD, &unread) == 0) return unread > capacity / 2;
  pollfd output{STDERR_FILENO, POLLOUT, 0};  // a local socket is writable up to a quarter full
  return ::poll(&output, 1, 0) == 0;
}

std::size_t write_some(std::string_view bytes) {
  const ssize_t count = ::write(STDERR_FILENO, bytes.data(), bytes.size());
  return count < 0 ? 0 : static_cast<std::size_t>(count);
}

}  // namespace

void make_stderr_nonblocking() {
  struct stat error = {}, output = {};
  if (::fstat(STDERR_FILENO, &error) != 0 || S_ISREG(error.st_mode)) return;
  // Reopening keeps the flag from other processes that share the descriptor. A socket cannot be
  // reopened, but systemd gives each service its own.
  if (const int own = ::open("/proc/self/fd/2", O_WRONLY | O_NONBLOCK | O_NOCTTY); own >= 0) {
    ::dup2(own, STDERR_FILENO);
    ::close(own);
  }
  ::fcntl(STDERR_FILENO, F_SETFL, ::fcntl(STDERR_FILENO, F_GETFL) | O_NONBLOCK);
  if (::fcntl(STDERR_FILENO, F_GETPIPE_SZ) < log_pipe_bytes) {
    ::fcntl(STDERR_FILENO, F_SETPIPE_SZ, log_pipe_bytes);
  }
  const bool is_shared = ::fstat(STDOUT_FILENO, &output) == 0 && output.st_dev == error.st_dev &&
                         output.st_ino == error.st_ino;
  if (is_shared) ::dup2(STDERR_FILENO, STDOUT_FILENO);
}

bool LogOutput::write(std::string_view line, bool may_use_reserve) {
  if (!unwritten_.empty()) unwritten_.erase(0, write_some(unwritten_));
  if (!unwritten_.empty() || (!may_use_reserve && is_reader_behind())) return false;
  const std::size_t count = write_some(line);
  if (count > 0) unwritten_ = line.substr(count);
  return count > 0;
}

}  // namespace vigie::telemetry
