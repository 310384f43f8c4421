// The readers of a replay, and when they work.
#pragma once

#include <span>
#include <vector>

#include "messages/types/person.hpp"
#include "messages/types/roster.hpp"

namespace vigie::capacity {

struct Staff {
  std::vector<Person> readers;  ///< with distinct ids
  /// When each is logged in. A reader at site 0 belongs to every provider group.
  std::vector<Shift> shifts;
  /// The roster that the waiting room enforces; usually empty, or a part of `shifts`.
  std::vector<Shift> roster;
};

/// Adds a reader who has every privilege and skill, under an id above those in `staff`.
Person& add_generalist(Staff& staff);

/// Adds generalists at `site`, so that `counts[i]` of them work in the i-th hour from `first_hour`.
/// The reader who has worked longest leaves first.
void add_hourly_readers(Staff& staff, SiteId site, UtcTime first_hour, std::span<const int> counts);

}  // namespace vigie::capacity
