// Timers that no caller holds: each lasts until it fires, is cancelled or this object is destroyed.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <utility>

#include "nodes/board/http/loop.hpp"

namespace vigie::board {

class Timeouts {
 public:
  explicit Timeouts(Loop& loop) : loop_(loop) {}
  Timeouts(const Timeouts&) = delete;
  Timeouts& operator=(const Timeouts&) = delete;

  /// @return A number for cancel().
  std::uint64_t start(Millis delay, std::function<void()> work) {
    const std::uint64_t number = next_++;
    timers_[number] = loop_.after(delay, [this, number, work = std::move(work)] {
      work();
      timers_.erase(number);
    });
    return number;
  }
  void cancel(std::uint64_t number) { timers_.erase(number); }

 private:
  Loop& loop_;
  std::map<std::uint64_t, Waiting> timers_;
  std::uint64_t next_ = 1;
};

}  // namespace vigie::board
