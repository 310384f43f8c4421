// The text of the alerts at the duty and regulation consoles. messages/workflow/alerts.hpp
// decides which events alert, and how strongly.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/roster.hpp"
#include "messages/types/protocol/event.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {

struct Ring {
  Json row;
  std::string text;
};
/// @param hearer Who sits at the desk.
/// @param shifts Of the query `roster`, after a shift_missed: since when he is expected.
Ring ring_of(const Event& event, Alert alert, const Place& place, Role hearer,
             const std::vector<replies::ShiftRow>& shifts = {});

/// The same for a regulator or an assistant.
Ring pair_ring_of(const Event& event, Alert alert, const Place& place, Role hearer);

}  // namespace vigie::cli
