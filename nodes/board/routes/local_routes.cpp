// GET local and POST local/confirm: whether the centre works alone, and the confirmation that it
// may. The node decides who can confirm, and records it.
#include "nodes/board/routes/route.hpp"

namespace vigie::board {

void add_local_routes(Routes& routes, Services&) {
  routes.add("GET", "local", [](const Call& call) { call.relay(QueryKind::local, "{}"); });
  routes.add("POST", "local/confirm",
             [](const Call& call) { call.relay(QueryKind::local, R"({"confirm":true})"); });
}

}  // namespace vigie::board
