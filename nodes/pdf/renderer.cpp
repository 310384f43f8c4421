#include "nodes/pdf/renderer.hpp"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <filesystem>
#include <system_error>

namespace vigie::pdf {
namespace {

/// In Base64 twice, inside a CDA inside an ORU, it still fits an MLLP frame of 8 MiB.
constexpr std::size_t pdf_bytes_max = 4 * 1024 * 1024;

struct Descriptor {
  explicit Descriptor(int opened) : fd(opened) {}
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;
  ~Descriptor() { close(); }
  void close() {
    if (fd >= 0) ::close(fd);
    fd = -1;
  }
  int fd;
};

Error system_failure(const std::string& what, int number) {
  return {Errc::io_error, what + ": " + std::generic_category().message(number)};
}

bool fill(int fd, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(fd, bytes.data(), bytes.size());
    if (written < 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  return ::lseek(fd, 0, SEEK_SET) == 0;
}

/// The child inherits no socket, lock or blocked signal. Its standard error is discarded, because
/// the libraries' warnings can quote the text.
Result<pid_t> spawn(std::string program, int input, int output) {
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  ::posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO);
  ::posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
  ::posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
  ::posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
  posix_spawnattr_t attributes;
  ::posix_spawnattr_init(&attributes);
  sigset_t none;
  ::sigemptyset(&none);
  ::posix_spawnattr_setsigmask(&attributes, &none);
  ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK);
  pid_t child = 0;
  char* const arguments[] = {program.data(), nullptr};
  const int code = ::posix_spawn(&child, program.c_str(), &files, &attributes, arguments, environ);
  ::posix_spawnattr_destroy(&attributes);
  ::posix_spawn_file_actions_destroy(&files);
  if (code != 0) return system_failure("cannot run " + program, code);
  return child;
}

Result<std::string> read_output(int fd, Millis timeout) {
  using Clock = std::chrono::steady_clock;
  const auto deadline = Clock::now() + std::chrono::milliseconds(timeout.value);
  std::string out;
  std::array<char, 65536> chunk;
  while (out.size() <= pdf_bytes_max) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - Clock::now()).count();
    pollfd readable{fd, POLLIN, 0};
    const int ready = left > 0 ? ::poll(&readable, 1, static_cast<int>(left)) : 0;
    if (ready == 0) {
      return Error{Errc::timeout, "vigie-pdf took over " + std::to_string(timeout.value) + " ms"};
    }
    const ssize_t got = ready < 0 ? -1 : ::read(fd, chunk.data(), chunk.size());
    if (got == 0) return out;
    if (got < 0 && errno != EINTR) return system_failure("cannot read from vigie-pdf", errno);
    if (got > 0) out.append(chunk.data(), static_cast<std::size_t>(got));
  }
  return Error{Errc::io_error, "the PDF is larger than 4 MiB"};
}

Result<std::string> outcome_of(int status, std::string output) {
  if (WIFSIGNALED(status)) {
    return Error{Errc::io_error, "vigie-pdf ended on signal " + std::to_string(WTERMSIG(status))};
  }
  const bool is_pdf = output.starts_with("%PDF-");
  if (WEXITSTATUS(status) == 0 && is_pdf) return output;
  const std::string line = output.substr(0, std::min<std::size_t>(output.find('\n'), 200));
  return Error{Errc::io_error, line.starts_with("vigie-pdf: ")
                                   ? line
                                   : "vigie-pdf wrote no complete PDF, and exited with " +
                                         std::to_string(WEXITSTATUS(status))};
}

}  // namespace

Result<std::string> render_with(const std::string& program, Millis timeout,
                                const delivery::PrintedReport& report) {
  const Descriptor input(::memfd_create("report", MFD_CLOEXEC));
  std::array<int, 2> ends{};
  if (input.fd < 0 || !fill(input.fd, delivery::encode_printed(report)) ||
      ::pipe2(ends.data(), O_CLOEXEC) != 0) {
    return system_failure("cannot pass the report to vigie-pdf", errno);
  }
  const Descriptor from_child(ends[0]);
  Descriptor to_parent(ends[1]);
  const auto child = spawn(program, input.fd, to_parent.fd);
  if (!child) return child.error();
  to_parent.close();
  auto output = read_output(from_child.fd, timeout);
  if (!output) ::kill(*child, SIGKILL);
  int status = 0;
  while (::waitpid(*child, &status, 0) < 0) {
    if (errno != EINTR) return system_failure("cannot wait for vigie-pdf", errno);
  }
  return output ? outcome_of(status, std::move(output).value()) : output;
}

Result<std::string> render(const delivery::PrintedReport& report) {
  std::error_code error;
  const std::filesystem::path self = std::filesystem::read_symlink("/proc/self/exe", error);
  if (error) return system_failure("cannot locate vigie-pdf", error.value());
  return render_with(self.parent_path() / "vigie-pdf", render_timeout, report);
}

}  // namespace vigie::pdf
