// The phone_hospital task. A hospital reports "images complete" through its centre, so while that
// centre is lost an urgent exam would wait without anyone noticing.
#pragma once

#include "actors/core/room/context.hpp"

namespace vigie::room {

/// True for a P0 or P1 that waits for images from a hospital whose centre is lost.
bool is_stranded(const State& state, const Exam& exam);

/// Opens the task when `exam` becomes stranded, and closes it when it no longer is. A task that a
/// person has closed stays closed in between.
void update_phone_task(Context& ctx, const Exam& exam);

}  // namespace vigie::room
