#include "nodes/site/disk_watch.hpp"

#include <chrono>
#include <condition_variable>
#include <fstream>
#include <mutex>
#include <string>

#include "nodes/site/disk_reserve.hpp"

namespace vigie::site {
namespace {

/// `vigie backup` writes it after the time. Empty if unknown.
std::string last_backup_folder(const std::filesystem::path& data_dir) {
  std::ifstream mark(data_dir.string() + ".backup");
  std::string time, folder;
  std::getline(std::getline(mark, time), folder);
  return folder;
}

void publish_space(const std::filesystem::path& folder, telemetry::Gauge& free,
                   telemetry::Gauge& size) {
  const auto space = DiskReserve::space_of(folder).value_or(DiskReserve::Space{});
  free.set(space.free);
  size.set(space.size);
}

}  // namespace

std::jthread watch_disks(const settings::SiteSettings& site, telemetry::StorageMetrics& metrics) {
  return std::jthread([&site, &metrics](const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any pause;
    while (!stop.stop_requested()) {
      publish_space(settings::audit_dir(site), metrics.audit_free_bytes, metrics.audit_size_bytes);
      publish_space(last_backup_folder(site.data_dir), metrics.backup_free_bytes,
                    metrics.backup_size_bytes);
      pause.wait_for(lock, stop, std::chrono::seconds(2), [] { return false; });
    }
  });
}

}  // namespace vigie::site
