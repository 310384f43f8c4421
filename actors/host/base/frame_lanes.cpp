#include "actors/host/base/frame_lanes.hpp"

#include <utility>

namespace vigie::actors {
namespace {

/// Empty Appends too: they must not overtake the entries before them.
bool is_in_log_lane(const replica::Message& message) {
  return std::holds_alternative<replica::Append>(message.body) ||
         std::holds_alternative<replica::SnapshotChunk>(message.body);
}

transport::Lane lane_of(std::string_view proposal) {
  return is_large_proposal(proposal) ? transport::Lane::large_proposals
                                     : transport::Lane::proposals;
}

void move_proposals(codec::PeerFrame& from, codec::PeerFrame& to, transport::Lane lane) {
  auto proposals = std::exchange(from.proposals, {});
  const auto checksums = std::exchange(from.proposal_checksums, {});
  for (std::size_t i = 0; i < proposals.size(); ++i) {
    codec::PeerFrame& frame = lane_of(proposals[i]) == lane ? to : from;
    frame.proposals.push_back(std::move(proposals[i]));
    if (i < checksums.size()) frame.proposal_checksums.push_back(checksums[i]);
  }
}

}  // namespace

transport::LaneBytes lane_bytes(const codec::PeerFrame& frame) {
  transport::LaneBytes bytes{};
  const auto add = [&](transport::Lane lane, const auto& item) {
    bytes[static_cast<std::size_t>(lane)] += codec::peer_bytes(item);
  };
  for (const replica::Message& message : frame.raft) {
    if (is_in_log_lane(message)) add(transport::Lane::log, message);
  }
  for (const std::string_view proposal : frame.proposals) add(lane_of(proposal), proposal);
  if (frame.archive_chunk) add(transport::Lane::archive, *frame.archive_chunk);
  return bytes;
}

codec::PeerFrame take_lane(codec::PeerFrame& frame, transport::Lane lane) {
  codec::PeerFrame taken;
  if (lane == transport::Lane::log) {
    for (replica::Message& message : std::exchange(frame.raft, {})) {
      (is_in_log_lane(message) ? taken : frame).raft.push_back(std::move(message));
    }
  } else if (lane == transport::Lane::archive) {
    taken.archive_chunk = std::exchange(frame.archive_chunk, std::nullopt);
  } else {
    move_proposals(frame, taken, lane);
  }
  return taken;
}

bool has_more_than_raft(const codec::PeerFrame& frame) {
  return !frame.proposals.empty() || !frame.renewals.empty() || !frame.renewal_acks.empty() ||
         frame.status || frame.archive_wish || frame.archive_chunk || !frame.reads.empty() ||
         !frame.read_states.empty();
}

}  // namespace vigie::actors
