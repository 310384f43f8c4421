// Liveness while faults last. Every centre reads its archive and submits a command from time to
// time. Once the network and the machines have been unchanged for a bound, the results and the
// nodes' reports are compared with the oracle (topology.hpp):
//
//   - a centre that must be in service commits its own command, and all such centres report it so;
//   - a centre that must be out of service is reported so by itself and by every centre in service;
//   - no centre is reported as in service for a whole bound while its own commands fail.
//
// On sound links and disks, a centre that is in service must also leave nothing urgent in its local
// room, however recently the link came back.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <string>

#include "tests/sim/cluster.hpp"
#include "tests/sim/topology.hpp"

namespace vigie::sim {

/// From being in service: until a stored message, and a waiting P0, are in the shared room.
inline constexpr Time replay_within = 3 * second, hand_over_within = 10 * second;
/// A P0 may first wait for a local reader to finish its mandatory reading, or to lose their lease.
inline constexpr Time reviewed_hand_over_within = hand_over_within + 60 * second;

class ServiceCheck final : public Target {
 public:
  /// @param are_members_settled False suspends the check: a centre is joining or leaving.
  explicit ServiceCheck(Cluster& cluster, std::function<bool()> are_members_settled = {});

  /// `site` restarted with an empty data directory, and no administrator has readmitted it.
  void mark_wiped(SiteId site) { wiped_.set(site.value); }
  /// Replaces the time allowed, beyond the bound, for catching up over a thin line.
  void allow_for_catch_up(Time span) { catch_up_ = span; }
  /// Within this time of the last change, the reports must be true.
  Time bound() const { return bound_; }
  /// When a command of `site` last committed; 0: never.
  Time committed_at(SiteId site) const { return sites_[site.value].committed_at; }

  /// How often each demand was met, for the coverage requirements.
  struct Counts {
    std::uint64_t commits = 0;  ///< by centres that had to be in service; the next three are parts
    std::uint64_t relayed = 0, thin_line = 0, slow_disks = 0;
    std::uint64_t outages = 0;  ///< correctly reported
    void add(const Counts& other);
  };
  const Counts& counts() const { return counts_; }

  void on_event(std::uint32_t kind, std::uint64_t value) override;

 private:
  /// Everything whose change may cost an election, and so restarts the bound.
  struct Conditions {
    Topology topology;
    std::uint64_t network_changes = 0;
    Time write_time = 0;  ///< of the slowest disk
    bool operator==(const Conditions&) const = default;
  };
  struct SiteState {
    Time probe_at = 0;   ///< when to submit the next command; `never` while one is pending
    Time due_since = 0;  ///< since when a commit has been awaited; in the future after a success
    Time committed_at = 0;
    Time claimed_since = 0;  ///< since when some centre has reported it as in service
    Time denied_since = 0;   ///< since when a centre that must be in service has denied that
    bool is_outage_counted = false;
    bool has_timed_out = false;  ///< the command that was answered last
    std::size_t stored = 0;      ///< messages that wait for their replay
    Time replay_due_since = 0, hand_over_due_since = 0, reviewed_due_since = 0;  ///< 0: none is due
  };
  /// A centre that reports `site` as in service, and one that must be in service and does not.
  struct Reports {
    SiteId claimed_by, denied_by;
  };

  Conditions observe() const;
  SiteSet excused_by_disk(SiteSet voters) const;
  void begin_period(const Conditions& conditions);
  Reports reports_on(SiteId site) const;
  void probe(SiteId site);
  void answered(SiteId site, const Answer& answer);
  void check(SiteId site);
  void check_return(SiteId site);
  void fail(SiteId site, const std::string& what);

  Cluster& cluster_;
  std::function<bool()> are_members_settled_;
  bool is_founded_ = false;
  SiteSet wiped_;
  Time catch_up_;
  Conditions conditions_;
  Expectations expected_;
  Time period_since_ = 0, bound_ = 0;
  Time slowest_write_ = 0, slowest_write_at_ = 0;
  std::array<SiteState, site_slots> sites_{};
  Counts counts_;
};

}  // namespace vigie::sim
