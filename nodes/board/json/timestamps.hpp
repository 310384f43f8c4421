// The board's wall clock.
#pragma once

#include <chrono>

#include "messages/types/base/time.hpp"

namespace vigie::board {

inline UtcTime utc_now() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return {std::chrono::duration_cast<std::chrono::milliseconds>(now).count()};
}

}  // namespace vigie::board
