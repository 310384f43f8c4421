// Who works on the days that are simulated: the published roster, or else the usual readers.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "nodes/office/capacity/model.hpp"

namespace vigie::capacity {

/// Consecutive service days.
struct Days {
  std::int64_t first = 0;
  int count = 0;
};

/// The day on whose evening it begins. Nothing: the roster is empty.
std::optional<std::int64_t> last_night_of_roster(const Directory& directory,
                                                 const LocalClock& clock);

/// From tonight, even if it has no shift, to the roster's last night, at most `count_max`. Without
/// coming shifts, seven days.
/// @param first Begin on this day instead.
Days days_of_roster(const Directory& directory, const LocalClock& clock, UtcTime now,
                    std::optional<std::int64_t> first, int count_max);

/// If the roster has a shift in these days, its readers work, with their own privileges, and a
/// night without shifts has no readers. In a daytime hour without shifts, and in every hour if the
/// roster has none at all, as many generalists work as the history shows, and at least one.
class Schedule {
 public:
  static constexpr Millis slot = 15_min;

  /// @param closed A centre whose readers do not work; 0: none.
  Schedule(const Directory& directory, const Model& model, Days days, SiteId closed);

  Days days() const { return days_; }
  UtcTime from() const { return from_; }
  UtcTime end() const { return end_; }
  /// The evening after the last day: exams that still wait at end() are read until then.
  UtcTime until() const { return until_; }
  bool follows_roster() const { return follows_roster_; }
  const Staff& staff() const { return staff_; }
  /// In the middle of the slot that contains `at`, which is in [from(), until()).
  int readers_at(UtcTime at) const { return readers_[slot_of(at)]; }

 private:
  std::size_t slot_of(UtcTime at) const;
  void count_shift(const Shift& shift, std::vector<int>& counts) const;
  void add_shift(const Directory& directory, const Shift& shift);
  void add_usual_readers(const Model& model, const std::vector<int>& published, SiteId closed);

  Days days_;
  UtcTime from_, end_, until_;
  bool follows_roster_ = false;
  Staff staff_;
  std::vector<int> readers_;  ///< by slot, from the hour of from_
};

}  // namespace vigie::capacity
