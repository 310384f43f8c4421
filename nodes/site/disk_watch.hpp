// Publishes the space on the disks of the backups and of the audit trail as gauges. It has its own
// thread, because a backup folder may be on a network file system that stops answering.
#pragma once

#include <thread>

#include "config/settings/settings.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::site {

/// Measures until the thread is destroyed. The arguments must outlive it.
std::jthread watch_disks(const settings::SiteSettings& site, telemetry::StorageMetrics& metrics);

}  // namespace vigie::site
