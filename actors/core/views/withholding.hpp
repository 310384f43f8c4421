// Takes patient and clinical data out of the JSON of an exam, for a viewer who may only track it.
#pragma once

#include "actors/core/views/view.hpp"
#include "messages/types/access.hpp"

namespace vigie::views {

/// Adds `withheld`: "reason_required" if a stated reason would show the exam, else "role".
void mark_withheld(Json& reply, const Viewer& viewer);

/// Empties every key of a row or a full record that an allow-list does not name, and marks it.
/// Without need_to_know such keys are left out instead, as support has always had them.
void withhold(Json& exam, const Viewer& viewer, const Directory& directory);

/// Reduces the `detail` of a delivery_row() to the code of the hospital's answer.
void withhold_answer(Json& delivery);

}  // namespace vigie::views
