// A Cluster whose links and disks take simulated time. The same seed gives the same run.
#pragma once

#include <map>
#include <random>

#include "tests/actors/core/replica/cluster.hpp"

namespace vigie::replica {

/// A timing profile of site.toml, and the one-way delay of its links.
struct Network {
  Millis heartbeat, election_min;
  Millis delay_min, delay_max;
};
inline constexpr Network lan{50_ms, 300_ms, 1_ms, 1_ms};
inline constexpr Network wan{100_ms, 1_s, 10_ms, 10_ms};
inline constexpr Network jittery_wan{100_ms, 1_s, 1_ms, 30_ms};
inline constexpr Network overseas{250_ms, 3_s, 110_ms, 110_ms};

class DelayedCluster {
 public:
  DelayedCluster(int voters, const Network& network, std::uint64_t seed)
      : c(voters, 0,
          [&](Config& config) {
            config.heartbeat = network.heartbeat;
            config.election_min = network.election_min;
            config.election_max = network.election_min * 2;
          }),
        voters_(voters),
        network_(network),
        random_(seed) {
    for (int n = 1; n <= voters; ++n) {
      c.site(n).start(random_(), c.now());
      c.hold_disk(n);
      write_time[n] = 2_ms;
    }
  }

  /// @return how long it took until `is_done`; more than `limit` if it never was.
  Millis run_until(const std::function<bool()>& is_done, Millis limit) {
    const BootTime begun = c.now();
    while (c.now() - begun <= limit && !is_done()) step(begun + limit + 1_ms);
    return c.now() - begun;
  }
  /// Until a leader has committed.
  Millis run_until_settled(Millis limit) {
    return run_until([&] { return c.leader() && c[c.leader()].is_settled_leader(); }, limit);
  }
  void run(Millis span) {
    for (const BootTime end = c.now() + span; c.now() < end;) step(end);
  }
  const Network& network() const { return network_; }
  std::int64_t below(std::int64_t bound) {
    return static_cast<std::int64_t>(random_() % static_cast<std::uint64_t>(bound));
  }

  Cluster c;
  std::map<int, Millis> write_time;  ///< a disk syncs all that waited when it began
  std::int64_t bytes_per_ms = 0;     ///< if set, Appends queue, and other messages overtake them
  std::int64_t messages = 0;         ///< sent so far

 private:
  struct Sync {
    BootTime done;
    std::size_t writes = 0;
  };
  void step(BootTime end) {
    c.pass(std::max(0_ms, schedule(end) - c.now()));
    while (!wire_.empty() && wire_.begin()->first <= c.now()) {
      const Envelope e = wire_.extract(wire_.begin()).mapped();
      if (c.site(e.message.to.value).is_up()) c.step(e.message.to.value, e.from.value, e.message);
    }
    for (int n = 1; n <= voters_; ++n) {
      if (!c.site(n).is_up()) continue;
      if (c[n].next_deadline() <= c.now()) c.tick(n);
      Sync& sync = syncs_[n];
      for (; sync.writes > 0 && sync.done <= c.now(); --sync.writes) c.sync_one(n);
    }
  }
  /// Starts the waiting messages and writes. @return the time of the next event, at most `due`.
  BootTime schedule(BootTime due) {
    for (const Envelope& e : c.net()) wire_.emplace(arrival(e), e);
    messages += std::ssize(c.net());
    c.net().clear();
    for (int n = 1; n <= voters_; ++n) {
      if (!c.site(n).is_up()) continue;
      Sync& sync = syncs_[n];
      if (sync.writes == 0) sync = {c.now() + write_time[n], c.site(n).writes.size()};
      if (sync.writes > 0) due = std::min(due, sync.done);
      due = std::min(due, c[n].next_deadline());
    }
    return wire_.empty() ? due : std::min(due, wire_.begin()->first);
  }
  BootTime arrival(const Envelope& e) {
    const Millis jitter{below((network_.delay_max - network_.delay_min).value + 1)};
    BootTime sent = c.now();
    if (const auto* append = body<Append>(e); append != nullptr && bytes_per_ms > 0) {
      std::int64_t bytes = 0;
      for (const LogEntry& entry : append->entries) bytes += std::ssize(entry.payload.bytes());
      BootTime& free_at = link_free_at_[{e.from, e.message.to}];
      sent = free_at = std::max(free_at, sent) + Millis{bytes / bytes_per_ms};
    }
    return sent + network_.delay_min + jitter;
  }

  int voters_;
  Network network_;
  std::mt19937_64 random_;
  std::multimap<BootTime, Envelope> wire_;
  std::map<std::pair<SiteId, SiteId>, BootTime> link_free_at_;
  std::map<int, Sync> syncs_;
};

}  // namespace vigie::replica
