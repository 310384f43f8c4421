// Gives a new demonstration federation a past. ops/story/past_weeks.py generates the orders and
// what people do with them. Here they go through the waiting room's rules on virtual time, and the
// result becomes each node's snapshot and archive. No report is sent: deliveries are only recorded.
#pragma once

#include <filesystem>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/result.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// @param place Of a folder from `vigie init`, whose nodes have run once and are stopped.
/// @param script The folder with orders.mllp and script.json.
/// @return The history's last log index.
/// @errors locked: a node is running, or the federation has been used; its log is unchanged.
Result<LogIndex> write_demo_history(const Place& place, const std::filesystem::path& script);

}  // namespace vigie::cli
