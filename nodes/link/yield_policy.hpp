// When a thread that was woken lets others run first. On a busy machine they are about to send it
// more, and what comes together is handled, written and sent together. Where it gets its turn back
// late, the others do work of their own: then it asks seldom. A lone exam waits for nobody.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace vigie::link {

class YieldPolicy {
 public:
  /// Asked at each wake-up.
  bool is_due() {
    if (crowded_ == 0) return false;
    --crowded_;
    if (pause_ == 0) return true;
    --pause_;
    return false;
  }
  /// So much came at once.
  void on_received(std::size_t bytes) {
    constexpr std::size_t several_exams = 2048;
    if (bytes > several_exams) crowded_ = 64;
  }
  /// It had its turn back after so long.
  void took(std::int64_t microseconds) {
    constexpr std::int64_t late = 1000;
    constexpr std::uint32_t first = 8, last = 8192;
    if (microseconds > late) {
      longest_ = std::clamp(2 * longest_, first, last);
      pause_ = longest_;
    } else {
      longest_ /= 2;
    }
  }

 private:
  std::uint32_t crowded_ = 0;  ///< wake-ups to come at which more may be on its way
  std::uint32_t pause_ = 0;    ///< wake-ups without it to come
  std::uint32_t longest_ = 0;  ///< of the pauses of late
};

}  // namespace vigie::link
