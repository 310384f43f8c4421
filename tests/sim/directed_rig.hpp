// What directed runs share: a founded cluster under the liveness check, and ways to wait and to
// fill it with data. After the first violation every step does nothing, so a run needs no error
// handling.
#pragma once

#include <functional>
#include <string>

#include "tests/sim/service_check.hpp"
#include "tests/sim/simulation.hpp"

namespace vigie::sim {

inline constexpr std::int64_t line_bits_per_second = 256'000;
inline constexpr Time line_delay = 300 * ms;
inline constexpr std::size_t order_bytes = 8'000;

inline std::string seconds_text(Time span) {
  return std::to_string(span / second) + "." + std::to_string(span % second / (second / 10)) + "s";
}

class NoInvariants final : public Watch {
  void started(SiteId, const replica::Start&) override {}
  void synced(SiteId, const WriteMark&) override {}
  void applied(SiteId, const actors::Host&, const AppliedBatch&) override {}
  void acted(SiteId, const actors::Host&) override {}
  void peer_frame(SiteId, SiteId, const codec::PeerFrame&, const Promise&) override {}
  void ended(SiteId) override {}
  void delivered(SiteId, const DeliveryJob&) override {}
};

class DirectedRig {
 public:
  /// Runs until the cluster has a leader and the newest level. @param watch As for Cluster.
  explicit DirectedRig(const Options& options, Watch* watch = nullptr);

  bool is_ok() const { return !cluster.findings.any(); }
  Time now() const { return cluster.world.now(); }
  void pass(Time span) { cluster.run_until(now() + span); }
  /// Runs until `is_done`. It is a violation if that takes longer than `limit`.
  /// @return the time taken.
  Time await(const std::string& what, Time limit, const std::function<bool()>& is_done);
  void require(bool is_met, const std::string& otherwise);

  /// The highest-numbered centre that does not lead: the overseas one, if there is one.
  SiteId follower() const;
  /// Only while is_ok(), and the centre runs.
  const actors::Host& host(SiteId site) { return *cluster.centre(site).host(); }
  void isolate(SiteId site, bool on);
  /// Submits `command` at `site`, and waits until it is accepted.
  Answer commit(SiteId site, Command command);
  /// A new order with `bytes` of incompressible text.
  Submit order(std::size_t bytes);
  /// Repeats one order, which grows the log but not the room, until a snapshot covers the present.
  void force_snapshot(SiteId leader);

  /// @param measured For the run's line of output.
  Outcome finish(std::string measured);

  Cluster cluster;
  ServiceCheck service;

 private:
  std::uint64_t orders_ = 0;
};

}  // namespace vigie::sim
