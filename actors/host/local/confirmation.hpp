// Who may confirm that a centre works alone: its site lead or a duty head. A reader may too, if
// none of those is connected to this node, or if they have left the question unanswered.
#pragma once

#include <set>

#include "actors/host/host.hpp"

namespace vigie::actors {

/// A screen that is logged in and unattended must not keep a stroke waiting.
inline constexpr Millis confirmer_timeout = 2_min;

/// The site leads of this centre and the duty heads who are connected to this node.
std::set<PersonId> connected_confirmers(const Host& shared);

/// @param awaited_for How long the node has been asking for confirmation.
/// @return The role in which the viewer may confirm; Role::none if they may not.
Role confirming_role(const Host& shared, const Viewer& viewer, Millis awaited_for);

}  // namespace vigie::actors
