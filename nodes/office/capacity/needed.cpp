#include "nodes/office/capacity/needed.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <optional>

namespace vigie::capacity {
namespace {

constexpr std::array wait_probabilities{0.8,  0.55, 0.38, 0.27, 0.2,   0.15,  0.11,
                                        0.08, 0.05, 0.03, 0.01, 0.003, 0.0005};

/// The fewest readers with whom an arrival waits with at most that probability (Erlang C).
/// @param load The mean number of exams being read.
int erlang_readers(double load, double wait_probability) {
  if (load <= 0) return 0;
  double blocking = 1;  // Erlang B, by its recurrence
  for (int readers = 1;; ++readers) {
    blocking = load * blocking / (readers + load * blocking);
    const double waiting = readers * blocking / (readers - load * (1 - blocking));
    if (readers > load && waiting <= wait_probability) return readers;
  }
}

/// Exams that arrive late in one hour are partly read in the next.
ByHour<double> offered_load(const Model& model) {
  ByHour<double> load{};
  for (std::size_t hour = 0; hour < hours_per_week; ++hour) {
    const double reading_hours = model.reading_minutes(hour) / 60;
    // Readings that took no time still need a reader.
    const double work = model.demand().rate[hour] * std::max(reading_hours, 1e-6);
    const double carried = std::min(0.7 * reading_hours, 0.5);
    load[hour] += (1 - carried) * work;
    load[(hour + 1) % hours_per_week] += carried * work;
  }
  return load;
}

ByHour<int> candidate_week(const ByHour<double>& load, double wait_probability) {
  ByHour<int> readers{};
  std::ranges::transform(load, readers.begin(),
                         [&](double one) { return erlang_readers(one, wait_probability); });
  return readers;
}

/// By the local hour of the day: one hour of the week has too few exams to be judged.
using DayScores = std::array<Scores, 24>;

void add_scores(Scores& sum, const Scores& more) {
  for (std::size_t urgency = 0; urgency < sum.size(); ++urgency) sum[urgency].add(more[urgency]);
}

Result<DayScores> try_week(const Directory& directory, const Model& model, UtcTime week,
                           const ByHour<int>& readers, const Effort& effort) {
  const UtcTime end = week + 1_h * hours_per_week, until = end + 24_h;
  std::vector<int> counts;
  for (UtcTime hour = week; hour < until; hour = hour + 1_h) {
    counts.push_back(readers[model.clock().hour_of_week(hour)]);
  }
  Staff staff;
  add_hourly_readers(staff, {}, week, counts);
  constexpr double candidates_usual = 7;
  const double affordable = static_cast<double>(effort.exams) / candidates_usual /
                            std::max(model.demand().per_week(), 1.0);
  std::vector<DayScores> runs(std::clamp<std::size_t>(static_cast<std::size_t>(affordable), 2, 12));
  const auto done = for_each_run(runs.size(), effort, [&](std::size_t run, Random& random) {
    const std::vector<Arrival> arrivals = model.draw(week, end, random);
    const auto replayed = replay(directory, staff, arrivals, until, effort.is_cancelled);
    if (!replayed) return Result<void>(replayed.error());
    for (std::size_t i = 0; i < arrivals.size(); ++i) {
      Scores& scores = runs[run][model.clock().hour_of_week(arrivals[i].ready_at) % 24];
      scores.of(arrivals[i].urgency).add(arrivals[i], replayed->readings[i], until);
    }
    return Result<void>();
  });
  if (!done) return done.error();
  DayScores pooled{};
  for (const DayScores& run : runs) {
    for (std::size_t hour = 0; hour < run.size(); ++hour) add_scores(pooled[hour], run[hour]);
  }
  return pooled;
}

/// Leaves out an excess of less than one standard error, which chance alone often gives.
std::vector<replies::CapacityMiss> missed_hours(const DayScores& day, double tolerance) {
  constexpr double exams_min = 20;
  std::vector<replies::CapacityMiss> missed;
  for (std::size_t hour = 0; hour < day.size(); ++hour) {
    for (std::size_t urgency = 0; urgency < urgency_count; ++urgency) {
      const Score& score = day[hour][urgency];
      if (score.exams < exams_min) continue;
      const double share = score.delayed / score.exams;
      if (share <= tolerance + std::sqrt(tolerance * (1 - tolerance) / score.exams)) continue;
      missed.push_back({hour, static_cast<Urgency>(urgency), tenths(100 * share)});
    }
  }
  return missed;
}

int reader_hours_of(const ByHour<int>& readers) {
  return std::reduce(readers.begin(), readers.end());
}

struct Trial {
  double wait_probability = 0;
  int reader_hours = 0;
  Scores scores;

  double delayed_share(std::size_t urgency) const {
    return scores[urgency].delayed / std::max(scores[urgency].exams, 1.0);
  }
};

/// Two candidates can be an eighth apart in reader-hours, so choosing one would magnify the
/// simulation's error. The delayed share is convex in them: a straight line errs towards more
/// readers.
double interpolated_probability(const ByHour<double>& load, const Trial& lean, const Trial& enough,
                                std::size_t urgency, double tolerance) {
  const double part = (lean.delayed_share(urgency) - tolerance) /
                      (lean.delayed_share(urgency) - enough.delayed_share(urgency));
  const double wanted = lean.reader_hours + part * (enough.reader_hours - lean.reader_hours);
  double low = enough.wait_probability, high = lean.wait_probability;
  for (int step = 0; step < 12; ++step) {
    const double middle = (low + high) / 2;
    (reader_hours_of(candidate_week(load, middle)) >= wanted ? low : high) = middle;
  }
  return low;
}

/// @param chosen By urgency, the highest probability of waiting that suffices.
ByHour<Needed::Hour> hours_for(const Model& model, const ByHour<double>& load,
                               const std::array<double, urgency_count>& chosen) {
  constexpr double z_80_percent = 1.28;
  const double strictest = std::ranges::min(chosen);
  ByHour<Needed::Hour> hours;
  for (std::size_t i = 0; i < hours_per_week; ++i) {
    const double margin = 1 + z_80_percent * model.demand().relative_error[i];
    hours[i] = {erlang_readers(load[i], strictest), erlang_readers(load[i] / margin, strictest),
                erlang_readers(load[i] * margin, strictest)};
    std::ranges::transform(chosen, hours[i].by_urgency.begin(), [&](double probability) {
      return erlang_readers(load[i], probability);
    });
  }
  return hours;
}

}  // namespace

Result<Needed> readers_needed(const Directory& directory, const Model& model, UtcTime week,
                              double tolerance, const Effort& effort) {
  const ByHour<double> load = offered_load(model);
  std::array<double, urgency_count> chosen{};
  std::array<bool, urgency_count> is_met{};
  const auto are_all_met = [&] { return !std::ranges::contains(is_met, false); };
  std::optional<Trial> leaner;
  for (const double probability : wait_probabilities) {
    const ByHour<int> readers = candidate_week(load, probability);
    if (leaner && leaner->reader_hours == reader_hours_of(readers)) continue;
    const auto scores = try_week(directory, model, week, readers, effort);
    if (!scores) return scores.error();
    Trial trial{probability, reader_hours_of(readers), {}};
    for (const Scores& hour : *scores) add_scores(trial.scores, hour);
    for (std::size_t urgency = 0; urgency < chosen.size(); ++urgency) {
      if (is_met[urgency]) continue;
      is_met[urgency] = trial.delayed_share(urgency) <= tolerance;
      chosen[urgency] = is_met[urgency] && leaner
                            ? interpolated_probability(load, *leaner, trial, urgency, tolerance)
                            : probability;
    }
    if (are_all_met()) break;
    leaner = trial;
  }
  const auto advised =
      try_week(directory, model, week, candidate_week(load, std::ranges::min(chosen)), effort);
  if (!advised) return advised.error();
  return Needed{hours_for(model, load, chosen), are_all_met(), missed_hours(*advised, tolerance)};
}

}  // namespace vigie::capacity
