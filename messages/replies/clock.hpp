// The argument and the reply of QueryKind::clock.
#pragma once

#include "messages/replies/reply.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::replies {

struct ClockRequest {
  UtcTime since;    ///< The first wrong date, as it is shown.
  UtcTime witness;  ///< The client's clock. If it is set, the node makes the correction.
  Extras extras = {};
};

struct ClockPlan {
  UtcTime now;               ///< The federation's time.
  Millis change_ms;          ///< What a correction adds; 0 if none is needed.
  UtcTime since;             ///< It moves the dates from this one on.
  bool unconfirmed = false;  ///< The clocks disagree.
  Extras extras = {};
};

}  // namespace vigie::replies
