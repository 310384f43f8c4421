// Compares federation time with the clocks of the voting centres (decision 17). It sets the time
// after a reboot, removes small errors, and reports large ones, which an administrator corrects.
#pragma once

#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "actors/host/base/shell.hpp"
#include "actors/host/cluster/peers.hpp"
#include "messages/replies/status.hpp"

namespace vigie::actors {

/// What the voters' clocks show at one instant.
struct ClockReadings {
  std::vector<UtcTime> times;  ///< ascending; of the voters that are heard
  std::size_t voters = 0;

  bool has_majority() const { return times.size() > voters / 2; }
  /// A majority shows this time or a later one. With all of three clocks it is the median, like
  /// latest(). Both need has_majority().
  UtcTime earliest() const { return times[times.size() - 1 - voters / 2]; }
  UtcTime latest() const { return times[voters / 2]; }
  bool is_decided() const { return has_majority() && is_within(latest() - earliest()); }
  /// The time nearest to `time` that no majority contradicts.
  UtcTime nearest(UtcTime time) const;
  std::size_t count_within(UtcTime time, Millis limit) const;
};

class Timekeeping : Part {
 public:
  Timekeeping(Shell& shell, const Peers& peers, Local local)
      : Part(shell), peers_(peers), local_(std::move(local)) {}

  /// Once a second, and when the node enters service.
  void work(Now now, bool is_in_service);
  /// Before a leader stamps its first entry, and before it founds the federation.
  /// @return false while it waits for more clocks, which takes a few seconds at most.
  bool settle(Now now);

  replies::ClockStatus status(Now now) const;
  /// A time that is years ahead would erase every exam.
  bool allows_expiry(Now now) const;
  /// What would bring the federation to the time of the majority; `offset_change` is 0 if it is
  /// there. @param since The first wrong date, as it is shown; 0: only what is surely wrong.
  ClockCorrection correction(Now now, UtcTime since) const;
  /// Proposes it. @param witness The clock of the administrator's machine, which must agree.
  Result<void> correct(Now now, const ClockCorrection& correction, UtcTime witness) const;

 private:
  ClockReadings readings(Now now) const;
  FedTime counted_by(const PeerView& peer, Now now) const;
  FedTime time_after_outage(const ClockReadings& clocks, Now now) const;
  void log_changes(Now now);

  const Peers& peers_;
  Local local_;
  std::optional<BootTime> waits_since_;
  bool was_confirmed_ = false;  ///< by a majority, since this process started
  replies::ClockStatus logged_;
};

}  // namespace vigie::actors
