// A gauge whose series come and go, such as one per hospital that currently waits for a report.
// Unlike Labelled, it exports only the series of the last set(), so that their number follows the
// current state and not the size of the directory.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "ops/telemetry/metrics.hpp"

namespace vigie::telemetry {

class GaugeSet {
 public:
  using Values = std::map<Labels, double>;

  GaugeSet(Metrics& metrics, std::string name, std::string help)
      : metrics_(metrics), name_(std::move(name)), help_(std::move(help)) {}

  /// Exports exactly these series and removes the others. One thread at a time.
  void set(Values values);

 private:
  Metrics& metrics_;
  std::string name_, help_;
  Values exported_;
};

}  // namespace vigie::telemetry
