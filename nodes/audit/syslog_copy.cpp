#include "nodes/audit/syslog_copy.hpp"

#include <pthread.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <utility>

#include "ops/telemetry/log.hpp"

namespace vigie::audit {

/// Priority 110 is facility 13 (log audit) with severity 6 (informational).
SyslogCopy::SyslogCopy(std::filesystem::path socket, const std::string& centre,
                       telemetry::AuditMetrics& metrics)
    : socket_(std::move(socket)),
      header_("<110>vigie-audit: " + centre + ' '),
      metrics_(metrics),
      thread_([this] { run(); }) {}

SyslogCopy::~SyslogCopy() {
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
  }
  changed_.notify_one();
  thread_.join();
  if (descriptor_ >= 0) ::close(descriptor_);
}

void SyslogCopy::add(std::string_view lines) {
  const std::lock_guard lock(mutex_);
  if (queue_.size() + lines.size() > queue_bytes_max) {
    return metrics_.syslog_dropped.add(static_cast<std::uint64_t>(std::ranges::count(lines, '\n')));
  }
  queue_ += lines;
  changed_.notify_one();
}

void SyslogCopy::run() {
  ::pthread_setname_np(::pthread_self(), "vigie-syslog");
  std::string taken;
  std::string_view unsent;
  std::unique_lock lock(mutex_);
  while (true) {
    if (unsent.empty()) {
      changed_.wait(lock, [this] { return is_stopping_ || !queue_.empty(); });
      if (queue_.empty()) return;
      taken = std::exchange(queue_, {});
      unsent = taken;
    }
    lock.unlock();
    const int error = send(unsent);
    report(error);
    lock.lock();
    if (error == 0) continue;
    if (changed_.wait_for(lock, std::chrono::seconds(1), [this] { return is_stopping_; })) return;
  }
}

int SyslogCopy::send(std::string_view& lines) {
  if (descriptor_ < 0) {
    descriptor_ = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (descriptor_ < 0) return errno;
    const timeval timeout{0, 250'000};
    ::setsockopt(descriptor_, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
  }
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  socket_.native().copy(address.sun_path, sizeof address.sun_path - 1);
  while (!lines.empty()) {
    const std::size_t end = lines.find('\n');
    const std::string message = header_ + std::string(lines.substr(0, end));
    if (::sendto(descriptor_, message.data(), message.size(), MSG_NOSIGNAL,
                 reinterpret_cast<const sockaddr*>(&address), sizeof address) < 0) {
      return errno;
    }
    lines.remove_prefix(end + 1);
  }
  return 0;
}

void SyslogCopy::report(int error) {
  if (std::exchange(is_failing_, error != 0) == (error != 0)) return;
  metrics_.syslog_failing.set(is_failing_ ? 1 : 0);
  if (!is_failing_) return telemetry::log_info("audit_syslog_resumed");
  telemetry::log_warning("audit_syslog_failing", {{"socket", socket_.string()},
                                                  {"why", std::generic_category().message(error)}});
}

}  // namespace vigie::audit
