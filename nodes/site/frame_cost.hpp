// What a client's frame costs its key, in microseconds of the key's budget
// (nodes/link/clients.hpp). The costs are fixed, because most of a command's work happens later and
// on every node. Queries and subscriptions are charged again by the host, for the work that they
// turn out to need.
#pragma once

#include <cstddef>
#include <cstdint>
#include <variant>
#include <vector>

#include "actors/host/queries/query_runner.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::site {

inline constexpr std::int64_t connection_cost_us = 20'000;  ///< 50 a second
inline constexpr std::int64_t command_cost_us = 2000;       ///< 500 a second
inline constexpr std::int64_t message_cost_us = 50;         ///< 20,000 a second
inline constexpr std::int64_t bytes_per_us = 4;             ///< 4 MB a second
/// A concentrator speaks for every person of its centre.
inline constexpr std::int64_t concentrator_budgets = 400;

inline std::int64_t frame_cost_us(const std::vector<ClientMessage>& messages, std::size_t bytes,
                                  bool is_concentrator) {
  std::int64_t work_us = static_cast<std::int64_t>(bytes) / bytes_per_us;
  std::int64_t queries_us = 0;  // a concentrator gets no more of these
  for (const ClientMessage& message : messages) {
    if (const auto* query = std::get_if<Query>(&message)) {
      const bool skips_queue =
          query->kind == QueryKind::local || actors::reports_to_node(query->kind);
      queries_us += skips_queue ? command_cost_us : message_cost_us;
    } else {
      work_us += std::holds_alternative<ClientRequest>(message) ? command_cost_us : message_cost_us;
    }
  }
  return queries_us + (is_concentrator ? work_us / concentrator_budgets : work_us);
}

}  // namespace vigie::site
