// What the transport between two nodes (actors/core/transport) adds to a peer frame.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::transport {

/// Of this build. Nodes without a transport send 0.
inline constexpr std::uint8_t version = 1;

/// Kinds of bulk data, highest priority first. Order is kept within a lane. The numbers are stable.
enum class Lane : std::uint8_t { proposals, log, archive, large_proposals };
inline constexpr std::size_t lane_count = 4;

inline constexpr std::size_t piece_bytes_max = 256 * 1024;
inline constexpr std::size_t transfer_bytes_max =
    limits::large_entry_bytes + limits::peer_frame_bytes;

/// A byte in a lane's sequence of transfers.
struct Position {
  std::uint32_t transfer = 0;
  std::uint32_t offset = 0;
  auto operator<=>(const Position&) const = default;
};

/// Part of a transfer.
struct Piece {
  Lane lane = Lane::proposals;
  Position at;
  std::uint32_t size = 0;    ///< of the whole transfer
  std::uint32_t oldest = 0;  ///< the sender has confirmed or abandoned all earlier transfers
  std::string bytes;
  bool operator==(const Piece&) const = default;
};

/// Flow control. Every frame carries it, so heartbeats also reveal lost data and measure the delay.
struct Flow {
  std::uint64_t sent = 0;     ///< bulk bytes sent to the recipient so far, retransmissions included
  std::uint64_t seen = 0;     ///< the highest `sent` received from the recipient
  std::uint32_t stamp = 0;    ///< the sender's clock in milliseconds; wraps
  std::uint32_t echo = 0;     ///< the last `stamp` received from the recipient,
  std::uint16_t held_ms = 0;  ///< this long ago
  std::uint32_t run = 0;      ///< the recipient's process that the reply fields refer to; 0: none
  bool wants_reply = false;
  bool wants_positions = false;     ///< the sender has unconfirmed transfers
  std::vector<Position> positions;  ///< if wanted: the next byte expected in each lane
  bool operator==(const Flow&) const = default;
};

/// An encoded peer frame on its way through a third node.
struct Relayed {
  SiteId origin;
  SiteId destination;
  std::string frame;
  bool operator==(const Relayed&) const = default;
};

}  // namespace vigie::transport
