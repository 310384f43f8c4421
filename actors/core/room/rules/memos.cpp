#include "actors/core/room/context.hpp"

namespace vigie::room {

Answer on_remember(Context&, const Remember&) { return refuse(Errc::unknown_command); }

}  // namespace vigie::room
