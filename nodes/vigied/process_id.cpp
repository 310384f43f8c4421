// This process' number, asked for once. ZeroMQ asks before each of its signals, to notice when it
// has been forked: a twentieth of what a lone exam costs. vigied forks nowhere.
#include <sys/syscall.h>
#include <unistd.h>

extern "C" pid_t getpid() noexcept {
  static const auto id = static_cast<pid_t>(::syscall(SYS_getpid));
  return id;
}
