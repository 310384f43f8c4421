// The monotonic clock of the MLLP listener, as a BootTime.
#pragma once

#include <chrono>

#include "messages/types/time.hpp"

namespace vigie::hospital {

inline BootTime steady_now() {
  const auto since = std::chrono::steady_clock::now().time_since_epoch();
  return {std::chrono::duration_cast<std::chrono::milliseconds>(since).count()};
}

}  // namespace vigie::hospital
