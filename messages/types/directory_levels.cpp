// The fields of a directory that came with levels 9 to 11. Only the replay of older logs and the
// stored formats ask about them.
#include <algorithm>
#include <map>

#include "messages/types/directory.hpp"

namespace vigie {

bool needs_level_9(const Directory& directory) {
  const Rules& rules = directory.rules;
  if (rules.need_to_know || rules.keep_closed > 0 || rules.second_factor) return true;
  for (const Person& person : directory.people) {
    if (person.roles.contains(Role::auditor) || person.roles.contains(Role::board)) return true;
  }
  for (const Site& site : directory.sites) {
    if (!site.display_name.empty() || site.works_alone != WorksAlone::confirm) return true;
  }
  for (const Establishment& one : directory.establishments) {
    if (one.images_from_pacs || !one.display_name.empty() || !one.address.empty()) return true;
  }
  return std::ranges::any_of(directory.keys, [](const Key& key) { return key.role != Role::none; });
}

bool needs_level_10(const Directory& directory) {
  return std::ranges::any_of(directory.protocols, [](const Protocol& protocol) {
    return protocol.injection != Injection::unknown;
  });
}

void inherit_injections(const Directory& live, Directory& wanted) {
  for (Protocol& protocol : wanted.protocols) {
    const Protocol* known = live.protocol(protocol.code);
    // A renamed protocol may inject now, and a stale "no" would hide its warnings.
    const bool is_kept =
        known && (known->injection == Injection::yes || known->name == protocol.name);
    protocol.injection = is_kept ? known->injection : Injection::unknown;
  }
}

bool needs_level_11(const Directory& directory) {
  return std::ranges::any_of(directory.protocols,
                             [](const auto& one) { return !one.procedure_codes.empty(); });
}

void inherit_procedure_codes(const Directory& live, Directory& wanted) {
  for (Protocol& protocol : wanted.protocols) {
    const Protocol* known = live.protocol(protocol.code);
    protocol.procedure_codes = known ? known->procedure_codes : std::vector<std::string>{};
  }
}

void drop_level_9_fields(Directory& directory) {
  directory.rules.need_to_know = directory.rules.second_factor = false;
  directory.rules.keep_closed = 0;
  for (Key& key : directory.keys) key.role = Role::none;
  for (Site& site : directory.sites) {
    site.display_name.clear();
    site.works_alone = WorksAlone::confirm;
  }
  directory.swaps.clear();
  for (Establishment& hospital : directory.establishments) {
    hospital.display_name.clear();
    hospital.address.clear();
    hospital.images_from_pacs = false;
  }
}

void inherit_level_9_fields(const Directory& live, Directory& wanted) {
  Rules& rules = wanted.rules;
  rules.need_to_know = rules.need_to_know || live.rules.need_to_know;
  rules.second_factor = rules.second_factor || live.rules.second_factor;
  if (rules.keep_closed == 0) rules.keep_closed = live.rules.keep_closed;
  std::map<PublicKey, Role> limited;
  for (const Key& key : live.keys) {
    if (key.role != Role::none) limited.emplace(key.key, key.role);
  }
  for (Key& key : wanted.keys) {
    const auto known = limited.find(key.key);
    if (known != limited.end() && key.role == Role::none) key.role = known->second;
  }
  for (Site& site : wanted.sites) {
    const Site* known = live.site(site.id);
    if (known && site.display_name.empty()) site.display_name = known->display_name;
    if (known && site.works_alone == WorksAlone::confirm) site.works_alone = known->works_alone;
  }
  for (Establishment& hospital : wanted.establishments) {
    const Establishment* known = live.establishment(hospital.id);
    if (!known) continue;
    if (hospital.display_name.empty()) hospital.display_name = known->display_name;
    if (hospital.address.empty()) hospital.address = known->address;
    hospital.images_from_pacs = hospital.images_from_pacs || known->images_from_pacs;
  }
}

}  // namespace vigie
