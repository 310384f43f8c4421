// What the stories of three centres ask again and again.
#pragma once

#include <algorithm>
#include <string>

#include "tests/actors/host/cluster.hpp"

namespace vigie::actors::test {

inline Submit one(const std::string& number) { return {{order(number)}, "MSG-" + number}; }

/// Cancelled exams close after a second: no hospital has a recipient whose notice they wait for.
inline void close_exams_quickly(Directory& directory) {
  directory.rules.close_after = 1_s;
  for (Establishment& hospital : directory.establishments) hospital.recipients.clear();
}

inline std::size_t exams_numbered(const Host& host, const std::string& number) {
  std::size_t n = 0;
  for (const auto& [id, slot] : host.room().state().exams().slots()) {
    n += slot.record.request.key.number == number;
  }
  return n;
}

inline ExamState state_of(const Host& host, ExamId exam) {
  const Exam* found = host.room().state().exams().find(exam);
  return found ? found->state : ExamState::none;
}

inline bool is_unreachable(const Host& host, SiteId site) {
  const auto& lost = host.room().state().scalars().unreachable;
  return std::find(lost.begin(), lost.end(), site) != lost.end();
}

inline SiteId third_site(SiteId a, SiteId b) {
  return {static_cast<std::uint16_t>(lyon.value + bordeaux.value + marseille.value - a.value -
                                     b.value)};
}

/// Each of the three centres says so of each.
inline bool all_in_service(Cluster& c) {
  for (const SiteId by : three_sites) {
    for (const SiteId site : three_sites) {
      if (!c.host(by).is_in_service(site)) return false;
    }
  }
  return true;
}

/// A frame as `from` would send it to `to` now.
inline codec::PeerFrame frame_of(Cluster& c, SiteId from, SiteId to) {
  const auto& known = c.host(to).peers().at(from);
  codec::PeerFrame frame;
  frame.header.federation = codec::federation_hash("test");
  frame.header.instance = known.memory.instance;
  frame.header.boot = known.memory.boot;
  frame.header.site = from;
  return frame;
}

}  // namespace vigie::actors::test
