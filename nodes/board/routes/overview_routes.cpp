// GET federation and GET statistics.
#include "nodes/board/routes/route.hpp"

namespace vigie::board {

void add_overview_routes(Routes&, Services&) {}

}  // namespace vigie::board
