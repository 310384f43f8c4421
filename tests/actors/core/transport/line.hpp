// Two channels joined by a simulated line, a millisecond at a time. Each end sends a control frame
// every heartbeat, as a node does.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "actors/core/transport/channel.hpp"

namespace vigie::transport {

struct LineShape {
  std::int64_t bytes_per_second = 32'000;
  Millis round_trip = 600_ms;
  Millis target = 250_ms;
  Millis heartbeat = 250_ms;
  unsigned lost_percent = 0;
  unsigned disordered_percent = 0;  ///< repeated, or overtaken by later frames
};

class Line {
 public:
  /// Header, encryption and TCP/IP.
  static constexpr std::size_t frame_overhead = 340;

  explicit Line(LineShape wanted, std::uint64_t seed = 1)
      : shape(wanted), random_(seed), ends_{End(1, wanted.target), End(3, wanted.target)} {}

  Channel& sender() { return ends_[0].channel; }
  void send(Lane lane, std::string transfer) { sender().enqueue(now, lane, std::move(transfer)); }
  /// Frames are lost from now on, including those in flight.
  void cut() {
    is_cut_ = true;
    in_flight_.clear();
    for (End& end : ends_) end.free_at_us = 0;
  }
  void reconnect() {
    is_cut_ = false;
    for (End& end : ends_) end.channel.restart();
  }
  /// The receiving end is a new process.
  void restart_receiver() { ends_[1] = End(ends_[1].run + 2, shape.target); }

  void run(Millis span) {
    for (const BootTime end = now + span; now < end;) step();
  }
  /// @return how long it took; more than `limit` if it did not happen.
  Millis run_until_received(Lane lane, std::size_t count, Millis limit) {
    const BootTime begun = now;
    while (received[lane].size() < count && now - begun <= limit) step();
    return now - begun;
  }

  LineShape shape;
  BootTime now{(std::int64_t{1} << 32) - 5'000};  // the stamps wrap during every test
  std::map<Lane, std::vector<std::string>> received;
  std::size_t piece_bytes = 0;  ///< sent, retransmissions included
  Millis longest_wait;          ///< of the sender's control frames, in the line's queue

 private:
  struct End {
    End(std::uint64_t own_run, Millis target) : run(own_run), channel(own_run, target) {}
    std::uint64_t run;
    Channel channel;
    std::int64_t free_at_us = 0;  ///< its direction of the line
  };
  struct Frame {
    std::size_t to;
    std::uint64_t run;
    Flow flow;
    std::optional<Piece> piece;
  };
  bool happens(unsigned percent) { return percent > 0 && random_() % 100 < percent; }

  void put(std::size_t from, std::optional<Piece> piece) {
    End& end = ends_[from];
    const std::size_t bytes = piece ? piece->bytes.size() : 0;
    const Frame frame{1 - from, end.run, end.channel.flow(now, piece.has_value()),
                      std::move(piece)};
    piece_bytes += bytes;
    if (is_cut_) return;
    end.free_at_us = std::max(end.free_at_us, now.value * 1000);
    if (from == 0 && bytes == 0) {
      longest_wait = std::max(longest_wait, Millis{end.free_at_us / 1000 - now.value});
    }
    end.free_at_us +=
        static_cast<std::int64_t>(bytes + frame_overhead) * 1'000'000 / shape.bytes_per_second;
    const BootTime due = BootTime{end.free_at_us / 1000 + 1} + shape.round_trip / 2;
    if (happens(shape.disordered_percent)) {
      in_flight_.emplace(due + Millis{static_cast<std::int64_t>(random_() % 500)}, frame);
      if (happens(50)) return;
    }
    if (!happens(shape.lost_percent)) in_flight_.emplace(due, frame);
  }

  void deliver(const Frame& frame) {
    if (frame.run != ends_[1 - frame.to].run) return;  // the host refuses a former process
    Channel& channel = ends_[frame.to].channel;
    channel.on_run(frame.run);
    channel.on_flow(now, frame.flow);
    if (!frame.piece) return;
    if (auto whole = channel.on_piece(now, *frame.piece)) {
      received[frame.piece->lane].push_back(std::move(*whole));
    }
  }

  void step() {
    now = now + 1_ms;
    while (!in_flight_.empty() && in_flight_.begin()->first <= now) {
      deliver(in_flight_.extract(in_flight_.begin()).mapped());
    }
    for (std::size_t side = 0; side < 2; ++side) {
      Channel& channel = ends_[side].channel;
      if (now.value % 1000 == 0) channel.tick(now);
      if (now.value % shape.heartbeat.value == 0) put(side, std::nullopt);
      while (auto piece = channel.next_piece(now)) put(side, std::move(piece));
      if (channel.is_reply_due()) put(side, std::nullopt);
    }
  }

  std::mt19937_64 random_;
  std::array<End, 2> ends_;
  std::multimap<BootTime, Frame> in_flight_;
  bool is_cut_ = false;
};

}  // namespace vigie::transport
