#include "actors/host/storage/expiry.hpp"

#include <utility>

#include "actors/core/room/levels.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

constexpr Millis expiry_interval = 24_h, expiry_retry = 600_s;
constexpr Millis expiry_clock_error_max = 1_h;

}  // namespace

/// A clock that is years ahead would erase every exam. So the machines of a majority of the voters
/// must show the federation's time.
bool Expiry::is_clock_confirmed(Now now) const {
  const Millis own_error = now.utc - shell_.utc(now);
  const auto is_small = [](Millis error) {
    return error < expiry_clock_error_max && Millis{} - error < expiry_clock_error_max;
  };
  std::size_t voters = 0, agreeing = 0;
  for (const Member& member : replica_.members()) {
    if (!member.voter) continue;
    ++voters;
    const auto peer = peers_.all().find(member.site);
    if (member.site == settings_.self) {
      agreeing += is_small(own_error);
    } else if (peer != peers_.all().end() && peer->second.status) {
      agreeing += is_small(own_error + peer->second.clock_ahead);
    }
  }
  return agreeing > voters / 2;
}

void Expiry::work(Now now) {
  const std::uint32_t days = directory().rules.keep_closed;
  const bool is_due = days != keep_days_ || now.boot >= next_at_;
  if (!shell_.leads || days == 0 || !is_due || is_scanning_ || !archives_.is_complete()) return;
  if (!room::levels::forgets(room_.level())) return;
  keep_days_ = days;
  next_at_ = now.boot + expiry_retry;
  if (!is_clock_confirmed(now)) {
    return telemetry::log_error(
        "retention_suspended",
        {{"advice", "most centres' clocks are over an hour from the federation's; set them"}});
  }
  ExpiryScan scan;
  scan.cutoff = shell_.now(now) - 24_h * days;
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
