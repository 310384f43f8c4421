// The liveness oracle: which centres must be in service, and which cannot be. It looks only at the
// simulated network and machines, never at what a node believes.
#pragma once

#include <array>
#include <bitset>
#include <cstddef>

namespace vigie::sim {

inline constexpr std::size_t site_slots = 16;
using SiteSet = std::bitset<site_slots>;  ///< by site number

struct Topology {
  SiteSet voters;
  SiteSet running;  ///< has a process, which is not paused
  SiteSet healthy;  ///< running, and no fault of its own excuses it
  SiteSet wiped;    ///< lost its data and has not rejoined: its vote must not count
  /// `open[a][b]`: frames from a can reach b.
  std::array<SiteSet, site_slots> open{};
  /// The open links that have no added delay or loss.
  std::array<SiteSet, site_slots> good{};
  bool operator==(const Topology&) const = default;
};

/// A centre in neither of the first two sets may or may not work, for example behind two relays.
struct Expectations {
  /// Has a good two-way path, direct or through one healthy voter, to every voter that could lead;
  /// and so has a quorum of healthy voters.
  SiteSet in_service;
  /// Is not running, or cannot exchange frames with a quorum through any number of other centres.
  SiteSet out_of_service;
  /// The centres of `in_service` that need a relay to reach some voter.
  SiteSet relayed;
};

Expectations expectations_of(const Topology& topology);

}  // namespace vigie::sim
