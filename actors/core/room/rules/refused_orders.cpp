#include "actors/core/room/context.hpp"

namespace vigie::room {

Answer on_note_refused_order(Context&, const NoteRefusedOrder&) {
  return refuse(Errc::unknown_command);
}
Answer on_clear_refused_orders(Context&, const ClearRefusedOrders&) {
  return refuse(Errc::unknown_command);
}

}  // namespace vigie::room
