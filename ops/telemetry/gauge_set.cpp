#include "ops/telemetry/gauge_set.hpp"

namespace vigie::telemetry {

void GaugeSet::set(Values values) {
  for (const auto& [labels, value] : values) metrics_.gauge(name_, help_, labels).set(value);
  for (const auto& [labels, value] : exported_) {
    if (!values.contains(labels)) metrics_.remove_gauge(name_, labels);
  }
  exported_ = std::move(values);
}

}  // namespace vigie::telemetry
