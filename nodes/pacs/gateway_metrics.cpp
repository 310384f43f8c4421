#include "nodes/pacs/gateway_metrics.hpp"

namespace vigie::pacs {
namespace {

telemetry::Counter& requests(telemetry::Metrics& m, const std::string& pacs, const char* result) {
  return m.counter("vigie_pacs_requests_total", "QIDO-RS requests to the PACS.",
                   {{"pacs", pacs}, {"result", result}});
}

telemetry::Counter& notes(telemetry::Metrics& m, const std::string& pacs, const char* result) {
  return m.counter("vigie_pacs_notes_total", "Studies reported to the waiting room.",
                   {{"pacs", pacs}, {"result", result}});
}

}  // namespace

ServerMetrics::ServerMetrics(telemetry::Metrics& m, const std::string& pacs)
    : requests_ok(requests(m, pacs, "ok")),
      requests_failed(requests(m, pacs, "failed")),
      request_seconds(m.histogram("vigie_pacs_request_seconds", "Duration of a QIDO-RS request.",
                                  {0.01, 0.03, 0.1, 0.3, 1, 3, 10}, {{"pacs", pacs}})),
      notes_ok(notes(m, pacs, "ok")),
      notes_stale(notes(m, pacs, "stale")),
      notes_refused(notes(m, pacs, "refused")),
      failing_seconds(m.gauge("vigie_pacs_failing_seconds",
                              "For how long every request to the PACS has failed.",
                              {{"pacs", pacs}})),
      worklist_age_seconds(m.gauge("vigie_pacs_worklist_age_seconds",
                                   "Time since the waiting room last sent the exams to look for.",
                                   {{"pacs", pacs}})),
      open_exams(m.gauge("vigie_pacs_open_exams", "Exams without a report that are looked for.",
                         {{"pacs", pacs}})),
      unknown_studies(m.gauge("vigie_pacs_unknown_studies",
                              "Studies of today or yesterday that fit no hospital.",
                              {{"pacs", pacs}})),
      disabled_hospitals(m.gauge("vigie_pacs_disabled_hospitals",
                                 "Hospitals of pacs.toml that the directory does not enable.",
                                 {{"pacs", pacs}})) {}

}  // namespace vigie::pacs
