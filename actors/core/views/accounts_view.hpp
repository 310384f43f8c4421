// The reply to the `accounts` query, with which a web board keeps its copy of the accounts current.
#pragma once

#include <cstddef>
#include <string>

#include "actors/core/views/view.hpp"
#include "messages/replies/accounts.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::views {

inline constexpr std::size_t accounts_per_reply = 200;

/// @param argument {"after": 0, "directory": 0, "keys_digest": ""}, each optional.
/// @errors bad_value.
Result<replies::AccountChanges> accounts(const View& view, const std::string& argument);

}  // namespace vigie::views
