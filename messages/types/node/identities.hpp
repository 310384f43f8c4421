// The history of the directory's ids, from level 10 on. An id names one person or hospital for
// ever.
//
// A person who leaves stays listed, without roles. A name, number or letterhead that is replaced or
// removed is appended to Directory::former. A report stores how long that list was when it was
// signed, so the first later entry for its signer is the identity that it was signed with. Reports
// from before level 10 have revision 0, and so keep the identities of the day of the upgrade.
#pragma once

#include <cstdint>

#include "messages/types/directory.hpp"
#include "messages/types/node/applied.hpp"

namespace vigie {

/// As it was at that Directory::revision(), or else when it was removed. The name is empty if it is
/// not known. Cost: linear in Directory::former.
PartyIdentity identity_of(const Directory& directory, PersonId id, std::uint16_t revision);
PartyIdentity identity_of(const Directory& directory, EstablishmentId id, std::uint16_t revision);
PartyIdentity identity_of(const Directory& directory, SiteId id, std::uint16_t revision);

/// Sets the author and the hospital of a job that has its record.
void set_identities(DeliveryJob& job, const Directory& directory, PersonId author,
                    std::uint16_t revision);

/// An id that no person, or no hospital, has ever had. 0: there is none above those in use.
std::uint32_t unused_id(const Directory& directory, PartyKind kind);

/// Makes `wanted` the successor of `live`: the people whom it omits are retired, revoked keys stay
/// revoked, and replaced identities are recorded. Both are normalised, also afterwards.
/// @param level The room's. Below 10 nothing is kept; from 12 an omitted revoked key stays listed.
/// @errors bad_value: an id would name another person or hospital. limit_reached.
Result<void> keep_history(const Directory& live, Directory& wanted, Level level, UtcTime now);

/// Removes the person's roles and shifts and revokes their keys. The version rises unless they had
/// already left. @errors unknown_person. bad_value: it is the last administrator.
/// @param sender See keep_administrator().
Result<void> retire_person(Directory& directory, PersonId id, UtcTime now, KeyId sender = {});

/// What files and spreadsheets list.
Directory without_retired(Directory directory);

/// An upper bound of their encoded size, which limits::former_identities_bytes applies to.
std::size_t encoded_bytes(const std::vector<PartyIdentity>& identities);

}  // namespace vigie
