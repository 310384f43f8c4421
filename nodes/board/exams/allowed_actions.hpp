// The commands that a user may send for an exam, as far as its row shows. Screens offer these; the
// waiting room still decides.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/types/person.hpp"
#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// @param exam A row of `exams`, or what `exam` tells. @param name Of who asks, in the directory.
/// @return Commands' names, in the order of their numbers.
std::vector<std::string_view> allowed(const Json& exam, Set<Role> roles, std::string_view name);

/// The states in which the room takes a command from a role, by their names; empty: it never does,
/// or no exam's state matters.
std::string_view states_for(std::string_view command, Role role);

}  // namespace vigie::board
