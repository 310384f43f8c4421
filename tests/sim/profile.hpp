// What a world is like: timings, delays, how bad its network and its disks are, what befalls it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/time.hpp"
#include "messages/types/protocol/wire.hpp"
#include "tests/sim/world.hpp"

namespace vigie::sim {

struct Profile {
  std::string_view name;
  // The nodes' settings (config/settings, same names).
  Millis heartbeat{50}, election_min{300}, election_max{600}, site_unreachable{2000};
  std::size_t inflight_max = 2;
  /// ZMTP heartbeats between nodes, as nodes/site derives them from the timings above.
  Time ping_every = 0, ping_timeout = 0;
  // Between centres, one way.
  Time delay = 200 * us, jitter = 300 * us;
  /// The last centre is overseas: this far from the others.
  Time overseas_delay = 0;
  /// Of a million frames. A TCP connection loses none: they come late.
  std::uint32_t loss = 0, duplicated = 0, reordered = 0;
  bool tcp = true;  ///< in order, nothing lost within a connection
  // A sync takes this long.
  Time sync_min = 200 * us, sync_max = 4 * ms;
  Time fault_every = 35 * second;  ///< on the average
  bool rots = false;               ///< storage: more faults of disks
  // Small, so that minutes have what takes hours: snapshots, compaction, exams that close.
  std::size_t snapshot_log_bytes = 48 * 1024, trailing_bytes = 8 * 1024;
  Millis close_after{120'000};
  /// Clocks run up to this much too fast or too slow: parts of a million.
  std::int64_t drift = 50'000;
};

/// @return nothing for an unknown name.
std::optional<Profile> profile_named(std::string_view name);
const std::vector<std::string_view>& profile_names();

/// Nine centres have the real service's shape: the last two are learners. Otherwise all vote.
constexpr int voters_of(int sites) { return sites == 9 ? 7 : sites; }

/// Whether a centre that is cut off works alone.
enum class LocalRoom {
  never,
  as_released,  ///< with the default timers, which few faults outlast
  often,        ///< with short timers, and a centre that is cut off on purpose
};

struct Options {
  std::uint64_t seed = 1;
  Profile profile;
  int sites = 3;
  Time faults_for = 10 * minute;            ///< safety mode: faults all along
  std::set<std::uint32_t> without;          ///< numbers of faults left out, for minimising
  std::string trace;                        ///< file; empty: none
  LocalRoom local_room = LocalRoom::never;  ///< in a random run, run() sets it from the seed
  bool leader_kills_only = false;  ///< failover campaign: kill -9 of the leader, nothing else
  std::string directed;            ///< name of a directed run; empty: random faults
  bool people_stop = false;        ///< the liveness mode (stopped_people.hpp)
  std::string hidden_wait;         ///< in that mode, as if the table of waits lacked this row
  Level level = level_max;         ///< the highest that the run reaches
  Time upgraded_at = 0;            ///< in a random run, run() sets it from the seed
};

/// That of release 0.4.0.
inline constexpr Level previous_level{12};
/// The highest level that the nodes can apply at that time.
inline Level level_at(const Options& options, Time now) {
  return now < options.upgraded_at ? std::min(previous_level, options.level) : options.level;
}

/// Three of four seeds work alone often.
LocalRoom local_room_of(const Options& options);
/// The centre that those seeds cut off.
SiteId lone_site_of(const Options& options);
/// One seed in seven has supervised readers, and clients that send any command in any state.
inline bool has_erratic_users(const Options& options) {
  return options.seed % 7 == 0 && options.directed.empty() && !options.leader_kills_only;
}

}  // namespace vigie::sim
