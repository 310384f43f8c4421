// Federation time at one node (design D3): a known time, plus the time that this machine has run
// since. After a reboot the node does not know how long it was down, so its time is a guess until
// Timekeeping sets it. This class reads no clock.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "messages/types/base/time.hpp"
#include "messages/types/node/time_scale.hpp"

namespace vigie::actors {

struct Now {
  BootTime boot;
  UtcTime utc;
  /// Time that a test has skipped (tests/support/clock.py); otherwise 0. It counts for deadlines,
  /// and not for leases or elections, as if every connection had stayed up meanwhile.
  Millis skipped = {};

  /// What federation time is counted by.
  BootTime elapsed() const { return boot + skipped; }
};

/// Two times that differ by no more than this agree.
inline constexpr Millis clock_tolerance = 1_min;
constexpr bool is_within(Millis difference, Millis limit = clock_tolerance) {
  return difference <= limit && 0_ms - difference <= limit;
}

/// Timestamps after the result were made by a clock that is `error` ahead of `now`. The margin
/// spares the deadlines that were set while the clock was still right.
template <class Time>
constexpr Time surely_wrong_from(Time now, Millis error) {
  return now + error / 8;
}

/// Which federation time it was at which boot time of which run of this machine. Kept in the
/// journal, so that a process that restarts goes on as if it had not.
struct ClockMark {
  std::string machine_boot;  ///< /proc/sys/kernel/random/boot_id
  BootTime boot;
  FedTime at;
  FedTime alone_since = {};  ///< in a local room: the first timestamp of this run

  std::string text() const;
  /// Nothing for what text() did not write.
  static std::optional<ClockMark> parse(std::string_view text);
};

class FederationClock {
 public:
  /// @param machine_boot Identity of this run of the machine; empty: unknown.
  /// @param mark ClockMark::text() as last written; empty: none.
  /// @param newest Newest stamp in the room and the log; 0: none.
  FederationClock(std::string machine_boot, std::string_view mark, FedTime newest, Now now);

  /// Never before the newest stamp.
  FedTime at(Now now) const;
  bool is_guess() const { return is_guess_; }
  /// Can one machine's clock be believed if it shows `wall`? Only within a week after the log.
  bool is_plausible(FedTime wall) const;
  /// Takes `wall` for the guess if it is plausible, and otherwise assumes no downtime.
  void guess(FedTime wall, Now now);
  /// Ends the guess, like the next two.
  void set(FedTime time, Now now);
  /// The newest stamp is a recent one.
  void trust_log();
  /// For a local room, which has nobody to ask.
  void set_alone(FedTime time, Now now);
  /// After a step back, at() stands still until it has caught up with the newest stamp.
  void slew(Millis by) { base_ = base_ + by; }
  /// The log holds an entry stamped so.
  void heard(FedTime stamp, Now now);
  /// Converts a local room's timestamps to those of the shared room, whose time is `shared`.
  ClockStep step_to(FedTime shared, Now now) const;
  /// To be written with the entries at hand. Empty for a guess, and within a second of the last.
  std::string mark(Now now);

 private:
  FedTime counted(Now now) const;

  std::string machine_boot_;
  FedTime newest_;  ///< stamp in the log
  FedTime base_;    ///< it was this
  BootTime since_;  ///< at this boot time
  bool is_guess_ = true;
  Millis guessed_downtime_;
  FedTime alone_since_;
  BootTime marked_;
};

}  // namespace vigie::actors
