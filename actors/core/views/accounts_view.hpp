// The reply to the `accounts` query, with which a web board keeps its copy of the accounts current.
#pragma once

#include <cstddef>
#include <string>

#include "actors/core/views/view.hpp"
#include "messages/types/result.hpp"

namespace vigie::views {

inline constexpr std::size_t accounts_per_reply = 200;

/// `accounts` has the records changed after the log index `after`, oldest first, and `more` says
/// that others follow. `keys` has the people's keys in the directory; it is left out while the
/// asker's `directory` version or `keys_digest` is current. Bytes are hexadecimal.
/// @param argument {"after": 0, "directory": 0, "keys_digest": ""}, each optional.
/// @errors bad_value.
Result<Json> accounts(const View& view, const std::string& argument);

}  // namespace vigie::views
