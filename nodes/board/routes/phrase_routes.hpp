// GET and PUT phrases: the person's own phrases and report templates.
#pragma once

#include "nodes/board/routes/route.hpp"

namespace vigie::board {

void add_phrase_routes(Routes& routes, Services& board);

}  // namespace vigie::board
