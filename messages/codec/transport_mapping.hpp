// Private to the codec: the transport's parts of a peer frame.
#pragma once

#include "messages/codec/peer_codec.hpp"
#include "messages/schema/vigie.capnp.h"

namespace vigie::codec {

/// `flow`, `piece` and `relayed`, where present.
void write_transport(const PeerFrame& from, schema::PeerFrame::Builder to);
/// @throws Refused
void read_transport(schema::PeerFrame::Reader from, PeerFrame& to);

}  // namespace vigie::codec
