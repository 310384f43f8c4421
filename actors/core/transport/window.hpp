// How much bulk data may be in flight to one peer. TCP alone would fill every buffer on a slow
// line, and heartbeats would wait behind that data. The window instead holds the queueing delay
// near a target, by comparing round-trip times with the shortest one seen.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "messages/types/base/time.hpp"

namespace vigie::transport {

class Window {
 public:
  static constexpr std::size_t bytes_min = 4 * 1024;
  static constexpr std::size_t bytes_initial = 16 * 1024;  ///< half a second at 256 kbit/s
  static constexpr std::size_t bytes_max = 4 * 1024 * 1024;

  /// @param target The queueing delay to aim at.
  explicit Window(Millis target) : target_(target) {}

  std::size_t bytes() const { return bytes_; }
  /// The size of the next piece of a transfer.
  std::size_t piece_bytes() const;
  /// Bytes ever sent, and how many of them have arrived or are known to be lost.
  std::uint64_t sent() const { return sent_; }
  std::uint64_t settled() const { return settled_; }
  std::size_t in_flight() const { return sent_ - settled_; }
  /// The round-trip time of the idle line; 0 until measured.
  Millis round_trip() const { return base_; }
  bool is_measured() const { return !is_first_sample_; }

  /// When `bytes` more may be sent; nothing: not before an acknowledgement.
  std::optional<BootTime> admits_at(BootTime now, std::size_t bytes) const;
  bool admits(BootTime now, std::size_t bytes) const;
  void add(BootTime now, std::size_t bytes);
  /// The peer has seen a frame that was sent when sent() was `seen`. The path keeps order, so
  /// nothing older is still in flight.
  void acknowledge(BootTime now, std::uint64_t seen, Millis round_trip);
  /// Shrinks a window that is not used, because the line may have become slower. Call every second.
  void decay(BootTime now);
  /// The path changed or was reconnected: forgets what is in flight and all measurements.
  void restart();

 private:
  /// The acknowledgements of the data that was in flight when the round began.
  struct Round {
    std::uint64_t end = 0;
    std::size_t delivered = 0;
    Millis round_trips;  ///< their sum
    std::int64_t samples = 0;
  };
  bool is_base_old(BootTime now) const;
  void measure_base(BootTime now, Millis round_trip);
  void adapt(BootTime now);

  Millis target_;
  std::size_t bytes_ = bytes_initial;
  std::uint64_t sent_ = 0;
  std::uint64_t settled_ = 0;
  Round round_;
  Millis base_;
  BootTime base_expires_at_;     ///< extended by each round trip that comes close to `base_`
  bool is_first_sample_ = true;  ///< the path has not been measured yet
  bool is_measuring_ = true;     ///< the next round trip replaces `base_`
  BootTime used_at_;             ///< when the traffic last justified this window
  BootTime paced_until_;
};

}  // namespace vigie::transport
