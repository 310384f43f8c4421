// The node's state as gauges, set when somebody scrapes.
#pragma once

#include <filesystem>

#include "actors/host/alone/rooms.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::site {

/// When `vigie backup` last read this data folder, in seconds since 1970; 0: never. Any thread.
double last_backup(const std::filesystem::path& data_dir);

/// On the room's thread. @param local Null without a local room.
void set_gauges(const actors::Host& host, const actors::Host* local, actors::Now now,
                telemetry::NodeMetrics& metrics);

}  // namespace vigie::site
