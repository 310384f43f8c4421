#include "nodes/office/capacity/study.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <numeric>
#include <utility>

#include "actors/core/kpi/statistics.hpp"
#include "messages/calendar/civil.hpp"
#include "messages/support/timestamps.hpp"

namespace vigie::capacity {
namespace {

constexpr int run_exams_max = 400'000;

Result<void> check_between(const char* name, int value, int low, int high) {
  if (value >= low && value <= high) return {};
  return bad_value(fmt::format("{}: must be from {} to {}", name, low, high));
}

Result<void> apply_scenario(Model& model, const Directory& directory, const Scenario& scenario) {
  if (const Establishment* like = directory.establishment_named(scenario.join_like)) {
    if (!model.add_hospital_like(like->id)) {
      return bad_value("join_like: this hospital has no exams in the history");
    }
  }
  if (const double per_week = model.demand().per_week(); per_week > 0) {
    model.scale_volume(1 + 7.0 * scenario.join_exams_per_day / per_week);
  }
  model.scale_volume(1 + scenario.growth_percent / 100.0);
  return {};
}

int open_posts(const Directory& directory, SiteId closed) {
  int posts = 0;
  for (const Site& site : directory.sites) {
    if (site.id != closed && site.membership != Membership::removed) posts += site.posts;
  }
  return posts;
}

Result<Plan> make_plan(const Directory& directory, const Model& model, const Question& question,
                       UtcTime now, const Effort& effort) {
  Days days = days_of_roster(directory, model.clock(), now, calendar::parse_iso_day(question.from),
                             Question::days_default_max);
  if (question.days > 0) days.count = question.days;
  if (model.demand().per_week() / 7 * std::max(days.count, 7) > run_exams_max) {
    return Error{Errc::too_large, "these days have more than " + std::to_string(run_exams_max) +
                                      " exams; simulate fewer days or a smaller load"};
  }
  const Site* site = directory.site_named(question.scenario.close);
  const SiteId closed = site ? site->id : SiteId{};
  if (closed && open_posts(directory, closed) == 0) {
    return bad_value("close: no other centre has reading posts, so no exam would be read");
  }
  const Schedule schedule(directory, model, days, closed);
  const double tolerance = question.tolerance_percent / 100.0;
  // Always from a Monday, so that each hour gets the same random numbers whatever the first day is.
  const auto weekday = static_cast<std::int64_t>(model.clock().hour_of_week(schedule.from()) / 24);
  const UtcTime monday = model.clock().start_of_service_day(days.first + (7 - weekday) % 7);
  const auto needed = readers_needed(directory, model, start_of_hour(monday), tolerance, effort);
  if (!needed) return needed.error();
  auto outlook = outlook_of(directory, model, schedule, *needed, tolerance, effort);
  if (!outlook) return outlook.error();
  return Plan{model.demand().rate, open_posts(directory, closed), *needed, std::move(*outlook)};
}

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
  reply.missed_hours = plan.needed.missed_hours;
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

Result<void> check_question(const Directory& directory, const Question& question, UtcTime now) {
  const Scenario& scenario = question.scenario;
  for (const Result<void>& checked :
       {check_between("weeks", question.weeks, 1, history_weeks_max),
        check_between("days", question.days, 0, Question::days_max),
        check_between("tolerance", question.tolerance_percent, 1, 40),
        check_between("growth", scenario.growth_percent, -90, 200),
        check_between("join", scenario.join_exams_per_day, 0, 2000)}) {
    if (!checked) return checked;
  }
  if (!scenario.join_like.empty() && !directory.establishment_named(scenario.join_like)) {
    return bad_value("join_like: the directory has no hospital with this name");
  }
  if (!scenario.close.empty() && !directory.site_named(scenario.close)) {
    return bad_value("close: the directory has no centre with this name");
  }
  const auto clock = LocalClock::make(directory, question.zone, now);
  if (!clock) return clock.error();
  if (question.from.empty()) return {};
  const auto day = calendar::parse_iso_day(question.from);
  const std::int64_t today = clock->day(now);
  if (day && *day >= today - 7 && *day <= today + 300) return {};
  return bad_value("from: must be a day from " + support::iso_day(today - 7) + " to " +
                   support::iso_day(today + 300));
}

Result<Study> run_study(const Directory& directory, const History& history,
                        const Question& question, const Effort& effort) {
  if (const auto valid = check_question(directory, question, history.now); !valid) {
    return valid.error();
  }
  Model model(directory, history, *LocalClock::make(directory, question.zone, history.now));
  Study study{history.now, model.clock().zone(), model.evidence(), std::nullopt};
  if (!study.evidence.is_enough()) return study;
  if (const auto applied = apply_scenario(model, directory, question.scenario); !applied) {
    return applied.error();
  }
  auto plan = make_plan(directory, model, question, history.now, effort);
  if (!plan) return plan.error();
  study.plan = std::move(*plan);
  return study;
}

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
