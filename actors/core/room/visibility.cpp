#include "actors/core/room/visibility.hpp"

namespace vigie::room {

Visibility sight_of(const Directory& directory, const PublicKey& bytes) {
  if (directory.version == 0) return Visibility::all;  // nobody is known yet, and nothing is there
  const Key* key = directory.key_with(bytes);
  if (!key || key->revoked) return Visibility::nothing;
  const Person* person = directory.person(key->person);
  if (!person) return key->node ? Visibility::all : Visibility::nothing;
  const auto limited = Set<Role>::of(Role::agency, Role::support, Role::requester,
                                     Role::technologist, Role::gateway);
  const bool has_another = (person->roles.bits & ~limited.bits) != 0;
  if (has_another) return Visibility::all;
  if (person->roles.contains(Role::agency)) return Visibility::figures;
  if (person->roles.contains(Role::support)) return Visibility::unclinical;
  return person->establishment ? Visibility::own : Visibility::all;
}

bool may_follow(const Directory& directory, const PublicKey& key) {
  const Visibility sight = sight_of(directory, key);
  return sight == Visibility::all || sight == Visibility::own;
}

EstablishmentId hospital_of(const Directory& directory, const PublicKey& bytes) {
  if (sight_of(directory, bytes) != Visibility::own) return {};
  return directory.person(directory.key_with(bytes)->person)->establishment;
}

bool is_seen(const Exam& exam, EstablishmentId hospital) {
  return !hospital || exam.request.establishment == hospital;
}

}  // namespace vigie::room
