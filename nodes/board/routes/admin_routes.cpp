// The routes of the administration screen.
#include "nodes/board/routes/route.hpp"

namespace vigie::board {

void add_admin_routes(Routes&, Services&) {}

}  // namespace vigie::board
