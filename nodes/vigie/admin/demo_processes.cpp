#include "nodes/vigie/admin/demo_processes.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>

#include "nodes/vigie/common/cli.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {
namespace {

constexpr int demo_poll_ms = 10;
constexpr std::size_t demo_message_bytes = 1500;

bool redirect_descriptor(int target, const char* file, int flags) {
  const int fd = ::open(file, flags | O_CLOEXEC, 0600);
  return fd >= 0 && ::dup2(fd, target) == target;
}

void kill_and_reap(pid_t pid) {
  ::kill(pid, SIGKILL);
  while (::waitpid(pid, nullptr, 0) < 0 && errno == EINTR) {
  }
}

}  // namespace

Result<void> DemoProcesses::begin(std::chrono::seconds timeout) {
  const char* parent = std::getenv("TMPDIR");
  const std::string pattern = std::string(parent && *parent ? parent : "/tmp") + "/vigie-demo.";
  std::string name = pattern + "XXXXXX";
  if (::mkdtemp(name.data()) == nullptr) {
    return Error{Errc::io_error, "cannot create " + pattern + "XXXXXX: " + std::strerror(errno) +
                                     ". Set TMPDIR to a writable directory"};
  }
  folder_ = name;
  deadline_ = std::chrono::steady_clock::now() + timeout;
  return {};
}

Result<pid_t> DemoProcesses::spawn(const std::string& name, std::vector<std::string> command) {
  std::error_code ignored;
  const auto self = std::filesystem::read_symlink("/proc/self/exe", ignored);
  command.front() = (self.parent_path() / command.front()).string();
  if (::access(command.front().c_str(), X_OK) != 0) {
    return Error{Errc::not_found, command.front() + ": " + std::strerror(errno)};
  }
  std::vector<char*> arguments;
  arguments.reserve(command.size() + 1);
  for (std::string& word : command) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  const std::string out = folder_ / (name + ".out"), log = folder_ / (name + ".log");
  const pid_t parent = ::getpid(), pid = ::fork();
  if (pid < 0) return Error{Errc::io_error, "cannot start " + name + ": " + std::strerror(errno)};
  if (pid > 0) return pid;
  // In its own session the child does not get the terminal's Ctrl-C; clean_up() ends it.
  constexpr int create = O_WRONLY | O_CREAT | O_TRUNC;
  const bool is_prepared = ::setsid() >= 0 && ::prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 &&
                           ::getppid() == parent &&
                           redirect_descriptor(STDIN_FILENO, "/dev/null", O_RDONLY) &&
                           redirect_descriptor(STDOUT_FILENO, out.c_str(), create) &&
                           redirect_descriptor(STDERR_FILENO, log.c_str(), create);
  if (is_prepared) ::execv(arguments.front(), arguments.data());
  ::_exit(Exit::software);
}

Result<void> DemoProcesses::start(const std::string& name,
                                  const std::vector<std::string>& command) {
  const auto pid = spawn(name, command);
  if (!pid) return pid.error();
  running_[name] = *pid;
  return {};
}

Result<std::string> DemoProcesses::run(const std::string& name,
                                       const std::vector<std::string>& command) {
  const auto pid = spawn(name, command);
  if (!pid) return pid.error();
  int status = 0;
  const auto ended = wait_for(name, [&] { return ::waitpid(*pid, &status, WNOHANG) == *pid; });
  if (!ended) {
    kill_and_reap(*pid);
    return ended.error();
  }
  if (status != 0) return Error{Errc::busy, name + " failed:\n" + messages_of(name)};
  return files::read(folder_ / (name + ".out")).value_or("");
}

Result<void> DemoProcesses::check(const std::string& what) {
  if (is_stopped()) return Error{Errc::stopping, "interrupted"};
  for (const auto& [name, pid] : running_) {
    siginfo_t ended{};  // WNOWAIT keeps the process id ours until clean_up()
    ::waitid(P_PID, static_cast<id_t>(pid), &ended, WEXITED | WNOHANG | WNOWAIT);
    if (ended.si_pid != pid) continue;
    return Error{Errc::unreachable, name + " ended unexpectedly:\n" + messages_of(name)};
  }
  if (std::chrono::steady_clock::now() <= deadline_) return {};
  return Error{Errc::timeout, "timed out waiting for " + what};
}

Result<void> DemoProcesses::wait_for(const std::string& what,
                                     const std::function<bool()>& is_done) {
  while (!is_done()) {
    if (auto fine = check(what); !fine) return fine;
    ::poll(nullptr, 0, demo_poll_ms);
  }
  return {};
}

std::string DemoProcesses::messages_of(const std::string& name) const {
  const std::string log = files::read(folder_ / (name + ".log")).value_or("");
  return log.size() > demo_message_bytes ? log.substr(log.size() - demo_message_bytes) : log;
}

void DemoProcesses::clean_up() {
  for (const auto& [name, pid] : running_) kill_and_reap(pid);  // their data is deleted anyway
  running_.clear();
  std::error_code ignored;
  if (!folder_.empty()) std::filesystem::remove_all(folder_, ignored);
}

}  // namespace vigie::cli
