// The tasks that the loss of a centre opens. A hospital reports "images complete" through its
// centre, so an urgent exam would wait unnoticed (phone_hospital). If the centre's disk is lost
// too, so is all that it acknowledged while it worked alone (ResendTask).
#pragma once

#include "actors/core/room/rules/context.hpp"

namespace vigie::room {

/// True for a P0 or P1 that waits for images from a hospital whose centre is lost.
bool is_stranded(const State& state, const Exam& exam);

/// Opens the task when `exam` becomes stranded, and closes it when it no longer is. A task that a
/// person has closed stays closed in between.
void update_phone_task(Context& ctx, const Exam& exam);

/// `site` is stopped on purpose: its loss strands no exam for the time that a restart takes.
void plan_stop(Context& ctx, SiteId site);
/// Forgets the planned stops whose time is over, and that of `back`.
void end_planned_stops(Context& ctx, SiteId back = {});

/// After each entry: keeps Scalars::contacts up to date.
void follow_contacts(Context& ctx);
/// `site` rejoins or is removed. Unless it was in service all along, each of its hospitals gets a
/// task, which only a person closes.
void ask_for_resends(Context& ctx, SiteId site, SiteChange change);
/// The same for each hospital that `wanted` takes off a lost centre, whose removal would miss it.
void ask_moved_hospitals_to_resend(Context& ctx, const Directory& wanted);

}  // namespace vigie::room
