#include "nodes/office/capacity/runs.hpp"

#include <algorithm>
#include <future>
#include <numeric>

#include "nodes/office/capacity/local_clock.hpp"

namespace vigie::capacity {

std::size_t runs_for(double exams_per_run, const Effort& effort) {
  const double affordable = static_cast<double>(effort.exams) / std::max(exams_per_run, 1.0);
  return std::clamp(static_cast<std::size_t>(affordable), runs_min, runs_max);
}

Result<void> for_each_run(std::size_t count, const Effort& effort,
                          const std::function<Result<void>(std::size_t, Random&)>& run) {
  std::vector<Result<void>> results(count);
  std::atomic<std::size_t> next_run = 0;
  const auto work = [&] {
    for (std::size_t i = next_run++; i < count; i = next_run++) {
      Random random(i + 1);
      results[i] = run(i, random);
    }
  };
  std::vector<std::future<void>> others;
  for (std::size_t i = 1; i < std::min<std::size_t>(effort.threads, count); ++i) {
    others.push_back(std::async(std::launch::async | std::launch::deferred, work));
  }
  work();
  for (std::future<void>& other : others) other.get();
  for (const Result<void>& result : results) {
    if (!result) return result;
  }
  return {};
}

Range range_of(std::vector<double> values) {
  if (values.empty()) return {};
  std::sort(values.begin(), values.end());
  const double mean =
      std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
  const std::size_t outside = std::max<std::size_t>((values.size() + 1) / 10, 1) - 1;
  return {std::min(values[outside], mean), mean,
          std::max(values[values.size() - 1 - outside], mean)};
}

void Score::add(const Arrival& arrival, const Reading& reading, UtcTime until) {
  const UtcTime started_at = reading.started_at ? reading.started_at : until;
  const Millis wait = started_at - arrival.ready_at;
  const bool is_late = started_at + arrival.reading > reading.deadline;
  ++exams;
  on_time += !is_late;
  reachable += arrival.ready_at + arrival.reading <= reading.deadline;
  delayed += is_late && wait > wait_tolerated;
  unread += !reading.started_at;
  wait_minutes += minutes_of(wait);
  turnaround_minutes += minutes_of(arrival.transfer + wait + arrival.reading);
}

void Score::add(const Score& other) {
  exams += other.exams;
  on_time += other.on_time;
  reachable += other.reachable;
  delayed += other.delayed;
  unread += other.unread;
  wait_minutes += other.wait_minutes;
  turnaround_minutes += other.turnaround_minutes;
}

Score Scores::total() const {
  Score sum;
  for (const Score& score : *this) sum.add(score);
  return sum;
}

Service service_of(std::span<const Score> runs) {
  const auto counts = [&](double Score::* member) {
    std::vector<double> values;
    for (const Score& run : runs) values.push_back(run.*member);
    return range_of(std::move(values));
  };
  const auto per_exam = [&](double Score::* member, double unit) {
    std::vector<double> values;
    for (const Score& run : runs) {
      if (run.exams > 0) values.push_back(unit * run.*member / run.exams);
    }
    return range_of(std::move(values));
  };
  return {counts(&Score::exams),
          counts(&Score::unread),
          per_exam(&Score::wait_minutes, 1),
          per_exam(&Score::turnaround_minutes, 1),
          per_exam(&Score::on_time, 100),
          per_exam(&Score::delayed, 100),
          per_exam(&Score::reachable, 100).mean};
}

}  // namespace vigie::capacity
