// Writes log lines to standard error without waiting for its reader. There is no queue in the
// process, so a crash loses no line that was accepted.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace vigie::telemetry {

/// For a daemon, before its threads start. From then on no write to standard error waits for a
/// pipe, socket or terminal, not even that of a failed assertion.
void make_stderr_nonblocking();

/// For a daemon that begins to stop: all further lines may use the space reserved for errors.
void release_log_reserve();

/// Since the process started. The next line that fits is preceded by `log_lines_dropped`.
std::uint64_t dropped_log_lines();

/// One thread at a time.
class LogOutput {
 public:
  /// @param may_use_reserve Other lines leave half of a pipe's or socket's buffer free.
  /// @return false: the line is dropped.
  bool write(std::string_view line, bool may_use_reserve);

 private:
  std::string unwritten_;  ///< the end of a line that fitted only in part
};

}  // namespace vigie::telemetry
