#include "nodes/office/capacity/replay/staff.hpp"

#include <algorithm>
#include <deque>

namespace vigie::capacity {

Person& add_generalist(Staff& staff) {
  Person person;
  for (const Person& other : staff.readers) person.id = std::max(person.id, other.id);
  ++person.id.value;
  person.name = person.rpps = std::to_string(person.id.value);
  person.roles.add(Role::reader);
  person.privileges = {{Set<Modality>{0xffff}}};
  person.skills = {0xffff};
  return staff.readers.emplace_back(std::move(person));
}

void add_hourly_readers(Staff& staff, SiteId site, UtcTime first_hour,
                        std::span<const int> counts) {
  std::deque<PersonId> resting;
  std::deque<std::size_t> working;  // positions in staff.shifts
  UtcTime hour = first_hour;
  for (const int count : counts) {
    for (; std::ssize(working) > count; working.pop_front()) {
      resting.push_back(staff.shifts[working.front()].person);
    }
    for (; std::ssize(working) < count; resting.pop_front()) {
      if (resting.empty()) resting.push_back(add_generalist(staff).id);
      working.push_back(staff.shifts.size());
      staff.shifts.push_back({resting.front(), site, hour, hour});
    }
    hour = hour + 1_h;
    for (const std::size_t shift : working) staff.shifts[shift].until = hour;
  }
}

}  // namespace vigie::capacity
