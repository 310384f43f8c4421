// The metrics of vigie-pacs. Labels are names from its settings, never from a study.
#pragma once

#include <string>

#include "ops/telemetry/metrics.hpp"

namespace vigie::pacs {

struct ServerMetrics {
  ServerMetrics(telemetry::Metrics& metrics, const std::string& pacs);

  telemetry::Counter &requests_ok, &requests_failed;
  telemetry::Histogram& request_seconds;
  telemetry::Counter &notes_ok, &notes_stale, &notes_refused;
  telemetry::Gauge& failing_seconds;
  telemetry::Gauge& worklist_age_seconds;
  telemetry::Gauge& open_exams;
  telemetry::Gauge& unknown_studies;
  telemetry::Gauge& disabled_hospitals;
};

}  // namespace vigie::pacs
