// What the board reads beyond the waiting room. The route POST search is in search_route.cpp.
#pragma once

#include <functional>

#include "nodes/board/user_connection.hpp"

namespace vigie::board {

/// As UserConnection::ask(). A query for one exam falls back to the archive.
void ask_with_archive(UserConnection& connection, const Query& query,
                      const std::function<void(const QueryReply&)>& then);

}  // namespace vigie::board
