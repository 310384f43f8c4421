// What a key may read, as one value: the table in access.inc, resolved for a person at one time.
// actors/core/room/visibility.hpp applies it to exams, and actors/core/subscription to events.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "messages/types/directory.hpp"
#include "messages/types/protocol/audit.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie {

/// How much of an exam is shown, in ascending order.
enum class Disclosure : std::uint8_t {
  hidden,           ///< not even that it exists
  reason_required,  ///< tracking in lists and events; the exam itself only with a stated reason
  tracking,         ///< numbers, state, times and deliveries; no patient or clinical data
  clinical,         ///< everything
};

/// The default value sees nothing.
struct Viewer {
  KeyId key;
  PersonId person;         ///< with a concentrator's key, the person for whom it asks
  Set<Role> roles;         ///< those that count for reading
  Role role = Role::none;  ///< the one that shows most, for the audit trail
  QueryKinds queries;
  bool follows = false;  ///< may subscribe to Desk::all
  EstablishmentId hospital;
  Disclosure of_hospital = Disclosure::hidden;  ///< the exams of `hospital`
  Disclosure of_others = Disclosure::hidden;
  bool has_caseload = false;  ///< sees their own exams, and any other with a stated reason
  std::string post = {};      ///< of their session, if the caller knows it; for the audit trail
  Role acts_as = Role::none;  ///< Query::role; it grants nothing

  bool may_ask(QueryKind kind) const { return queries.contains(kind); }
  /// For an exam of that hospital, before the caseload and a reason count.
  Disclosure of(EstablishmentId exams_hospital) const {
    return hospital && exams_hospital == hospital ? of_hospital : of_others;
  }
  /// The hospital outside which no exam is shown; 0: the viewer is not limited to one.
  EstablishmentId only_hospital() const {
    return of_others == Disclosure::hidden ? hospital : EstablishmentId{};
  }
};

inline Accessor accessor_of(const Viewer& viewer) {
  return {viewer.person, viewer.key, viewer.role, viewer.post};
}

/// @param roles Those of the person's roles that count.
Viewer viewer_of(const Directory& directory, const Person& person, Set<Role> roles, UtcTime now);
/// @param on_behalf The person for whom a concentrator asks; ignored with any other key.
/// @errors unknown_key: not in the directory, revoked or outside its dates. unauthorised: the
/// concentrator may not ask for that person.
Result<Viewer> viewer_of(const Directory& directory, const PublicKey& key, UtcTime now,
                         PersonId on_behalf = {});

/// Delivery::detail after a timeout. It is stored, so its wording is frozen.
inline constexpr std::string_view unanswered_detail = "no answer in time";
/// Delivery::detail without the hospital's own words, which may name the patient: "AE".
std::string_view delivery_code(std::string_view detail);

}  // namespace vigie
