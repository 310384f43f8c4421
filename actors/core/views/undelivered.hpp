// The reports that hospitals are still waiting for. `vigie incidents` and the metrics that page
// the duty head are both built from this list, so an alert always has its incident.
#pragma once

#include <cstddef>
#include <set>
#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/types/node/ledger_rows.hpp"

namespace vigie::views {

/// A message that one recipient has not acknowledged.
struct Undelivered {
  const Exam* exam = nullptr;
  const Delivery* delivery = nullptr;  ///< pending, or failed for good
  FedTime since;                       ///< when it was signed or issued

  bool is_report() const { return delivery->has_report(); }
  /// The report of a P0 or P1 exam.
  bool is_urgent() const { return is_report() && exam->urgency <= Urgency::p1; }
};

/// The exams with a pending delivery or a failed report. It uses the room's indexes, so a scrape
/// costs nothing while every report is delivered.
std::set<ExamId> undelivered_exams(const room::State& state);

/// The exams for which `owner`, or any centre, has a result to send. A protocol is no result.
std::uint32_t pending_result_count(const room::State& state, SiteId owner = {});

/// The unacknowledged deliveries of `exams`: urgent reports first, then by urgency and age. The
/// pointers are valid until the next entry is applied.
std::vector<Undelivered> undelivered(const room::State& state, const std::set<ExamId>& exams);

/// An urgent report is an incident once it has waited this long. VigieUrgentReportUndelivered
/// (ops/alerts/rules.yml) must not fire earlier.
inline constexpr Millis urgent_report_wait_max = 30_s;

/// The longest wait of one hospital for reports of one urgency.
struct UrgentWait {
  EstablishmentId establishment;
  Urgency urgency = Urgency::p0;
  bool is_stored = false;  ///< the report is only on this node's disk (View::kept)
  Millis wait;
  bool operator==(const UrgentWait&) const = default;
};

/// Bounds the number of time series when many hospitals are unreachable at once.
inline constexpr std::size_t urgent_waits_max = 100;

/// The waits for P0 and P1 reports that exceed urgent_report_wait_max: P0 first, then the longest;
/// at most urgent_waits_max.
/// @param pending As undelivered() returns it.
std::vector<UrgentWait> urgent_waits(const View& v, const std::vector<Undelivered>& pending);

}  // namespace vigie::views
