#include "nodes/office/capacity/study.hpp"

#include <utility>

#include "messages/calendar/civil.hpp"
#include "messages/support/timestamps.hpp"

namespace vigie::capacity {
namespace {

constexpr int run_exams_max = 400'000;

Result<void> check_between(const char* name, int value, int low, int high) {
  if (value >= low && value <= high) return {};
  return bad_value(std::string(name) + ": must be from " + std::to_string(low) + " to " +
                   std::to_string(high));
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

}  // namespace vigie::capacity
