// What a hospital's monthly service report counts in addition to the statistics.
#pragma once

#include <array>
#include <cstdint>
#include <map>

#include "actors/core/kpi/outcome.hpp"
#include "messages/types/directory.hpp"

namespace vigie::kpi {

/// Every count is of exams, however often something happened to one of them.
struct ServiceCounts {
  std::map<Modality, std::uint32_t> requests;

  std::uint32_t critical = 0;  ///< the sum of the next four
  std::uint32_t acknowledged_in_time = 0, acknowledged_late = 0, closed = 0, pending = 0;

  std::uint32_t with_incident = 0;
  std::array<std::uint32_t, incident_count> incidents{};
  std::uint32_t delivery_delayed = 0;  ///< counts as an incident too

  /// @param rules Their `critical_ack` and `undelivered` say what is late.
  void add(const Outcome& outcome, const Rules& rules, FedTime now);
};

}  // namespace vigie::kpi
