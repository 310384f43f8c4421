// What a hospital reads in the bytes of a result message.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "messages/types/node/applied.hpp"
#include "tests/sim/hospital_orders.hpp"

namespace vigie::sim {

struct ReceivedResult {
  Ordered named;                   ///< by PID-3, OBR-46 and OBR-4
  bool is_retraction = false;      ///< the chart's report is withdrawn, or the order has ended
  std::vector<std::string> lines;  ///< of every observation, and what its remarks quote
};

/// Builds the job's message with the production code, and parses it without.
/// @return Nothing for a protocol, a refused cancellation, or a message that cannot be built.
std::optional<ReceivedResult> received_result(const DeliveryJob& job);

}  // namespace vigie::sim
