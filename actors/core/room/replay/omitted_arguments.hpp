// How levels up to 12 judged what a command had seen. Stored logs replay under these rules.
#pragma once

#include <cstdint>

#include "actors/core/room/rules/context.hpp"

namespace vigie::room::replay {

/// The revision after the newest stop, by the timeline.
std::uint32_t last_stop_of(const Exam& exam);
/// Settles the critical marks that a command without `seen` was taken to cover.
void settle_noticed_marks(const Context& ctx, Exam& exam);
/// Gives an exam that changed below level 13 the facts that level 13 stores. Where its timeline
/// cannot tell, a command without a `revision` is refused.
void infer_known_revisions(Exam& exam);
/// Sets Task::opened, at the rise.
void infer_task_openings(const Context& ctx, Exam& exam);

}  // namespace vigie::room::replay
