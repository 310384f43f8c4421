#include "actors/host/cluster/timekeeping.hpp"

#include <algorithm>

#include "messages/types/node/date_range.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

constexpr Millis reading_age_max = 5_s;
constexpr Millis readings_wait_max = 3_s;
/// A smaller error may be the network's delay.
constexpr Millis slew_from = 500_ms;
constexpr Millis slew_per_second = 100_ms;
constexpr Millis expiry_clock_error_max = 1_h;

bool has_recent_status(const PeerView& peer, Now now) {
  return peer.status && now.boot - peer.status_at <= reading_age_max && quarantine_of(peer).empty();
}

}  // namespace

UtcTime ClockReadings::nearest(UtcTime time) const {
  return has_majority() ? std::clamp(time, earliest(), latest()) : time;
}

std::size_t ClockReadings::count_within(UtcTime time, Millis limit) const {
  return static_cast<std::size_t>(
      std::ranges::count_if(times, [&](UtcTime one) { return is_within(one - time, limit); }));
}

ClockReadings Timekeeping::readings(Now now) const {
  ClockReadings clocks{{}, replica::voters(replica_.members())};
  if (replica_.is_voter()) clocks.times.push_back(now.utc);
  for (const auto& [site, peer] : peers_.all()) {
    const Member* member = replica::find_member(replica_.members(), site);
    if (!member || !member->voter || !has_recent_status(peer, now) || !peer.status->utc) continue;
    clocks.times.push_back(peer.status->utc + (now.elapsed() - peer.status_elapsed));
  }
  std::ranges::sort(clocks.times);
  return clocks;
}

/// 0 unless the peer knows the time.
FedTime Timekeeping::counted_by(const PeerView& peer, Now now) const {
  if (!has_recent_status(peer, now) || !peer.status->counted) return {};
  return peer.status->counted + (now.elapsed() - peer.status_elapsed);
}

/// In doubt, the earliest time that can be right: a later one would fire deadlines and expire keys.
FedTime Timekeeping::time_after_outage(const ClockReadings& clocks, Now now) const {
  const room::State& state = room_.state();
  if (clocks.is_decided()) return state.fed(clocks.earliest());
  for (const UtcTime time : clocks.times) {
    if (shell_.clock.is_plausible(state.fed(time))) return state.fed(time);
  }
  return clocks.has_majority() ? state.fed(clocks.earliest()) : shell_.clock.at(now);
}

bool Timekeeping::settle(Now now) {
  FederationClock& clock = shell_.clock;
  if (settings_.local_room) {
    clock.guess(room_.state().fed(now.utc), now);
    if (clock.is_guess()) clock.set_alone(clock.at(now), now);
    return true;
  }
  if (room_.directory().version > 0) {
    for (const auto& [site, peer] : peers_.all()) {
      if (clock.is_guess() && counted_by(peer, now)) clock.set(counted_by(peer, now), now);
    }
    if (!clock.is_guess()) return true;
  }
  const ClockReadings clocks = readings(now);
  if (!waits_since_) waits_since_ = now.boot;
  if (!clocks.is_decided() && now.boot - *waits_since_ < readings_wait_max) return false;
  waits_since_.reset();
  clock.set(time_after_outage(clocks, now), now);
  return true;
}

void Timekeeping::work(Now now, bool is_in_service) {
  if (settings_.local_room) return;
  FederationClock& clock = shell_.clock;
  const auto leader = peers_.all().find(replica_.leader());
  if (leader != peers_.all().end() && counted_by(leader->second, now)) {
    clock.set(counted_by(leader->second, now), now);
  }
  if (is_in_service) clock.trust_log();
  clock.guess(room_.state().fed(now.utc), now);

  const ClockReadings clocks = readings(now);
  const UtcTime utc = shell_.utc(now);
  was_confirmed_ |= is_in_service && clocks.count_within(utc, clock_tolerance) > clocks.voters / 2;
  const Millis behind = clocks.nearest(utc) - utc;
  shell_.majority_time = is_within(behind) ? utc : utc + behind;
  if (shell_.leads && is_within(behind) && !is_within(behind, slew_from)) {
    clock.slew(std::clamp(behind, 0_ms - slew_per_second, slew_per_second));
  }
  if (shell_.leads) log_changes(now);
}

void Timekeeping::log_changes(Now now) {
  const replies::ClockStatus before = std::exchange(logged_, status(now));
  const auto log = [&](const char* event) {
    telemetry::log_error(event, {{"ahead_ms", logged_.ahead_ms.value},
                                 {"advice", "see ops/docs/runbook-alerts.md#vigietimewrong"}});
  };
  if (logged_.wrong && !before.wrong) log("federation_time_wrong");
  if (logged_.unconfirmed && !before.unconfirmed) log("federation_time_unconfirmed");
  if (logged_.retention_suspended && !before.retention_suspended) log("retention_suspended");
}

bool Timekeeping::allows_expiry(Now now) const {
  const ClockReadings clocks = readings(now);
  return clocks.count_within(shell_.utc(now), expiry_clock_error_max) > clocks.voters / 2;
}

replies::ClockStatus Timekeeping::status(Now now) const {
  if (settings_.local_room || room_.directory().version == 0) return {};
  const ClockReadings clocks = readings(now);
  const UtcTime utc = shell_.utc(now);
  const std::size_t agreeing = clocks.count_within(utc, clock_tolerance);
  replies::ClockStatus status;
  status.ahead_ms = utc - clocks.nearest(utc);
  status.wrong = !is_within(status.ahead_ms);
  status.unconfirmed = !status.wrong && !was_confirmed_ && agreeing < clocks.times.size() &&
                       agreeing <= clocks.voters / 2;
  status.retention_suspended =
      directory().rules.keep_closed > 0 && clocks.has_majority() && !allows_expiry(now);
  return status;
}

ClockCorrection Timekeeping::correction(Now now, UtcTime since) const {
  const Millis ahead = status(now).ahead_ms;
  if (is_within(ahead)) return {};
  const TimeScale dates = room_.state().dates();
  FedTime first = shell_.now(now);
  if (since) {
    first = end_before(dates, since);
  } else if (ahead > 0_ms) {
    first = end_before(dates, surely_wrong_from(shell_.utc(now) - ahead, ahead));
  }
  return {0_ms - ahead, std::clamp(first, FedTime{1}, shell_.now(now)), dates.offset};
}

Result<void> Timekeeping::correct(Now now, const ClockCorrection& correction,
                                  UtcTime witness) const {
  if (!readings(now).is_decided()) {
    return Error{Errc::wrong_state, "the centres' clocks disagree: set them first"};
  }
  if (!is_within(shell_.utc(now) + correction.offset_change - witness)) {
    return Error{Errc::wrong_state,
                 "this machine's clock disagrees with the centres' clocks: check all of them"};
  }
  local_(now, correction, [change = correction.offset_change](const Answer& answer) {
    telemetry::log_warning("clock_correction",
                           {{"change_ms", change.value}, {"code", answer.code}});
  });
  return {};
}

}  // namespace vigie::actors
