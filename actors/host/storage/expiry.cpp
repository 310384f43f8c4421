#include "actors/host/storage/expiry.hpp"

#include <utility>

#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

constexpr Millis expiry_interval = 24_h, expiry_retry = 600_s;

}  // namespace

void Expiry::work(Now now) {
  const std::uint32_t days = directory().rules.keep_closed;
  const bool is_due = days != keep_days_ || now.boot >= next_at_;
  if (!shell_.leads || days == 0 || !is_due || is_scanning_ || !archives_.is_complete()) return;
  if (!timekeeping_.allows_expiry(now)) return;
  keep_days_ = days;
  next_at_ = now.boot + expiry_retry;
  ExpiryScan scan;
  scan.cutoff = shell_.now(now) - 24_h * days;
  scan.expired = {room_.state().dates(), {}, shell_.utc(now) - 24_h * days};
  scan.keep_days = days;
  scan.limit = room_.applied();
  scan.through = room_.state().forgotten().through;
  is_scanning_ = true;
  DiskJob job;
  archives_.add_to(job);
  job.then = std::move(scan);
  ports_.write(std::move(job));
}

void Expiry::scanned(Now now, ExpiryScan scan) {
  if (!scan.is_over) return ports_.write(disk_job(std::move(scan)));
  is_scanning_ = false;
  if (scan.problem) telemetry::log_error("retention_blocked", {{"what", scan.problem->what}});
  const BootTime tomorrow = now.boot + expiry_interval;
  if (scan.through <= room_.state().forgotten().through) {
    if (!scan.problem) next_at_ = tomorrow;
    return;
  }
  // Each erasure rewrites the archive. A new leader must not add one to the day's, least of all
  // just after a failover, so exams are collected until the oldest has waited for a day.
  const bool is_first = !room_.state().forgotten().through;
  if (!is_first && !scan.problem && scan.overdue < expiry_interval) {
    next_at_ = now.boot + (expiry_interval - scan.overdue);
    return;
  }
  Forget forget;
  forget.through = scan.through;
  forget.keep_days = scan.keep_days;
  local_(now, std::move(forget), [this, tomorrow, through = scan.through](const Answer& answer) {
    if (answer.code != Errc::ok) return;  // tried again after expiry_retry
    next_at_ = tomorrow;
    telemetry::log_info("exams_expired", {{"through", through}});
  });
}

}  // namespace vigie::actors
