#include "actors/core/kpi/service_counts.hpp"

namespace vigie::kpi {
namespace {

void count_critical(ServiceCounts& counts, const CriticalResult& result, Millis target) {
  switch (result.state) {
    case CriticalResult::State::none:
      return;
    case CriticalResult::State::pending:
      ++counts.pending;
      break;
    case CriticalResult::State::acknowledged:
      ++(result.wait <= target ? counts.acknowledged_in_time : counts.acknowledged_late);
      break;
    case CriticalResult::State::closed:
      ++counts.closed;
      break;
  }
  ++counts.critical;
}

bool is_delivery_delayed(const Outcome& outcome, Millis allowed, FedTime now) {
  if (outcome.end != Outcome::End::signed_) return false;
  return (outcome.delivered_at ? outcome.delivered_at : now) - outcome.signed_at > allowed;
}

}  // namespace

void ServiceCounts::add(const Outcome& outcome, const Rules& rules, FedTime now) {
  ++requests[outcome.modality];
  count_critical(*this, outcome.critical, rules.critical_ack);
  for (std::size_t i = 0; i < incident_count; ++i) {
    if (outcome.incidents.contains(static_cast<Incident>(i))) ++incidents[i];
  }
  const bool is_delayed = is_delivery_delayed(outcome, rules.undelivered, now);
  if (is_delayed) ++delivery_delayed;
  if (is_delayed || outcome.incidents != Incidents{}) ++with_incident;
}

}  // namespace vigie::kpi
