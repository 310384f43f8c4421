// A directory of the size that is promised, for the tests of the room and of the host.
#pragma once

#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {

/// The key of the added person with that number, from 0 on.
inline PublicKey added_key(std::uint32_t number) {
  return {0xee, static_cast<std::uint8_t>(number), static_cast<std::uint8_t>(number >> 8)};
}

/// Adds 1,000 hospitals and 10,000 requesters, each with a key.
inline void make_national(Directory& d) {
  constexpr std::uint32_t first_id = 100'000;
  for (std::uint32_t i = 0; i < 1000; ++i) {
    const std::string name = "centre-hospitalier-" + std::to_string(i);
    d.establishments.push_back(hospital({first_id + i}, name, rhone, {lyon, marseille}));
    d.entities.push_back({{first_id + i}, name, {}});
  }
  for (std::uint32_t i = 0; i < 10'000; ++i) {
    const PersonId id{first_id + i};
    d.people.push_back(person(id, "Dr Urgentiste " + std::to_string(i), Role::requester, {},
                              {first_id + i % 1000}));
    d.keys.push_back({key_of(id), added_key(i), id, {}});
  }
  EXPECT_TRUE(d.normalise());
}

}  // namespace vigie::room::test
