// Which parts of a peer frame are bulk data, and in which of the transport's lanes they travel.
#pragma once

#include <string_view>

#include "actors/core/transport/channel.hpp"
#include "messages/codec/peer_codec.hpp"

namespace vigie::actors {

/// Other proposals may overtake it, so that a directory does not hold up a centre's orders.
inline bool is_large_proposal(std::string_view proposal) {
  return proposal.size() > limits::client_frame_bytes;
}

transport::LaneBytes lane_bytes(const codec::PeerFrame& frame);
/// Moves the lane's data out of `frame`, into a frame with an empty header.
codec::PeerFrame take_lane(codec::PeerFrame& frame, transport::Lane lane);
/// The frame holds something other than Raft messages and its header.
bool has_more_than_raft(const codec::PeerFrame& frame);

}  // namespace vigie::actors
