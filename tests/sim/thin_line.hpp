// One direction of a centre's access line, with limited bandwidth. Frames queue per connection, and
// the connections that have data take turns, one TCP segment each.
//
// A ZMTP ping waits behind its connection's data, and the receiver hears nothing until a whole
// frame has arrived. A connection that completes no frame within the heartbeat timeout is therefore
// cut.
#pragma once

#include <cstdint>
#include <deque>

#include "messages/types/base/ids.hpp"
#include "tests/sim/world.hpp"

namespace vigie::sim {

inline constexpr std::int64_t segment_bytes = 1448;       ///< payload of one TCP segment
inline constexpr std::int64_t segment_header_bytes = 52;  ///< TCP and IP
inline constexpr std::int64_t frame_overhead_bytes = 42;  ///< ZMTP and CURVE; also one whole ping

class ThinLine final : public Target {
 public:
  /// Frames are named by numbers that mean something only to the owner. Each ends in exactly one
  /// call of transmitted() or discarded().
  class Owner {
   public:
    virtual ~Owner() = default;
    virtual void transmitted(std::uint32_t frame) = 0;
    virtual void discarded(std::uint32_t frame) = 0;
    /// The line has already discarded the connection's frames.
    virtual void timed_out(SiteId from, SiteId to) = 0;
  };

  /// @param timeout 0: connections never time out.
  ThinLine(World& world, Owner& owner, Time timeout);

  /// @param bytes_per_second 0 removes the limit, and transmits everything that is queued.
  void set_rate(std::int64_t bytes_per_second);
  /// Only while the rate is limited.
  void send(SiteId from, SiteId to, std::uint32_t frame, std::size_t bytes);
  /// Discards the connection's queued frames.
  void close(SiteId from, SiteId to);

  void on_event(std::uint32_t segment, std::uint64_t bytes) override;

 private:
  struct Frame {
    std::uint32_t number = 0;
    std::int64_t bytes_left = 0;
  };
  struct Queue {
    SiteId from, to;
    Time heard = 0;  ///< when the receiver last got a whole frame or a ping
    std::deque<Frame> frames;
  };
  std::deque<Queue>::iterator find(SiteId from, SiteId to);
  void begin_segment();
  void end_segment(std::int64_t bytes);
  void cut_silent();

  World& world_;
  Owner& owner_;
  const Time timeout_;
  std::int64_t bytes_per_second_ = 0;
  std::deque<Queue> queues_;   ///< none is empty; the first one is transmitting
  std::uint32_t segment_ = 0;  ///< number of the segment under way; events of others are stale
};

}  // namespace vigie::sim
