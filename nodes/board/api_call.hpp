// An authenticated API request, as the route handlers of Board receive it.
#pragma once

#include <memory>
#include <string>

#include "nodes/board/board.hpp"
#include "nodes/board/refusal.hpp"

namespace vigie::board {

struct Board::Call {
  std::shared_ptr<const WebRequest> kept;  ///< keeps `request` alive until the reply
  const WebRequest& request;
  Reply reply;
  User& user;  ///< may be gone by the time that a callback runs
  Json body;
  std::string rest;  ///< what the path has for the route's {name}
  void answer(const Json& body_of_answer) const { reply(good(body_of_answer)); }
  void refuse(const Error& error) const { reply(refusal(request, error)); }
};

}  // namespace vigie::board
