// The lasting faults: broken links, a thin line and very slow disks. They last long enough for the
// liveness check (service_check.hpp) to judge the service while they are in force.
#include <algorithm>

#include "tests/sim/nemesis.hpp"

namespace vigie::sim {
namespace {

/// Enough for the centre to lead: its traffic grows with its peers and with the heartbeat rate.
std::int64_t thin_line_bits_per_second(const Options& options, std::uint64_t random_bits) {
  const std::int64_t for_timing = options.profile.election_min < 1_s ? 8 : 1;
  return (128'000 * (options.sites - 1) * for_timing) << (random_bits % 3);
}

}  // namespace

void Nemesis::block(std::size_t fault, SiteId from, SiteId to) {
  town_.network.block(from, to, true);
  blocks_[fault].emplace_back(from, to);
}

bool Nemesis::strike_lasting(const Fault& fault, SiteId at) {
  const auto place = static_cast<std::size_t>(&fault - faults_.data());
  const SiteId other = fault.b == at ? fault.a : fault.b;
  switch (fault.kind) {
    case FaultKind::leader_link:
      cut(place, at, other);
      cut(place, other, at);
      return true;
    case FaultKind::one_way_link:
      fault.x & 1 ? block(place, at, other) : block(place, other, at);
      return true;
    case FaultKind::blocked_port:
      for (std::uint16_t i = 1; i < town_.centres.size(); ++i) {
        if (i != at.value) block(place, {i}, at);
      }
      return true;
    case FaultKind::thin_line:
      return strike_thin_line(fault);
    default:
      strike_slow_disks(fault, at);
      return true;
  }
}

bool Nemesis::strike_thin_line(const Fault& fault) {
  if (town_.network.thin_site()) return false;
  thin_line_fault_ = &fault;
  const Time delay = std::min(options_.profile.election_min.value * ms * 3 / 10, 300 * ms);
  town_.network.throttle(fault.a, thin_line_bits_per_second(options_, fault.x),
                         delay >> ((fault.x >> 8) % 4));
  return true;
}

/// The leader's disk and about three quarters of the others. Half of the time an election follows.
void Nemesis::strike_slow_disks(const Fault& fault, SiteId leader) {
  Chance chance(fault.x);
  const Time write_time = chance.between(1 * second, 5 * second);
  for (std::uint16_t i = 1; i <= town_.sites; ++i) {
    if (i == leader.value || chance.percent(75))
      town_.centre({i}).platter().write_time = write_time;
  }
  if (chance.percent(50)) town_.centre(leader).crash(3 * second);
}

}  // namespace vigie::sim
