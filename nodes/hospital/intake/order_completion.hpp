// Gives a client's Submit, Amend, LinkOrder, ProvideInfo or confirmed identity what the listener
// gives an HL7 order: the patient's known facts and an assessment. It runs at the entry node, on
// the room's thread, so it serves every version of the SDK.
#pragma once

#include <string>
#include <vector>

#include "actors/core/room/state/state.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie::hospital {

/// Edits the command, and sets Proposal::follow_up. A payload of an unknown format stays as it is.
/// @param shared As for room::recall().
void complete_order(const room::State& state, const room::State* shared, UtcTime now,
                    Proposal& proposal);

/// The changes that give the exams of `state` the hazards in the memos of either room.
/// @param patients Payloads that name the patients whose exams are examined.
std::vector<Amend> missing_facts(const room::State& state, const room::State& other,
                                 EstablishmentId hospital,
                                 const std::vector<std::string>& patients);

}  // namespace vigie::hospital
