#include "actors/host/local/confirmation.hpp"

namespace vigie::actors {
namespace {

Role leading_role(const Person& person, Set<Role> roles, SiteId centre) {
  if (roles.contains(Role::site_lead) && person.site == centre) return Role::site_lead;
  return roles.contains(Role::duty_head) ? Role::duty_head : Role::none;
}

}  // namespace

std::set<PersonId> connected_confirmers(const Host& shared) {
  std::set<PersonId> confirmers;
  for (const auto& [person, roles] : shared.connected_people()) {
    if (leading_role(*person, roles, shared.settings().self) == Role::none) continue;
    confirmers.insert(person->id);
  }
  return confirmers;
}

Role confirming_role(const Host& shared, const Viewer& viewer, Millis awaited_for) {
  const Key* key = shared.directory().key(viewer.key);
  const Person* person = shared.directory().person(viewer.person);
  if (!key || !person) return Role::none;
  const Set<Role> roles = roles_through(*key, *person);
  const Role leading = leading_role(*person, roles, shared.settings().self);
  if (leading != Role::none || !roles.contains(Role::reader)) return leading;
  const bool is_left_to_readers =
      awaited_for >= confirmer_timeout || connected_confirmers(shared).empty();
  return is_left_to_readers ? Role::reader : Role::none;
}

}  // namespace vigie::actors
