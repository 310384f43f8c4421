// An exam's key `facts`, for programs written for release 0.2.0, which derive the valid actions
// from it. No rule depends on it, and a new rule adds nothing to it: see exam_actions.hpp.
#pragma once

#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/replies/released_facts.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::views {

/// Reads the sessions, so it must run on the room's thread.
std::vector<replies::Fact> released_facts(const View& view, const Exam& exam, PersonId viewer,
                                          Disclosure disclosure);

}  // namespace vigie::views
