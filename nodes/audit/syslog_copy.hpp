// Copies lines to a local syslog daemon, on a thread of its own. A daemon that is absent or slow
// delays nothing else: lines wait in a bounded queue, and what does not fit is counted.
#pragma once

#include <condition_variable>
#include <filesystem>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>

#include "ops/telemetry/node_metrics.hpp"

namespace vigie::audit {

class SyslogCopy {
 public:
  static constexpr std::size_t queue_bytes_max = 4 * 1024 * 1024;

  /// @param socket A Unix datagram socket, such as /dev/log.
  SyslogCopy(std::filesystem::path socket, std::string centre, telemetry::AuditMetrics& metrics,
             bool is_rfc5424 = false);
  /// Sends what the daemon accepts at once.
  ~SyslogCopy();
  SyslogCopy(const SyslogCopy&) = delete;
  SyslogCopy& operator=(const SyslogCopy&) = delete;

  /// @param lines Each ends with a newline. Never waits for the socket.
  void add(std::string_view lines);

 private:
  void run();
  /// Removes what was sent from `lines`. @return 0, or the errno that stopped it.
  int send(std::string_view& lines);
  std::string message_of(std::string_view text) const;
  void report(int error);

  const std::filesystem::path socket_;
  const std::string centre_;
  const std::string host_;  ///< empty: the traditional header, which is all that journald parses
  telemetry::AuditMetrics& metrics_;
  int descriptor_ = -1;
  bool is_failing_ = false;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::string queue_;
  bool is_stopping_ = false;
  std::thread thread_;
};

}  // namespace vigie::audit
