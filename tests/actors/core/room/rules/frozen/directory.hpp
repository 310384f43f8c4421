// The directory with which a frozen history begins (history.hpp).
#pragma once

#include <bit>

#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test::frozen {

inline constexpr PersonId p_auditor{15}, p_board{16}, p_admin_2{17}, p_assistant_edouard{18};

inline PublicKey key_bytes(std::uint32_t number) {
  return {1, static_cast<std::uint8_t>(number), static_cast<std::uint8_t>(number >> 8)};
}

inline void add_people(Directory& d) {
  for (const Person& added :
       {person(p_auditor, "auditor", Role::auditor), person(p_board, "board", Role::board, lyon),
        person(p_admin_2, "admin-2", Role::administrator),
        person(p_assistant_edouard, "assistant-edouard", Role::assistant, {}, edouard)}) {
    d.people.push_back(added);
    d.keys.push_back({key_of(added.id), {}, added.id, {}});
  }
  for (Key& key : d.keys) key.key = key_bytes(key.id.value);
  for (Site& site : d.sites) site.node_key = key_bytes(site.id.value);
  // Only the second administrator's key never expires.
  std::ranges::find(d.keys, p_admin, &Key::person)->until = UtcTime{1'800'000'000'000};
  std::ranges::find(d.people, p_bruno, &Person::id)->privileges = {
      {set_of(Modality::ct), {}, {}, PrivilegeStatus::supervised}};
}

inline const Directory& directory() {
  static const Directory made = [] {
    Directory d = three_centres();
    add_people(d);
    d.engines = {{"triage", 3, {{"bleed", Urgency::p1}}}};
    d.rules.keep_closed = 90;
    d.protocols[0].injection = Injection::yes;
    d.protocols[1].region = Region::head;
    d.protocols[2].region = Region::spine;
    d.protocols[2].collegial = true;
    d.agreements.push_back(agreement("cr", {timone}, set_of(Modality::cr), everyone_group));
    d.agreements.back().regulation = Regulation::after;
    d.sites[2].enrolled = {{"P0"}, {"P1"}, {"P2"}};
    VIGIE_ASSERT(d.normalise());
    return d;
  }();
  return made;
}

/// Each person has one role.
inline Role role_of(PersonId who) {
  return static_cast<Role>(std::countr_zero(directory().person(who)->roles.bits));
}

}  // namespace vigie::room::test::frozen
