#include "nodes/audit/syslog_copy.hpp"

#include <fmt/core.h>
#include <pthread.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <utility>

#include "nodes/audit/line.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::audit {
namespace {

std::string host_name() {
  std::array<char, 256> name{};
  return ::gethostname(name.data(), name.size() - 1) == 0 && name[0] != 0 ? name.data() : "-";
}

}  // namespace

SyslogCopy::SyslogCopy(std::filesystem::path socket, std::string centre,
                       telemetry::AuditMetrics& metrics, bool is_rfc5424)
    : socket_(std::move(socket)),
      centre_(std::move(centre)),
      host_(is_rfc5424 ? host_name() : ""),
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

/// Priority 110 is facility 13 (log audit) with severity 6 (informational).
std::string SyslogCopy::message_of(std::string_view text) const {
  const auto line = host_.empty() ? std::nullopt : parse_line(text);
  if (!line) return fmt::format("<110>vigie-audit: {} {}", centre_, text);
  constexpr std::string_view utf8_mark = "\xef\xbb\xbf";
  return fmt::format("<110>1 {} {} vigie-audit {} {} - {}{} {}", line->time, host_, ::getpid(),
                     line->kind, utf8_mark, centre_, text);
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
    const std::string message = message_of(lines.substr(0, end));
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
