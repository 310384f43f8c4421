// Repeats a simulation with different random numbers, and summarises what the runs gave.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <functional>
#include <span>
#include <vector>

#include "messages/replies/capacity.hpp"
#include "nodes/office/capacity/replay/random.hpp"
#include "nodes/office/capacity/replay/replay.hpp"

namespace vigie::capacity {

/// How much computing an answer may take. The result does not depend on `threads`.
struct Effort {
  std::size_t exams = 100'000;  ///< more runs than the minimum are made until so many are replayed
  unsigned threads = 1;
  const std::atomic<bool>* is_cancelled = nullptr;
};

/// The least and the greatest of nine runs enclose a tenth with a probability of 80 %.
inline constexpr std::size_t runs_min = 9, runs_max = 39;
std::size_t runs_for(double exams_per_run, const Effort& effort);

/// Calls `run` with the numbers below `count`, on up to `effort.threads` threads. A number always
/// gets the same random numbers. @errors The first run's that failed.
Result<void> for_each_run(std::size_t count, const Effort& effort,
                          const std::function<Result<void>(std::size_t, Random&)>& run);

using Range = replies::CapacityRange;
Range range_of(std::vector<double> values);

/// What happened to a set of exams in one run.
struct Score {
  /// A shorter wait does not count as the reason why an exam is late.
  static constexpr Millis wait_tolerated = 1_min;

  double exams = 0;
  double on_time = 0;
  double reachable = 0;  ///< would have been on time without any wait
  double delayed = 0;    ///< late, after waiting for a reader
  double unread = 0;
  double wait_minutes = 0, turnaround_minutes = 0;  ///< sums

  /// An exam that no reader took counts as taken at `until`.
  void add(const Arrival& arrival, const Reading& reading, UtcTime until);
  void add(const Score& other);
};

/// By urgency.
struct Scores : std::array<Score, urgency_count> {
  Score& of(Urgency urgency) { return (*this)[static_cast<std::size_t>(urgency)]; }
  Score total() const;
};

/// A set of exams over all runs.
using Service = replies::CapacityService;
Service service_of(std::span<const Score> runs);

}  // namespace vigie::capacity
