#include "nodes/office/capacity/report.hpp"

#include <cmath>
#include <nlohmann/json.hpp>
#include <numeric>

#include "actors/core/kpi/statistics.hpp"
#include "actors/core/views/view.hpp"

namespace vigie::capacity {
namespace {

using Json = nlohmann::ordered_json;

double tenths(double value) { return std::round(value * 10) / 10; }

Json range_json(const Range& range) {
  return {{"low", tenths(range.low)}, {"mean", tenths(range.mean)}, {"high", tenths(range.high)}};
}

Json evidence_json(const Evidence& evidence) {
  Json modalities = Json::array();
  for (const Evidence::ReadingTimes& times : evidence.modalities) {
    modalities.push_back({{"modality", name_of(times.modality)},
                          {"readings", times.count},
                          {"too_few", times.count < Evidence::modality_readings_min},
                          {"mean_minutes", tenths(times.mean)},
                          {"p10_minutes", tenths(times.p10)},
                          {"median_minutes", tenths(times.median)},
                          {"p90_minutes", tenths(times.p90)}});
  }
  const bool is_enough = evidence.is_enough();
  return {{"quality", evidence.is_good() ? "good"
                      : is_enough        ? "limited"
                                         : "insufficient"},
          {"complete", evidence.is_complete},
          {"days", evidence.days()},
          {"exams", evidence.exams},
          {"exams_by_urgency", evidence.exams_by_urgency},
          {"readings", evidence.readings},
          {"days_wanted", is_enough ? Evidence::days_good : Evidence::days_min},
          {"readings_wanted", is_enough ? Evidence::readings_good : Evidence::readings_min},
          {"turnaround_minutes", tenths(evidence.turnaround_minutes)},
          {"modalities", std::move(modalities)}};
}

Json service_json(const Service& service) {
  return {{"exams", range_json(service.exams)},
          {"unread", range_json(service.unread)},
          {"wait_minutes", range_json(service.wait_minutes)},
          {"turnaround_minutes", range_json(service.turnaround_minutes)},
          {"on_time_percent", range_json(service.on_time_percent)},
          {"delayed_percent", range_json(service.delayed_percent)},
          {"reachable_percent", tenths(service.reachable_percent)}};
}

/// Null for an urgency that the history lacks: any number of readers would seem to suffice.
Json by_urgency_json(const Needed::Hour& hour, const Evidence& evidence) {
  Json readers = Json::array();
  for (std::size_t i = 0; i < hour.by_urgency.size(); ++i) {
    readers.push_back(evidence.exams_by_urgency[i] > 0 ? Json(hour.by_urgency[i]) : Json());
  }
  return readers;
}

Json hours_json(const Plan& plan, const Evidence& evidence) {
  Json rows = Json::array();
  for (std::size_t i = 0; i < hours_per_week; ++i) {
    const Needed::Hour& hour = plan.needed.hours[i];
    const std::optional<double>& staffed = plan.outlook.staffed[i];
    rows.push_back({{"weekday", i / 24 + 1},
                    {"hour", i % 24},
                    {"arrivals", tenths(plan.arrivals[i])},
                    {"readers", hour.readers},
                    {"low", hour.low},
                    {"high", hour.high},
                    {"by_urgency", by_urgency_json(hour, evidence)},
                    {"staffed", staffed ? Json(tenths(*staffed)) : Json()}});
  }
  return rows;
}

Json night_json(const Night& night) {
  constexpr const char* verdicts[] = {"sufficient", "borderline", "understaffed", "no_roster"};
  return {{"date", iso_day(night.day)},
          {"verdict", verdicts[static_cast<std::size_t>(night.verdict)]},
          {"readers_min", night.readers_min},
          {"readers_max", night.readers_max},
          {"missing_reader_hours", tenths(night.missing_reader_hours)},
          {"shortest_hour", night.shortest_hour ? Json(*night.shortest_hour) : Json()},
          {"worst_urgency", night.worst_urgency ? Json(name_of(*night.worst_urgency)) : Json()},
          {"worst_delayed_percent", range_json(night.worst_delayed_percent)},
          {"service", service_json(night.service)}};
}

Json plan_json(const Rules& rules, const Plan& plan, const Evidence& evidence) {
  const Outlook& outlook = plan.outlook;
  Json urgencies = Json::array(), nights = Json::array();
  for (std::size_t i = 0; i < outlook.by_urgency.size(); ++i) {
    const auto urgency = static_cast<Urgency>(i);
    urgencies.push_back(
        {{"urgency", name_of(urgency)},
         {"target_minutes", tenths(minutes_of(kpi::default_target(rules, urgency)))},
         {"service", service_json(outlook.by_urgency[i])}});
  }
  for (const Night& night : outlook.nights) nights.push_back(night_json(night));
  int reader_hours = 0, peak = 0;
  for (const Needed::Hour& hour : plan.needed.hours) {
    reader_hours += hour.readers;
    peak = std::max(peak, hour.readers);
  }
  const double per_week = std::accumulate(plan.arrivals.begin(), plan.arrivals.end(), 0.0);
  return {{"from", iso_day(outlook.days.first)},
          {"to", iso_day(outlook.days.first + outlook.days.count - 1)},
          {"staffing", outlook.follows_roster ? "roster" : "history"},
          {"roster_continues_to",
           outlook.roster_continues_to ? Json(iso_day(*outlook.roster_continues_to)) : Json()},
          {"runs", outlook.runs},
          {"exams_per_day", tenths(per_week / 7)},
          {"reader_hours_per_week", reader_hours},
          {"readers_peak", peak},
          {"posts", plan.posts},
          {"targets_met", plan.needed.is_met},
          {"service", service_json(outlook.all)},
          {"urgencies", std::move(urgencies)},
          {"nights", std::move(nights)},
          {"hours", hours_json(plan, evidence)}};
}

Json outcome_json(const Forecast::Outcome& outcome) {
  return {{"waiting", range_json(outcome.waiting)},
          {"delayed", range_json(outcome.delayed)},
          {"longest_wait_minutes", range_json(outcome.longest_wait_minutes)}};
}

}  // namespace

Json study_json(const Directory& directory, const Question& question, const Study& study) {
  const Scenario& scenario = question.scenario;
  Json json = {{"at", views::iso_utc(study.now)},
               {"zone", study.zone},
               {"tolerance_percent", question.tolerance_percent},
               {"scenario",
                {{"growth", scenario.growth_percent},
                 {"join", scenario.join_exams_per_day},
                 {"join_like", scenario.join_like},
                 {"close", scenario.close}}},
               {"history", evidence_json(study.evidence)}};
  if (study.plan) json["plan"] = plan_json(directory.rules, *study.plan, study.evidence);
  return json;
}

Json forecast_json(const Forecast& forecast) {
  Json json = {{"at", views::iso_utc(forecast.now)},
               {"history", evidence_json(forecast.evidence)},
               {"readers", forecast.readers},
               {"waiting", forecast.waiting},
               {"omitted", forecast.omitted},
               {"call_in_minutes", Forecast::call_in_time.value / (1_min).value}};
  if (!forecast.outcomes) return json;
  json["next_hour"] = {{"arrivals", range_json(forecast.outcomes->arrivals)},
                       {"as_staffed", outcome_json(forecast.outcomes->as_staffed)},
                       {"with_extra_reader", outcome_json(forecast.outcomes->with_extra_reader)}};
  return json;
}

}  // namespace vigie::capacity
