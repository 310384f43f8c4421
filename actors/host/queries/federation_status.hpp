// The reply to QueryKind::federation: the centres, the waiting room and the flows between centres,
// as this node sees them.
//
// A board serves this reply to a locked screen, so it must hold nothing but counts, times and the
// names of centres: no patient, exam number, hospital or person.
#pragma once

#include "actors/core/views/view.hpp"
#include "actors/host/host.hpp"

namespace vigie::actors {

/// Cost: linear in the sessions and in the pairs of centres, however many exams wait.
views::Json federation_status(const Host& host, Now now);

}  // namespace vigie::actors
