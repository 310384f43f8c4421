// Turns the waiting room's answer to a command into the HTTP reply.
#pragma once

#include <functional>

#include "nodes/board/routes/route.hpp"

namespace vigie::board {

/// Sends one or more commands, with the callbacks of UserConnection::send().
using Sending = std::function<void(const client::Done& done, const std::function<void()>& kept)>;

/// Calls `start` at once. Without an answer after 20 seconds, the reply is 503 `on_its_way`.
void reply_when_answered(const Call& call, const Sending& start);

}  // namespace vigie::board
