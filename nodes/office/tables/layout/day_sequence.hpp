// Completes days written as "11/01", "lun. 11" or "lundi" from the day before them, the titles, the
// stated period, and at last today's date.
#pragma once

#include <optional>

#include "nodes/office/tables/layout/roster_words.hpp"

namespace vigie::tables {

class DaySequence {
 public:
  explicit DaySequence(UtcTime now) : now_(midnight_of({now.value})) {}

  void state(DayRange period) { period_ = period; }
  /// A later title replaces what it restates.
  void state(const Label& title);
  /// A full date.
  void pass(LocalTime day) { previous_ = last_full_ = day; }
  /// Nothing: the month is unknown, or the day does not exist or fit there.
  std::optional<LocalTime> complete(const WrittenDay& written);
  /// Whether today's date decides the year.
  bool guesses_year() const { return !year_ && !period_ && !previous_ && !last_full_; }

 private:
  LocalTime middle() const;
  std::optional<DayRange> stated_range() const;
  std::optional<LocalTime> with_year(const WrittenDay& written) const;
  std::optional<LocalTime> with_month(const WrittenDay& written) const;

  LocalTime now_;
  int year_ = 0, month_ = 0, last_month_ = 0, day_ = 0;
  std::optional<DayRange> period_;
  std::optional<LocalTime> previous_, last_full_;
};

}  // namespace vigie::tables
