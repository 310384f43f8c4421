#include "actors/core/kpi/statistics.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace vigie::kpi {
namespace {

/// The smallest value that at least `percent` of `values` do not exceed. Reorders them.
std::uint32_t nearest_rank(std::vector<std::uint32_t>& values, std::size_t percent) {
  if (values.empty()) return 0;
  const std::size_t rank = (values.size() * percent + 99) / 100;
  const auto at = values.begin() + static_cast<std::ptrdiff_t>(rank - 1);
  std::nth_element(values.begin(), at, values.end());
  return *at;
}

void set_percentiles(Turnaround& row, std::vector<std::uint32_t> seconds) {
  row.median_seconds = nearest_rank(seconds, 50);
  row.p90_seconds = nearest_rank(seconds, 90);
}

std::uint32_t turnaround_seconds(const Outcome& outcome) {
  const std::int64_t seconds = (outcome.signed_at - outcome.first_image_at).value / 1000;
  return static_cast<std::uint32_t>(
      std::clamp<std::int64_t>(seconds, 0, std::numeric_limits<std::uint32_t>::max()));
}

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

Millis default_target(const Rules& rules, Urgency urgency) {
  const std::array targets = {rules.target_p0, rules.target_p1, rules.target_p2, rules.target_p3};
  return targets[static_cast<std::size_t>(urgency)];
}

Millis Period::ahead_at(UtcTime at) const {
  Millis ahead = offsets.empty() ? 0_ms : offsets.front().ahead;
  for (const ZoneOffset& offset : offsets) {
    if (offset.from <= at) ahead = offset.ahead;
  }
  return ahead;
}

StatisticsCounter::StatisticsCounter(Period period, const TimeScale& dates, FedTime now)
    : period_(std::move(period)), dates_(dates), now_(now) {
  counted_.by_day.resize(period_.days);
}

std::optional<std::size_t> StatisticsCounter::hour_of(FedTime at) const {
  const UtcTime utc = dates_.utc(at);
  const Millis local = utc + period_.ahead_at(utc) - (UtcTime{} + 24_h * period_.first_day);
  if (local < 0_ms) return std::nullopt;
  const auto hour = static_cast<std::size_t>(local.value / (1_h).value);
  return hour / 24 < period_.days ? std::optional(hour) : std::nullopt;
}

void StatisticsCounter::add(const Outcome& outcome) {
  const auto hour = hour_of(outcome.received_at);
  const auto urgency = static_cast<std::size_t>(outcome.urgency);
  if (!hour || urgency >= urgency_count) return;
  ++counted_.by_hour[*hour % 24][urgency];
  ++counted_.by_day[*hour / 24][urgency];
  count_end(counted_.all, outcome);
  count_end(counted_.by_urgency[urgency], outcome);
  if (outcome.end != Outcome::End::signed_) return;
  ++counted_.flows[{outcome.origin, outcome.reading}];
  seconds_[urgency].push_back(turnaround_seconds(outcome));
}

void StatisticsCounter::count_end(Turnaround& row, const Outcome& outcome) const {
  ++row.requests;
  switch (outcome.end) {
    case Outcome::End::open:
      ++row.open;
      if (outcome.deadline && outcome.deadline < now_) ++row.overdue;
      break;
    case Outcome::End::signed_:
      ++row.reported;
      if (outcome.deadline && outcome.deadline < outcome.signed_at) ++row.late;
      break;
    case Outcome::End::refused:
      ++row.refused;
      break;
    case Outcome::End::cancelled:
      ++row.cancelled;
      break;
  }
}

Statistics StatisticsCounter::result() const {
  Statistics result = counted_;
  std::vector<std::uint32_t> all;
  for (std::size_t urgency = 0; urgency < seconds_.size(); ++urgency) {
    set_percentiles(result.by_urgency[urgency], seconds_[urgency]);
    all.insert(all.end(), seconds_[urgency].begin(), seconds_[urgency].end());
  }
  set_percentiles(result.all, std::move(all));
  return result;
}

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
