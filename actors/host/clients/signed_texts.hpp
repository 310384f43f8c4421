// What the entry node adds to a signed text. The room does not interpret a report, so the node
// decides whether it contradicts the order's side (T77), for every client and in both rooms.
#pragma once

#include "actors/core/room/state/state.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie::actors {

/// Overwrites SideCheck::is_open if the command is a report. The client's content hash is left as
/// it is, so a retry through a node that decides otherwise is still the same request.
void check_side(const room::State& state, Command& command);
/// Again before a stored text is forwarded: the node may not have had its exam, or this level.
void check_side(const room::State& state, FileReport& stored);

/// The node's copy lacks the report's exam, or the revision that its author has seen.
bool lacks_order_of(const room::State& state, const Command& report);

/// For FileReport::images.
std::uint32_t images_of(const room::State& state, ExamId exam);

/// Fills in an omitted revision. By the time the text is forwarded, its author may have seen more.
void state_revision(const room::State& state, FileReport& stored);

/// Whether `command` is the stored text, whatever a node or a second attempt says about its side.
bool is_same_text(const FileReport& stored, const Command& command);
bool is_same_text(const FileReport& one, const FileReport& other);

}  // namespace vigie::actors
