#include "actors/core/transport/channel.hpp"

#include <algorithm>
#include <limits>
#include <numeric>
#include <utility>

namespace vigie::transport {
namespace {

/// Leaves room in a peer frame for its other contents and for a relay's envelope.
constexpr std::size_t whole_bytes_max = limits::peer_frame_bytes * 3 / 4;
constexpr std::size_t lane_bytes_max = 2 * transfer_bytes_max;
/// A transfer outlives an outage of this length.
constexpr Millis abandon_after = 60_s;
/// An ordinary proposal must not arrive long after its client was told that it timed out.
constexpr Millis abandon_proposals_after = 5_s;

std::uint32_t short_run(std::uint64_t run) { return static_cast<std::uint32_t>(run) | 1; }
std::uint32_t stamp_of(BootTime time) { return static_cast<std::uint32_t>(time.value); }

}  // namespace

Channel::Channel(std::uint64_t run, Millis target) : run_(short_run(run)), window_(target) {}

std::optional<std::size_t> Channel::next_lane() const {
  for (std::size_t lane = 0; lane < lane_count; ++lane) {
    if (senders_[lane].unsent_bytes() > 0) return lane;
  }
  return std::nullopt;
}

bool Channel::try_whole(BootTime now, const LaneBytes& bytes) {
  const std::size_t total = std::accumulate(bytes.begin(), bytes.end(), std::size_t{0});
  const bool fits = total <= std::min(window_.bytes() / 2, whole_bytes_max);
  if (!fits || has_unsent() || !window_.admits(now, total)) return false;
  for (std::size_t lane = 0; lane < lane_count; ++lane) {
    // If the end of a long transfer is lost, a frame that overtook it would have it all sent again.
    if (bytes[lane] > 0 && senders_[lane].held_bytes() > window_.bytes()) return false;
  }
  window_.add(now, total);
  for (std::size_t lane = 0; lane < lane_count; ++lane) {
    if (bytes[lane] > 0) whole_sent_[lane] = window_.sent();
  }
  return true;
}

void Channel::enqueue(BootTime now, Lane lane, std::string transfer) {
  TransferSender& sender = senders_[index(lane)];
  const bool fits = transfer.size() <= transfer_bytes_max &&
                    sender.held_bytes() + transfer.size() <= lane_bytes_max;
  if (!fits) return;
  if (sender.is_empty()) waiting_since_[index(lane)] = now;
  sender.push(std::move(transfer));
}

std::optional<Piece> Channel::next_piece(BootTime now) {
  const auto lane = next_lane();
  if (!lane) return std::nullopt;
  const std::size_t size = senders_[*lane].next_size(window_.piece_bytes());
  if (!window_.admits(now, size)) return std::nullopt;
  window_.add(now, size);
  return senders_[*lane].take(static_cast<Lane>(*lane), size, window_.sent());
}

std::optional<BootTime> Channel::next_deadline(BootTime now) const {
  const auto lane = next_lane();
  if (!lane) return std::nullopt;
  return window_.admits_at(now, senders_[*lane].next_size(window_.piece_bytes()));
}

Flow Channel::flow(BootTime now, bool has_data) {
  Flow flow;
  flow.sent = window_.sent();
  flow.stamp = stamp_of(now);
  flow.wants_positions = !std::ranges::all_of(senders_, &TransferSender::is_empty);
  // Light traffic is acknowledged by frames that the peer sends anyway.
  flow.wants_reply =
      has_data && (flow.wants_positions || 4 * window_.in_flight() > window_.bytes());
  is_reply_due_ = false;
  if (!stamp_at_) return flow;
  flow.run = short_run(peer_run_);
  flow.seen = seen_;
  flow.echo = stamp_;
  constexpr std::int64_t held_max = std::numeric_limits<std::uint16_t>::max();
  flow.held_ms = static_cast<std::uint16_t>(std::min((now - *stamp_at_).value, held_max));
  if (!are_positions_due_) return flow;
  for (const TransferReceiver& receiver : receivers_) flow.positions.push_back(receiver.position());
  return flow;
}

void Channel::restart() {
  window_.restart();
  for (TransferSender& sender : senders_) sender.rewind();
}

void Channel::tick(BootTime now) {
  window_.decay(now);
  for (std::size_t lane = 0; lane < lane_count; ++lane) {
    const Millis limit = lane == index(Lane::proposals) ? abandon_proposals_after : abandon_after;
    const bool is_stuck = now - std::max(waiting_since_[lane], confirmed_at_) > limit;
    if (is_stuck && !senders_[lane].is_empty()) senders_[lane].clear();
  }
}

bool Channel::on_run(std::uint64_t run) {
  if (run == 0 || run == peer_run_) return false;
  if (std::exchange(peer_run_, run) == 0) return false;
  for (TransferSender& sender : senders_) sender.clear();
  window_.restart();
  peer_seen_ = seen_ = 0;
  receivers_ = {};
  stamp_at_.reset();
  is_reply_due_ = are_positions_due_ = false;
  return true;
}

std::optional<BootTime> Channel::on_flow(BootTime now, const Flow& flow) {
  if (flow.sent >= seen_) {  // else a later frame has overtaken it
    seen_ = flow.sent;
    stamp_ = flow.stamp;
    stamp_at_ = now;
    are_positions_due_ = flow.wants_positions;
    for (TransferReceiver& receiver : receivers_) {
      if (!flow.wants_positions && receiver.has_partial()) receiver.drop_partial();
    }
  }
  is_reply_due_ |= flow.wants_reply;
  if (flow.run != run_) return std::nullopt;
  const Millis held{flow.held_ms};
  const Millis since_sent{static_cast<std::uint32_t>(stamp_of(now) - flow.echo)};
  window_.acknowledge(now, flow.seen, std::max(since_sent - held, 0_ms));
  if (flow.seen >= peer_seen_) confirm(now, flow);
  return now - held;
}

void Channel::confirm(BootTime now, const Flow& flow) {
  peer_seen_ = std::min(flow.seen, window_.sent());
  if (flow.positions.size() != lane_count) return;
  for (std::size_t lane = 0; lane < lane_count; ++lane) {
    if (senders_[lane].confirm(flow.positions[lane], flow.seen)) confirmed_at_ = now;
  }
}

std::optional<std::string> Channel::on_piece(BootTime now, const Piece& piece) {
  received_at_ = now;
  return receivers_[index(piece.lane)].take(piece);
}

std::size_t Channel::credit(Lane lane) const {
  const std::size_t unsent = senders_[index(lane)].unsent_bytes();
  return 2 * unsent < window_.bytes() ? window_.bytes() - unsent : 0;
}

bool Channel::is_in_transit(Lane lane) const {
  return holds(lane) || whole_sent_[index(lane)] > window_.settled();
}

}  // namespace vigie::transport
