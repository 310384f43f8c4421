#include "actors/host/cluster/leadership.hpp"

#include <algorithm>

#include "messages/types/node/failpoint.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

/// Any entry fires the deadlines that are due. The leader waits this long for one before it
/// proposes a Tick.
constexpr Millis tick_delay{10};

/// Calendars cover 400 days from their expansion. They are extended about four times a year, which
/// leaves most of a year to notice a failure.
constexpr Millis calendars_extended_before = 24_h * 300;

}  // namespace

Leadership::Leadership(Shell& shell, const Halting& halting, Peers& peers, const Service& service,
                       Proposals& proposals, Leases& leases, MembershipChanges& orders,
                       Timekeeping& timekeeping)
    : Part(shell),
      halting_(halting),
      peers_(peers),
      service_(service),
      proposals_(proposals),
      leases_(leases),
      orders_(orders),
      timekeeping_(timekeeping) {}

void Leadership::work(Now now) {
  if (shell_.leads && !replica_.is_leader()) end();
  if (!shell_.leads && !halting_.is_halted() && replica_.is_settled_leader() &&
      room_.applied() == replica_.applied() && timekeeping_.settle(now)) {
    begin(now);
  }
  if (!shell_.leads) return;
  found(now);
  leases_.work(now);
  const FedTime due = room_.next_due();
  if (due && due + tick_delay <= shell_.clock.at(now) && !tick_proposed_) {
    tick_proposed_ = true;
    proposals_.propose_own(now, Tick{});
  }
}

void Leadership::begin(Now now) {
  shell_.leads = true;
  out_of_service_since_.clear();
  failpoint(Failpoint::leading_begun);
  tick_proposed_ = false;
  metrics_.raft.leader_changes.add();
  if (!settings_.local_room) {
    telemetry::log_info("leadership_begun",
                        {{"term", replica_.term()}, {"index", room_.applied()}});
  }
  peers_.excuse_all(now);
  leases_.begin_leadership(now);
  restart_offers(now);
}

void Leadership::end() {
  shell_.leads = false;
  orders_.end_leadership();
  leases_.end_leadership();
  proposals_.end_leadership();
  telemetry::log_info("leadership_lost", {{"term", replica_.term()}});
}

void Leadership::restart_offers(Now now) { proposals_.propose_first(now, Tick{true}); }

BootTime Leadership::next_tick(Now now) const {
  const FedTime due = room_.next_due();
  if (!due || tick_proposed_) return {};
  return now.boot + std::max(due + tick_delay - shell_.clock.at(now), 0_ms);
}

void Leadership::housekeep(Now now) {
  tick_proposed_ = false;  // a change of leader may have lost it
  if (!shell_.leads) return;
  watch_sites(now);
  extend_calendars(now);
}

/// Founds the federation from the directory file once every voter is present. Two nodes that lost
/// their data thus cannot found a second federation beside a third that kept it (D16). The
/// level is set first, so that the directory is applied under today's rules.
void Leadership::found(Now now) {
  if (room_.directory().version > 0 || settings_.founding.keys.empty()) return;
  if (proposals_.is_founding()) return;
  if (!orders_.missing_voters().empty() || now.boot < found_at_) return;
  if (!timekeeping_.settle(now)) return;
  if (peers_.common_level(now) < settings_.founding_level) {
    found_at_ = now.boot + 10_s;
    return telemetry::log_error("directory_refused",
                                {{"code", errc_name(Errc::level_too_low)},
                                 {"why", "a founding node runs an older release: upgrade it"}});
  }
  if (room_.level() < settings_.founding_level)
    return proposals_.propose_own(now, SetLevel{settings_.founding_level});
  found_at_ = now.boot + 1_s;
  Directory founding = settings_.founding;
  founding.version = 1;
  if (const auto done = expand(founding, shell_.utc(now)); !done) {
    telemetry::log_error("calendars_not_expanded", {{"why", done.error().what}});
    return;
  }
  proposals_.propose_own(now, ApplyDirectory{std::move(founding), false, settings_.patient_secret});
}

void Leadership::log_missing_founders(Now now) {
  if (!shell_.leads || room_.directory().version > 0) return;
  const bool is_same = std::exchange(awaited_, orders_.missing_voters()) == awaited_;
  if (is_same && now.boot - awaited_at_ < 1_min) return;
  awaited_at_ = now.boot;
  for (SiteId site : awaited_) telemetry::log_warning("founding_waits", {{"for", site}});
}

Result<void> Leadership::expand(Directory& directory, UtcTime utc) const {
  return settings_.expand_calendars ? settings_.expand_calendars(directory, utc) : Result<void>{};
}

void Leadership::clock_corrected(Now now) {
  extend_calendars_at_ = {};
  if (shell_.leads) extend_calendars(now);
}

/// Extends the calendars long before they end.
void Leadership::extend_calendars(Now now) {
  const auto horizon = room_.directory().horizon();
  const UtcTime utc = room_.state().utc();
  if (!settings_.expand_calendars || !horizon || now.boot < extend_calendars_at_) return;
  if (room_.level() < level_min) return;  // the rise may change the directory
  const bool begins_later = std::ranges::any_of(
      room_.directory().calendars,
      [&](const Calendar& c) { return !c.turns.empty() && c.turns.front().at > utc; });
  if (!begins_later && *horizon > utc + calendars_extended_before) return;
  extend_calendars_at_ = now.boot + 1_h;
  Directory longer = room_.directory();
  ++longer.version;
  const auto done = expand(longer, utc);
  if (!done || (!begins_later && *longer.horizon() <= *horizon)) {
    telemetry::log_error(
        "calendars_not_extended",
        {{"why", done ? "the time zone data on this machine ends earlier" : done.error().what},
         {"horizon_ms", horizon->value}});
    return;
  }
  telemetry::log_info("calendars_extended", {{"horizon_ms", longer.horizon()->value}});
  proposals_.propose_own(now, ApplyDirectory{std::move(longer)});
}

/// A centre that is heard but stays out of service cannot serve its readers either.
bool Leadership::is_lost(Now now, SiteId site, const PeerView& peer, bool was_lost) {
  const ServiceProblem problem = service_.problem(site);
  const bool is_stuck = problem == ServiceProblem::no_leader ||
                        problem == ServiceProblem::not_committing ||
                        problem == ServiceProblem::disk_stalled;
  BootTime& since = out_of_service_since_[site];
  if (!is_stuck || service_.problem() != ServiceProblem::none)
    since = {};
  else if (!since)
    since = now.boot;
  if (peers_.is_silent(now, peer)) return true;
  if (was_lost) return is_stuck || problem == ServiceProblem::unreachable;
  return since && now.boot - since >= settings_.site_unreachable * 2;
}

void Leadership::watch_sites(Now now) {
  if (room_.directory().version == 0) return;
  const auto& lost = room_.state().scalars().unreachable;
  const auto was_lost = [&](SiteId s) { return std::ranges::contains(lost, s); };
  for (const auto& [site, peer] : peers_.all()) {
    const bool is_out = is_lost(now, site, peer, was_lost(site));
    if (is_out == was_lost(site)) continue;
    telemetry::log_warning(is_out ? "site_lost" : "site_found", {{"peer", site}});
    proposals_.propose_own(now, SiteContact{site, peer.memory.boot, !is_out});
  }
  if (!was_lost(settings_.self)) return;
  proposals_.propose_own(now, SiteContact{settings_.self, settings_.boot, true});
}

}  // namespace vigie::actors
