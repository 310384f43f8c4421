// The parts of a directory that older nodes do not know. Such a node ignores a field that it cannot
// decode, and lets a role that it does not know see every patient.
#include <algorithm>
#include <map>

#include "messages/types/directory.hpp"

namespace vigie {

std::string level_9_feature(const Directory& directory) {
  if (directory.rules.need_to_know) return "need_to_know";
  if (directory.rules.keep_closed > 0) return "keep_closed";
  if (directory.rules.second_factor) return "second_factor";
  for (const Person& person : directory.people) {
    if (person.roles.contains(Role::auditor)) return "the role auditor";
    if (person.roles.contains(Role::board)) return "the role board";
  }
  for (const Key& key : directory.keys) {
    if (key.role != Role::none) return "the role of key " + std::to_string(key.id.value);
  }
  for (const Site& site : directory.sites) {
    if (!site.display_name.empty()) return "display_name";
    if (site.works_alone != WorksAlone::confirm) return "works_alone";
  }
  for (const Establishment& hospital : directory.establishments) {
    if (hospital.images_from_pacs) return "images_from_pacs";
    if (!hospital.display_name.empty()) return "display_name";
    if (!hospital.address.empty()) return "a hospital's address";
  }
  return {};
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

Result<void> check_level(const Directory& directory, Level level) {
  const std::string current = std::to_string(level.value);
  const std::string feature = level < Level{9} ? level_9_feature(directory) : std::string();
  if (!feature.empty())
    return error_of(Errc::level_too_low, Why::needs_level_9, {feature, current});
  if (level < Level{11} && needs_level_11(directory))
    return error_of(Errc::level_too_low, Why::needs_level_11, {"procedure_codes", current});
  if (level >= Level{10} || !needs_level_10(directory)) return {};
  return error_of(Errc::level_too_low, Why::needs_level_10, {"injection", current});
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
