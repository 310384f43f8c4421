// QueryKind::workload, from its argument to its reply. For the history, the room's thread reads the
// exams of the room in slices, and the query thread then reads those of the index. The threads take
// turns, so a run needs no lock.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/state/state.hpp"
#include "actors/core/search/index.hpp"
#include "actors/core/search/workload/collector.hpp"
#include "messages/types/node/date_range.hpp"

namespace vigie::workload {

/// More than a federation reads in an hour. The reply only counts the less urgent ones beyond it.
inline constexpr std::size_t waiting_rows_max = 500;

/// The present queue and readers, from which the next hour is forecast. The reply has only tracking
/// data, and names no exam and no reader. ops/docs/capacity.md describes it.
/// Cost: one pass over the briefs; at most waiting_rows_max exams and the readers' are read.
std::string present_json(const room::State& state, FedTime now);

inline constexpr std::int64_t history_days_max = 91;

/// Reads {"days": N}. 0 asks for present_json().
/// @errors bad_value: says what is allowed.
Result<std::int64_t> parse_days(std::string_view argument);

class HistoryRun {
 public:
  /// Beyond this many exams the period is shortened.
  static constexpr std::size_t exams_max = 150'000;

  /// The period begins at a UTC midnight, and not before the directory's retention period.
  HistoryRun(const room::State& state, FedTime now, std::int64_t days);

  /// Room's thread. Cost: at most `count_max` exams are read.
  void read_room(const room::State& state, std::size_t count_max);
  /// Query thread, after each read_room(). Once the room has been read, reads a few hours of the
  /// index. If the index fails, the reply says that it is incomplete.
  void read_index(search::Index& index);
  /// Nothing until the run is done.
  const std::optional<std::string>& reply() const { return reply_; }

 private:
  Result<void> add_closed(search::Index& index, FedTime from);

  Collector collector_;
  DateRange period_;
  FedTime from_;
  FedTime below_;  ///< the index has been read down to here
  std::optional<ExamId> next_in_room_ = ExamId{};
  std::vector<ExamId> in_room_;  ///< ascending; the index may have them too
  bool is_complete_ = true;
  std::optional<std::string> reply_;
};

}  // namespace vigie::workload
