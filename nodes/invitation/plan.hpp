// Plans an invitation, for `vigie invite` and the administrator's screen.
#pragma once

#include <string>
#include <vector>

#include "messages/types/base/result.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie::invitation {

/// As the administrator typed it. Only a new person needs more than `person`.
struct Invitee {
  std::string person;  ///< a whole name, or an id
  std::string rpps, centre;
  std::string modalities;       ///< such as "CT, MR"; empty: CT, MR, CR and DX
  std::string regulator_until;  ///< the end of their qualification; empty: no regulator
  std::string roles = {};       ///< such as "requester" or "reader, duty_head"; empty: reader
  std::string hospital = {};    ///< to which they are limited
  std::string area = {};        ///< an agency's
};

struct Plan {
  std::vector<Command> commands;  ///< for an administrator's session, in this order
  Person person;
  std::string path;  ///< the link without the board's address; it contains the secret
  UtcTime until;
};

/// Adds the person if they are new, and revokes their earlier invitations.
/// @errors bad_value, with a text that names the field.
Result<Plan> plan(const Directory& directory, const Invitee& invitee, UtcTime now);

}  // namespace vigie::invitation
