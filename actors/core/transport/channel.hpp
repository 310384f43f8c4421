// Bulk data between this node and one peer (decision 12). Heartbeats, votes and answers bypass the
// channel and only carry its Flow.
//
// A frame that fits the window travels whole, and may be lost like any frame. Anything else becomes
// a transfer: it is queued in a lane, cut into pieces and resumed after a loss. A transfer arrives
// intact and at most once, or is abandoned. The channel needs no retransmission timer, because the
// nodes exchange at least one frame a second and every Flow reveals what is missing.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "actors/core/transport/transfers.hpp"
#include "actors/core/transport/window.hpp"
#include "messages/types/base/time.hpp"
#include "messages/types/node/transport.hpp"

namespace vigie::transport {

/// The slowest supported line, 256 kbit/s.
inline constexpr std::size_t bytes_per_second_min = 32'000;

/// The bulk data of one frame, by lane.
using LaneBytes = std::array<std::size_t, lane_count>;

class Channel {
 public:
  /// @param run Identifies this process. @param target See Window.
  Channel(std::uint64_t run, Millis target);

  // Sending.

  /// True: the frame is counted and must be sent now. False: enqueue() its data.
  bool try_whole(BootTime now, const LaneBytes& bytes);
  /// Drops the transfer if its lane is full; the caller's own retry covers that.
  void enqueue(BootTime now, Lane lane, std::string transfer);
  /// Abandons the lane's transfers.
  void cancel(Lane lane) { senders_[index(lane)].clear(); }
  /// The next piece, if the window admits one. It must be sent now.
  std::optional<Piece> next_piece(BootTime now);
  /// For the frame that is sent now. @param has_data It carries a piece or a whole frame's data.
  Flow flow(BootTime now, bool has_data);
  /// The peer waits for a Flow.
  bool is_reply_due() const { return is_reply_due_; }
  /// When next_piece() has something without further input.
  std::optional<BootTime> next_deadline(BootTime now) const;

  /// The path changed or was reconnected: whatever was in flight is taken as lost.
  void restart();
  /// Abandons transfers that no longer progress. Call every second.
  void tick(BootTime now);

  // Receiving.

  /// Notes the process that sent a frame; 0 is ignored. Call before on_flow().
  /// @return true: the peer has restarted, and all transfers in both directions are abandoned.
  bool on_run(std::uint64_t run);
  /// @return when the peer last received a frame of this process, if it ever has.
  std::optional<BootTime> on_flow(BootTime now, const Flow& flow);
  /// Call after on_flow(). @return the transfer that the piece completes.
  std::optional<std::string> on_piece(BootTime now, const Piece& piece);

  // What the channel's users need to avoid duplicates and false timeouts.

  /// How many bytes the lane should be given now to keep the line busy.
  std::size_t credit(Lane lane) const;
  /// The lane holds a transfer, which survives a reconnection.
  bool holds(Lane lane) const { return !senders_[index(lane)].is_empty(); }
  /// The same, or a whole frame of the lane is still in flight.
  bool is_in_transit(Lane lane) const;
  /// Part of a transfer from the peer has arrived in this lane, and the rest has not.
  bool is_receiving(Lane lane) const { return receivers_[index(lane)].has_partial(); }
  bool has_unsent() const { return next_lane().has_value(); }
  /// When a transfer to the peer last advanced; 0: never.
  BootTime confirmed_at() const { return confirmed_at_; }
  /// When a piece last came from the peer; 0: never.
  BootTime received_at() const { return received_at_; }
  const Window& window() const { return window_; }

 private:
  static std::size_t index(Lane lane) { return static_cast<std::size_t>(lane); }
  std::optional<std::size_t> next_lane() const;
  void confirm(BootTime now, const Flow& flow);

  std::uint32_t run_;
  Window window_;
  std::array<TransferSender, lane_count> senders_;
  std::array<std::uint64_t, lane_count> whole_sent_{};  ///< Window::sent() after the last one
  std::array<BootTime, lane_count> waiting_since_{};
  std::uint64_t peer_seen_ = 0;
  BootTime confirmed_at_;

  std::uint64_t peer_run_ = 0;
  std::array<TransferReceiver, lane_count> receivers_;
  std::uint64_t seen_ = 0;
  std::uint32_t stamp_ = 0;
  std::optional<BootTime> stamp_at_;
  BootTime received_at_;
  bool is_reply_due_ = false;
  bool are_positions_due_ = false;
};

}  // namespace vigie::transport
