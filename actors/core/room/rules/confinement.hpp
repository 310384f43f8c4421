// An assistant or auditor with an `establishment` acts for that hospital only. The room enforces it
// from level 10 on. rules/federation/authorise.cpp implements it.
#pragma once

#include "actors/core/room/state/state.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie::room {

/// 0: the person does not have that role, or is not confined in it.
EstablishmentId confined_to(const Directory& directory, PersonId person, Role role);

/// @errors unauthorised: the person is confined, and the command concerns another hospital.
Result<void> check_confinement(const State& state, PersonId person, Role role,
                               const Command& command);

}  // namespace vigie::room
