#include "actors/core/transport/window.hpp"

#include <algorithm>

#include "messages/types/node/transport.hpp"

namespace vigie::transport {
namespace {

/// A long transfer never lets the queue drain, so the idle round trip is measured again after this.
constexpr Millis base_valid = 30_s;
/// The first round trips on a new path may have gone one way over the old, shorter path, and would
/// keep the window at its minimum. They expire this soon, unless one in the second half of that
/// time confirms them.
constexpr Millis first_base_valid = 2_s;
/// Small enough for its own transmission time not to count.
constexpr std::size_t measuring_piece_bytes = 512;
/// An unused window is not shrunk below this: one second at 256 kbit/s.
constexpr std::size_t idle_bytes = 32 * 1024;
constexpr Millis idle_after = 3_s;

}  // namespace

std::size_t Window::piece_bytes() const {
  if (is_measuring_ && in_flight() == 0) return measuring_piece_bytes;
  const std::size_t usual = std::min(bytes_ / 3, piece_bytes_max);
  const std::size_t left = bytes_ - std::min(bytes_, in_flight());
  return 2 * left >= usual ? std::min(usual, left) : usual;  // a smaller one may fill the window
}

bool Window::is_base_old(BootTime now) const { return !is_measuring_ && now > base_expires_at_; }

std::optional<BootTime> Window::admits_at(BootTime now, std::size_t bytes) const {
  if (in_flight() + bytes > bytes_ || (is_base_old(now) && in_flight() > 0)) return std::nullopt;
  return std::max(now, paced_until_ - target_ / 2);
}

bool Window::admits(BootTime now, std::size_t bytes) const { return admits_at(now, bytes) == now; }

// Pacing spreads a window over one round trip: sent at once, all of it would queue.
void Window::add(BootTime now, std::size_t bytes) {
  sent_ += bytes;
  if (round_.samples == 0) round_.end = sent_;
  const Millis share = base_ * static_cast<std::int64_t>(bytes) / static_cast<std::int64_t>(bytes_);
  paced_until_ = std::max(paced_until_, now) + share;
}

void Window::acknowledge(BootTime now, std::uint64_t seen, Millis round_trip) {
  measure_base(now, round_trip);
  if (seen > settled_ && seen <= sent_) {
    round_.delivered += seen - settled_;
    round_.round_trips = round_.round_trips + round_trip;
    ++round_.samples;
    settled_ = seen;
    if (settled_ >= round_.end) adapt(now);
  }
  if (is_base_old(now) && in_flight() == 0) is_measuring_ = true;
}

void Window::measure_base(BootTime now, Millis round_trip) {
  const Millis left = base_expires_at_ - now;
  const bool is_too_early = left <= first_base_valid && left > first_base_valid / 2;
  if (is_measuring_ || round_trip < base_) base_ = round_trip;
  // A sample that spans an outage or a pause of this node is far too long. The pacing delay that
  // was computed from it must end when it is replaced.
  paced_until_ = std::min(paced_until_, now + target_ / 2 + base_);
  if (is_first_sample_) {
    base_expires_at_ = now + first_base_valid;
  } else if (is_measuring_ || (!is_too_early && round_trip <= base_ + target_ / 8)) {
    base_expires_at_ = now + base_valid;
  }
  is_first_sample_ = is_measuring_ = false;
}

// `fitting` is what the line delivers in one idle round trip plus the target delay.
void Window::adapt(BootTime now) {
  const Millis mean = std::max(round_.round_trips / round_.samples, 1_ms);
  // On a long line a piece alone takes about the target to transmit, and the line would idle.
  const Millis wanted = base_ + std::clamp(base_ * 2 / 3, target_, target_ * 2);
  const std::size_t delivered = round_.delivered;
  std::size_t fitting =
      delivered * static_cast<std::size_t>(wanted.value) / static_cast<std::size_t>(mean.value);
  if (mean <= base_ + target_ / 8) fitting = std::max(fitting, 2 * delivered);
  fitting = std::min(fitting, 8 * delivered);  // a trickle says little about the line's capacity
  if (2 * fitting >= bytes_) used_at_ = now;
  const bool is_queueing = mean > wanted;
  bytes_ = is_queueing ? std::clamp(fitting, bytes_ / 2, bytes_)
                       : std::clamp(fitting, bytes_, 2 * bytes_);
  bytes_ = std::clamp(bytes_, bytes_min, bytes_max);
  round_ = {};
  round_.end = sent_;
}

void Window::decay(BootTime now) {
  if (bytes_ <= idle_bytes || now - used_at_ < idle_after + base_) return;
  bytes_ = std::max(bytes_ / 2, idle_bytes);
}

void Window::restart() {
  Window fresh(target_);
  fresh.sent_ = fresh.settled_ = sent_;
  *this = fresh;
}

}  // namespace vigie::transport
