// The administrator's list of people's keys, and of the enrolments that wait for confirmation.
// Pure.
#pragma once

#include "messages/types/directory.hpp"
#include "nodes/board/store/accounts.hpp"

namespace vigie::board {

/// `keys` and `candidates`, as nodes/board/api/administration.yaml describes them.
/// @param directory With its keys. @param own The administrator's key.
Json key_list(const Directory& directory, const Accounts& accounts, KeyId own, UtcTime now);

}  // namespace vigie::board
