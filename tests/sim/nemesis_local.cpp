// The faults that make one centre work alone, and those that strike during its return.
#include <algorithm>

#include "tests/sim/nemesis.hpp"

namespace vigie::sim {

void draw_local_faults(const Options& options, std::vector<Fault>& faults) {
  if (local_room_of(options) != LocalRoom::often) return;
  Chance chance(options.seed ^ 0x6c6f63616c726f6fu);
  const auto add = [&](FaultKind kind, Time at, Time span) {
    const auto number = static_cast<std::uint32_t>(faults.size());
    faults.push_back({number, kind, at, span, lone_site_of(options), {}, chance.draw()});
  };
  // A short run keeps a third of its time for the return.
  const Time longest = std::min(60 * second, options.faults_for / 2);
  Time at = 8 * second + chance.between(0, std::min(30 * second, options.faults_for / 6));
  while (at + longest / 2 < options.faults_for) {
    const Time span = chance.between(longest * 2 / 3, longest);
    add(chance.percent(75) ? FaultKind::centre_alone : FaultKind::others_down, at, span);
    if (chance.percent(35)) add(FaultKind::crash_alone, at + chance.between(0, span), 1 * second);
    if (chance.percent(50)) add(FaultKind::crash_in_return, at, 1 * second);
    if (chance.percent(50))
      add(FaultKind::second_cut, at + span, chance.between(2 * second, 25 * second));
    if (chance.percent(25)) add(FaultKind::restored_copy, at + span - second, 35 * second);
    const Time period = chance.percent(35) ? chance.between(10 * second, 30 * second) : 0;
    for (Time after = period; period > 0 && after < 80 * second; after += period)
      add(FaultKind::link_drop, at + span + after, chance.between(2 * second, 6 * second));
    at += span + chance.between(90 * second, 300 * second);
  }
}

void Nemesis::strike_local(const Fault& fault) {
  const auto place = static_cast<std::size_t>(&fault - faults_.data());
  Centre& centre = town_.centre(fault.a);
  switch (fault.kind) {
    case FaultKind::centre_alone: {
      // Mostly both ways. A centre that only cannot hear still gets its proposals committed.
      const std::uint64_t ways = fault.x % 6;
      isolate(place, fault.a, ways != 0, ways != 1);
      return count(fault.kind);
    }
    case FaultKind::link_drop:
      isolate(place, fault.a, true, true);
      return count(fault.kind);
    case FaultKind::restored_copy:
      if (centre.local_host()) strike_data(fault, fault.a);
      return;
    case FaultKind::others_down:
      for (std::uint16_t i = 1; i <= town_.sites; ++i) {
        if (i != fault.a.value) town_.centre({i}).crash(fault.span);
      }
      return count(fault.kind);
    case FaultKind::crash_alone:
      if (centre.local_host()) count(fault.kind);
      centre.crash(fault.span);
      if (fault.x % 3 == 0) centre.lose_local_data();
      return;
    case FaultKind::crash_in_return:
      return centre.at_local_failpoint(1 + fault.x % 6, [this] {
        count(FaultKind::crash_in_return);
        return true;
      });
    default:
      // Up to a round trip later, so that the cut can lose an import or only its answer.
      return centre.at_local_failpoint(1 + fault.x % 3, [this, place, random_bits = fault.x >> 8] {
        const Profile& p = options_.profile;
        const Time round = 2 * (p.delay + p.overseas_delay + p.sync_max);
        const auto after = static_cast<Time>(random_bits % static_cast<std::uint64_t>(round));
        town_.world.at(town_.world.now() + after, *this, cut_now, place);
        return false;
      });
  }
}

void Nemesis::cut_again(const Fault& fault) {
  const auto place = static_cast<std::size_t>(&fault - faults_.data());
  count(fault.kind);
  isolate(place, fault.a, fault.x & 128, true);
  town_.world.at(town_.world.now() + fault.span, *this, end, place);
}

}  // namespace vigie::sim
