// Nodes up to 0.2.0 send a reader's events, but no state. This rebuilds it during an upgrade, and
// is the only place that does.
#pragma once

#include <vector>

#include "messages/types/protocol/wire.hpp"

namespace vigie::client {

ReaderState state_after(ReaderState state, SessionId session, const std::vector<Event>& events);
/// @param view Of all parts of the gap. It does not show an exam that is set aside.
ReaderState state_in(const Gap& gap, SessionId session, const std::vector<Event>& view);

}  // namespace vigie::client
