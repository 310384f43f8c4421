#include "ops/telemetry/log_output.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <functional>

#include "messages/types/base/assert.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::telemetry {
namespace {

constexpr int flood_lines = 3000;

std::string unread_bytes(int descriptor) {
  ::fcntl(descriptor, F_SETFL, O_NONBLOCK);
  std::string text;
  std::array<char, 4096> part{};
  for (ssize_t size = 0; (size = ::read(descriptor, part.data(), part.size())) > 0;) {
    text.append(part.data(), static_cast<std::size_t>(size));
  }
  return text;
}

/// The parameter chooses a socket, as under systemd, instead of a pipe.
struct BlockedLog : ::testing::TestWithParam<bool> {
  /// A process floods its log and calls `last`. The log is read only after the process has ended.
  std::string log_of(LogLevel level, const std::function<void()>& last) {
    EXPECT_EQ(GetParam() ? ::socketpair(AF_UNIX, SOCK_STREAM, 0, ends) : ::pipe(ends), 0);
    const pid_t child = ::fork();
    if (child == 0) {
      const rlimit no_core{};
      ::setrlimit(RLIMIT_CORE, &no_core);
      ::dup2(ends[1], STDERR_FILENO);
      make_stderr_nonblocking();
      for (int i = 0; i < flood_lines; ++i) log(level, "flood", {{"text", std::string(300, 'x')}});
      last();
      ::_exit(0);
    }
    ::waitpid(child, &status, 0);
    const std::string text = unread_bytes(ends[0]);
    for (const int end : ends) ::close(end);
    return text;
  }
  int ends[2] = {};
  int status = 0;
};

TEST_P(BlockedLog, CountsDroppedLinesAndKeepsThoseOfACrash) {
  const std::string text = log_of(LogLevel::warning, [] {
    log_error("disk_failed");
    VIGIE_ASSERT(dropped_log_lines() == 0);
  });
  const auto dropped = flood_lines - (std::ranges::count(text, '\n') - 3);
  EXPECT_NE(text.find("log_lines_dropped count=" + std::to_string(dropped) + '\n'), text.npos);
  EXPECT_NE(text.find("error disk_failed\nassertion_failed"), text.npos);
}

TEST_P(BlockedLog, KeepsTheLinesOfAStop) {
  const auto stop = [] {
    release_log_reserve();
    log_info("node_stopped");
  };
  EXPECT_TRUE(log_of(LogLevel::info, stop).ends_with("info node_stopped\n"));
}

TEST_P(BlockedLog, ResumesWithItsReader) {
  const std::string text = log_of(LogLevel::error, [this] {
    unread_bytes(ends[0]);
    log_info("again");
  });
  EXPECT_LT(text.find("log_lines_dropped"), text.find('\n'));
  EXPECT_TRUE(text.ends_with("info again\n"));
}

TEST_P(BlockedLog, DoesNotDelayACrashWhenTheReserveIsFull) {
  log_of(LogLevel::error, [] { assertion_failed(std::string(8000, 'x').c_str(), "", 0); });
  EXPECT_TRUE(WIFSIGNALED(status));
}

INSTANTIATE_TEST_SUITE_P(PipeAndSocket, BlockedLog, ::testing::Bool());

}  // namespace
}  // namespace vigie::telemetry
