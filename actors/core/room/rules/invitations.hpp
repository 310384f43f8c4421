// What the room and the clients that issue invitations must compute alike.
#pragma once

#include "messages/types/invitation.hpp"

namespace vigie::room {

/// The directory's entry for a link's secret. Every client can read it, so the hash is one-way.
PublicKey invitation_key(const PublicKey& secret);

}  // namespace vigie::room
