#include "tests/sim/thin_line.hpp"

#include <algorithm>
#include <utility>

namespace vigie::sim {

ThinLine::ThinLine(World& world, Owner& owner, Time timeout)
    : world_(world), owner_(owner), timeout_(timeout) {
  world.join(*this);
}

std::deque<ThinLine::Queue>::iterator ThinLine::find(SiteId from, SiteId to) {
  return std::find_if(queues_.begin(), queues_.end(),
                      [&](const Queue& queue) { return queue.from == from && queue.to == to; });
}

void ThinLine::set_rate(std::int64_t bytes_per_second) {
  bytes_per_second_ = bytes_per_second;
  if (bytes_per_second > 0) return;
  ++segment_;
  for (const Queue& queue : std::exchange(queues_, {})) {
    for (const Frame& frame : queue.frames) owner_.transmitted(frame.number);
  }
}

void ThinLine::send(SiteId from, SiteId to, std::uint32_t frame, std::size_t bytes) {
  const bool was_idle = queues_.empty();
  if (find(from, to) == queues_.end()) queues_.push_back({from, to, world_.now(), {}});
  find(from, to)->frames.push_back(
      {frame, static_cast<std::int64_t>(bytes) + frame_overhead_bytes});
  if (was_idle) begin_segment();
}

void ThinLine::close(SiteId from, SiteId to) {
  const auto queue = find(from, to);
  if (queue == queues_.end()) return;
  const bool was_transmitting = queue == queues_.begin();
  for (const Frame& frame : queue->frames) owner_.discarded(frame.number);
  queues_.erase(queue);
  if (was_transmitting) begin_segment();
}

void ThinLine::begin_segment() {
  ++segment_;
  if (queues_.empty()) return;
  std::int64_t bytes = 0;
  for (const Frame& frame : queues_.front().frames) {
    bytes = std::min(bytes + frame.bytes_left, segment_bytes);
    if (bytes == segment_bytes) break;
  }
  const Time span = (bytes + segment_header_bytes) * second / bytes_per_second_;
  world_.at(world_.now() + span, *this, segment_, static_cast<std::uint64_t>(bytes));
}

void ThinLine::end_segment(std::int64_t bytes) {
  Queue queue = std::move(queues_.front());
  queues_.pop_front();
  while (bytes > 0) {
    Frame& frame = queue.frames.front();
    const std::int64_t part = std::min(bytes, frame.bytes_left);
    bytes -= part;
    frame.bytes_left -= part;
    if (frame.bytes_left > 0) break;
    owner_.transmitted(frame.number);
    queue.frames.pop_front();
    queue.heard = world_.now();
  }
  if (!queue.frames.empty()) queues_.push_back(std::move(queue));
}

void ThinLine::cut_silent() {
  const auto is_silent = [&](const Queue& queue) { return world_.now() - queue.heard > timeout_; };
  while (timeout_ > 0) {
    const auto silent = std::find_if(queues_.begin(), queues_.end(), is_silent);
    if (silent == queues_.end()) return;
    const SiteId from = silent->from, to = silent->to;
    close(from, to);
    owner_.timed_out(from, to);
  }
}

void ThinLine::on_event(std::uint32_t segment, std::uint64_t bytes) {
  if (segment != segment_) return;
  end_segment(static_cast<std::int64_t>(bytes));
  begin_segment();
  cut_silent();
}

}  // namespace vigie::sim
