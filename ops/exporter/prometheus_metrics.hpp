// Metrics kept in a prometheus-cpp registry and written as the text that Prometheus scrapes.
#pragma once

#include <memory>
#include <string>

#include "ops/telemetry/metrics.hpp"

namespace vigie::exporter {

/// Any thread may touch the handles; asking for new ones and text() are locked among themselves.
class PrometheusMetrics final : public telemetry::Metrics {
 public:
  /// @param site Goes into the label `site` of every series.
  explicit PrometheusMetrics(const std::string& site);
  ~PrometheusMetrics() override;

  telemetry::Counter& counter(const std::string& name, const std::string& help,
                              const telemetry::Labels& labels = {}) override;
  telemetry::Gauge& gauge(const std::string& name, const std::string& help,
                          const telemetry::Labels& labels = {}) override;
  telemetry::Histogram& histogram(const std::string& name, const std::string& help,
                                  const telemetry::Buckets& buckets,
                                  const telemetry::Labels& labels = {}) override;
  void remove_gauge(const std::string& name, const telemetry::Labels& labels) override;

  /// All series, text format 0.0.4, with this process' own: process_cpu_seconds_total,
  /// process_resident_memory_bytes, process_open_fds, process_threads, process_start_time_seconds.
  /// Cost: about 1 ms per 200 histograms.
  std::string text() const;

 private:
  struct Registry;
  std::unique_ptr<Registry> registry_;
};

}  // namespace vigie::exporter
