// Authorises a client's query about the room and builds the reply.
#pragma once

#include <optional>
#include <string>

#include "actors/core/views/view.hpp"
#include "messages/types/wire.hpp"

namespace vigie::views {

/// Cost: of a list linear in the exams, and of a row in those that are told, of which there are at
/// most limits::hand_over_count.
/// @param asker By his key.
/// @return An empty value for what a node says of itself (status, directory): he may know it.
Result<Json> look(const View& view, const Query& query, const PublicKey& asker);

/// `argument`, or `otherwise` when it is empty; nothing: it is no number.
std::optional<std::uint32_t> number_in(const std::string& argument, std::uint32_t otherwise);

}  // namespace vigie::views
