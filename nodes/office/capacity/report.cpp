#include "nodes/office/capacity/report.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "actors/core/kpi/statistics.hpp"
#include "messages/support/timestamps.hpp"

namespace vigie::capacity {
namespace {

using capacity::tenths;

Range tenths(const Range& range) {
  return {tenths(range.low), tenths(range.mean), tenths(range.high)};
}

Service tenths(const Service& service) {
  return {tenths(service.exams),
          tenths(service.unread),
          tenths(service.wait_minutes),
          tenths(service.turnaround_minutes),
          tenths(service.on_time_percent),
          tenths(service.delayed_percent),
          tenths(service.reachable_percent)};
}

replies::CapacityOutcome tenths(const replies::CapacityOutcome& outcome) {
  return {tenths(outcome.waiting), tenths(outcome.delayed), tenths(outcome.longest_wait_minutes)};
}

replies::CapacityHistory history_summary(const Evidence& evidence) {
  using replies::HistoryQuality;
  const bool is_enough = evidence.is_enough();
  return {.quality = evidence.is_good() ? HistoryQuality::good
                     : is_enough        ? HistoryQuality::limited
                                        : HistoryQuality::insufficient,
          .complete = evidence.is_complete,
          .days = evidence.days(),
          .exams = evidence.exams,
          .exams_by_urgency = evidence.exams_by_urgency,
          .readings = evidence.readings,
          .days_wanted = is_enough ? Evidence::days_good : Evidence::days_min,
          .readings_wanted = is_enough ? Evidence::readings_good : Evidence::readings_min,
          .turnaround_minutes = tenths(evidence.turnaround_minutes),
          .modalities = evidence.modalities};
}

replies::CapacityHour hour_row(const Plan& plan, const Evidence& evidence, std::size_t hour) {
  const Needed::Hour& needed = plan.needed.hours[hour];
  replies::CapacityHour row{.weekday = hour / 24 + 1,
                            .hour = hour % 24,
                            .arrivals = tenths(plan.arrivals[hour]),
                            .readers = needed.readers,
                            .low = needed.low,
                            .high = needed.high};
  // For an urgency that the history lacks, any number of readers would seem to suffice.
  for (std::size_t i = 0; i < needed.by_urgency.size(); ++i) {
    if (evidence.exams_by_urgency[i] > 0) row.by_urgency[i] = needed.by_urgency[i];
  }
  if (const auto staffed = plan.outlook.staffed[hour]) row.staffed = tenths(*staffed);
  return row;
}

Night tenths(Night night) {
  night.missing_reader_hours = tenths(night.missing_reader_hours);
  night.worst_delayed_percent = tenths(night.worst_delayed_percent);
  night.service = tenths(night.service);
  return night;
}

replies::CapacityPlan plan_reply(const Rules& rules, const Plan& plan, const Evidence& evidence) {
  const Outlook& outlook = plan.outlook;
  replies::CapacityPlan reply;
  reply.from = support::iso_day(outlook.days.first);
  reply.to = support::iso_day(outlook.days.first + outlook.days.count - 1);
  reply.staffing = outlook.follows_roster ? replies::Staffing::roster : replies::Staffing::history;
  if (const auto last = outlook.roster_continues_to)
    reply.roster_continues_to = support::iso_day(*last);
  reply.runs = outlook.runs;
  reply.exams_per_day =
      tenths(std::accumulate(plan.arrivals.begin(), plan.arrivals.end(), 0.0) / 7);
  reply.posts = plan.posts;
  reply.targets_met = plan.needed.is_met;
  reply.service = tenths(outlook.all);
  for (std::size_t i = 0; i < outlook.by_urgency.size(); ++i) {
    const auto urgency = static_cast<Urgency>(i);
    reply.urgencies.push_back({urgency, tenths(minutes_of(kpi::default_target(rules, urgency))),
                               tenths(outlook.by_urgency[i])});
  }
  for (const Night& night : outlook.nights) reply.nights.push_back(tenths(night));
  for (std::size_t hour = 0; hour < hours_per_week; ++hour) {
    const int readers = reply.hours.emplace_back(hour_row(plan, evidence, hour)).readers;
    reply.reader_hours_per_week += readers;
    reply.readers_peak = std::max(reply.readers_peak, readers);
  }
  return reply;
}

}  // namespace

replies::CapacityStudy study_reply(const Directory& directory, const Question& question,
                                   const Study& study) {
  replies::CapacityStudy reply{study.now, study.zone, question.tolerance_percent, question.scenario,
                               history_summary(study.evidence)};
  if (study.plan) reply.plan = plan_reply(directory.rules, *study.plan, study.evidence);
  return reply;
}

replies::CapacityForecast forecast_reply(const Forecast& forecast) {
  replies::CapacityForecast reply{.at = forecast.now,
                                  .history = history_summary(forecast.evidence),
                                  .readers = forecast.readers,
                                  .waiting = forecast.waiting,
                                  .omitted = forecast.omitted,
                                  .call_in_minutes = Forecast::call_in_time.value / (1_min).value};
  if (const auto& hour = forecast.outcomes) {
    reply.next_hour = {tenths(hour->arrivals), tenths(hour->as_staffed),
                       tenths(hour->with_extra_reader)};
  }
  return reply;
}

}  // namespace vigie::capacity
