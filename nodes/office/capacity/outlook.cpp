#include "nodes/office/capacity/outlook.hpp"

#include <algorithm>
#include <cmath>

#include "messages/support/timestamps.hpp"

namespace vigie::capacity {
namespace {

struct NightScores {
  Scores by_urgency{};
  std::array<Score, 24> urgent_by_hour{};  ///< P0 and P1
};

struct RunScores {
  Scores all{};
  std::vector<NightScores> nights;
};

Result<RunScores> simulate_schedule(const Directory& directory, const Model& model,
                                    const Schedule& schedule, const Effort& effort,
                                    Random& random) {
  const LocalClock& clock = model.clock();
  const UtcTime until = schedule.until();
  const std::vector<Arrival> arrivals = model.draw(schedule.from(), schedule.end(), random);
  const auto replayed = replay(directory, schedule.staff(), arrivals, until, effort.is_cancelled);
  if (!replayed) return replayed.error();
  RunScores scores;
  scores.nights.resize(static_cast<std::size_t>(schedule.days().count));
  for (std::size_t i = 0; i < arrivals.size(); ++i) {
    const Arrival& exam = arrivals[i];
    Score score;
    score.add(exam, replayed->readings[i], until);
    scores.all.of(exam.urgency).add(score);
    const auto day =
        static_cast<std::size_t>(clock.service_day(exam.ready_at) - schedule.days().first);
    if (!clock.is_night(exam.ready_at) || day >= scores.nights.size()) continue;
    NightScores& night = scores.nights[day];
    night.by_urgency.of(exam.urgency).add(score);
    if (exam.urgency <= Urgency::p1) {
      night.urgent_by_hour[clock.hour_of_week(exam.ready_at) % 24].add(score);
    }
  }
  return scores;
}

/// One score from each run.
template <class Select>
std::vector<Score> across(const std::vector<RunScores>& runs, const Select& select) {
  std::vector<Score> scores;
  scores.reserve(runs.size());
  for (const RunScores& run : runs) scores.push_back(select(run));
  return scores;
}

Score sum_of(const std::vector<Score>& scores) {
  Score sum;
  for (const Score& score : scores) sum.add(score);
  return sum;
}

/// @param runs At least two, with at least one exam.
NightVerdict verdict_of(const std::vector<Score>& runs, double tolerance) {
  constexpr double t_90_percent = 1.4;  // one-sided, for nine runs
  const Score sum = sum_of(runs);
  const double share = sum.delayed / sum.exams;
  double squares = 0;
  for (const Score& run : runs) squares += std::pow(run.delayed - share * run.exams, 2);
  const auto count = static_cast<double>(runs.size());
  const double margin = t_90_percent * std::sqrt(squares * count / (count - 1)) / sum.exams;
  if (share - margin > tolerance) return NightVerdict::understaffed;
  return share + margin > tolerance ? NightVerdict::borderline : NightVerdict::sufficient;
}

void judge_night(Night& night, const std::vector<RunScores>& runs, std::size_t day,
                 double tolerance) {
  constexpr double urgency_exams_min = 10, hour_exams_min = 20;
  night.service = service_of(
      across(runs, [&](const RunScores& run) { return run.nights[day].by_urgency.total(); }));
  for (std::size_t urgency = urgency_count; urgency-- > 0;) {
    const auto scores =
        across(runs, [&](const RunScores& run) { return run.nights[day].by_urgency[urgency]; });
    if (sum_of(scores).exams < urgency_exams_min) continue;
    night.verdict = std::max(night.verdict, verdict_of(scores, tolerance));
    const Range delayed = service_of(scores).delayed_percent;
    if (delayed.mean < night.worst_delayed_percent.mean) continue;
    night.worst_urgency = static_cast<Urgency>(urgency);
    night.worst_delayed_percent = delayed;
  }
  for (std::size_t hour = 0; hour < 24; ++hour) {
    const Score urgent = sum_of(
        across(runs, [&](const RunScores& run) { return run.nights[day].urgent_by_hour[hour]; }));
    if (urgent.exams >= hour_exams_min && urgent.delayed > (0.5 + tolerance) * urgent.exams) {
      night.verdict = NightVerdict::understaffed;
    }
  }
}

void count_readers(Night& night, std::int64_t day, const Model& model, const Schedule& schedule,
                   const Needed& needed) {
  const LocalClock& clock = model.clock();
  const UtcTime from = clock.start_of_night(day);
  const UtcTime until = clock.start_of_service_day(day + 1);
  night.readers_min = schedule.readers_at(from);
  int missing_max = 0;
  for (UtcTime at = from; at < until; at = at + Schedule::slot) {
    const std::size_t hour = clock.hour_of_week(at);
    const int readers = schedule.readers_at(at);
    const int missing = std::max(needed.hours[hour].readers - readers, 0);
    night.readers_min = std::min(night.readers_min, readers);
    night.readers_max = std::max(night.readers_max, readers);
    night.missing_reader_hours += missing * minutes_of(Schedule::slot) / 60;
    if (missing > missing_max) night.shortest_hour = static_cast<int>(hour % 24);
    missing_max = std::max(missing_max, missing);
    if (readers == 0 && model.demand().rate[hour] > 0) night.verdict = NightVerdict::understaffed;
  }
}

ByHour<std::optional<double>> mean_staffing(const LocalClock& clock, const Schedule& schedule) {
  ByHour<double> sums{}, slots{};
  for (UtcTime at = schedule.from(); at < schedule.end(); at = at + Schedule::slot) {
    sums[clock.hour_of_week(at)] += schedule.readers_at(at);
    ++slots[clock.hour_of_week(at)];
  }
  ByHour<std::optional<double>> means;
  for (std::size_t hour = 0; hour < hours_per_week; ++hour) {
    if (slots[hour] > 0) means[hour] = sums[hour] / slots[hour];
  }
  return means;
}

}  // namespace

Result<Outlook> outlook_of(const Directory& directory, const Model& model, const Schedule& schedule,
                           const Needed& needed, double tolerance, const Effort& effort) {
  const Days days = schedule.days();
  std::vector<RunScores> runs(runs_for(model.demand().per_week() / 7 * days.count, effort));
  const auto done = for_each_run(runs.size(), effort, [&](std::size_t run, Random& random) {
    auto scores = simulate_schedule(directory, model, schedule, effort, random);
    if (!scores) return Result<void>(scores.error());
    runs[run] = std::move(*scores);
    return Result<void>();
  });
  if (!done) return done.error();
  Outlook outlook;
  outlook.days = days;
  outlook.follows_roster = schedule.follows_roster();
  outlook.runs = runs.size();
  outlook.all = service_of(across(runs, [](const RunScores& run) { return run.all.total(); }));
  for (std::size_t i = 0; i < outlook.by_urgency.size(); ++i) {
    outlook.by_urgency[i] =
        service_of(across(runs, [&](const RunScores& run) { return run.all[i]; }));
  }
  for (int day = 0; day < days.count; ++day) {
    Night& night = outlook.nights.emplace_back();
    night.date = support::iso_day(days.first + day);
    night.verdict = NightVerdict::sufficient;
    judge_night(night, runs, static_cast<std::size_t>(day), tolerance);
    count_readers(night, days.first + day, model, schedule, needed);
    if (!schedule.follows_roster()) night.verdict = NightVerdict::no_roster;
  }
  const auto last = last_night_of_roster(directory, model.clock());
  if (last && *last >= days.first + days.count) outlook.roster_continues_to = last;
  outlook.staffed = mean_staffing(model.clock(), schedule);
  return outlook;
}

}  // namespace vigie::capacity
