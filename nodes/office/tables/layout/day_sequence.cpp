#include "nodes/office/tables/layout/day_sequence.hpp"

#include <cstdlib>

#include "messages/calendar/civil.hpp"

namespace vigie::tables {
namespace {

/// A month's first and last weeks may include days of its neighbours.
constexpr Millis week_overhang = 24_h * 6;

std::optional<LocalTime> nearest_day(int month, int day, LocalTime near, int days_max = 183) {
  const int year = calendar::civil_time({near.value}).year;
  for (const int candidate : {year, year + 1, year - 1}) {
    const auto number = calendar::day_number(candidate, month, day);
    if (number && std::abs(*number - near.value / (24_h).value) <= days_max)
      return LocalTime{} + 24_h * *number;
  }
  return std::nullopt;
}

}  // namespace

void DaySequence::state(const Label& title) {
  if (title.year) {
    year_ = title.year;
  } else if (year_ && month_ == 12 && title.month == 1) {
    ++year_;
  }
  if (!title.month) return;
  month_ = title.month;
  last_month_ = title.last_month;
  day_ = title.day;
  previous_.reset();
}

/// Rosters are made in advance, so the default is three months ahead.
LocalTime DaySequence::middle() const {
  if (year_ && (month_ || !period_))
    return LocalTime{} + 24_h * *calendar::day_number(year_, month_ ? month_ : 7, 2);
  return period_ ? LocalTime{(period_->first.value + period_->last.value) / 2}
                 : last_full_.value_or(now_ + 24_h * 90);
}

std::optional<DayRange> DaySequence::stated_range() const {
  if (!month_) return period_ || !previous_ ? period_ : month_around(*previous_);
  const auto first = nearest_day(month_, day_ ? day_ : 1, middle());
  if (!first) return std::nullopt;
  return DayRange{*first, month_around(month_around(*first).first +
                                       24_h * (31 * ((last_month_ + 12 - month_) % 12)))
                              .last};
}

std::optional<LocalTime> DaySequence::with_year(const WrittenDay& written) const {
  const auto near = [&](LocalTime day, int days_max) {
    return nearest_day(written.month, written.day, day, days_max);
  };
  if (previous_ && near(*previous_, 62)) return near(*previous_, 62);
  const bool may_lead_year =
      !month_ && !period_ && !previous_ && written.month == 12 && written.day > 25;
  if (may_lead_year && near(now_, 183)) return near(now_, 183);
  return near(middle(), 183);
}

/// The days must ascend, or start again, since nothing else tells one month from the next.
std::optional<LocalTime> DaySequence::with_month(const WrittenDay& written) const {
  const auto range = stated_range();
  if (!range) return std::nullopt;
  const auto search = [&](LocalTime day, LocalTime last) -> std::optional<LocalTime> {
    for (; day <= last; day = day + 24_h) {
      if (written.fits(day)) return day;
    }
    return std::nullopt;
  };
  if (!written.day) {
    const bool is_one_week = day_ || range->last - range->first <= week_overhang;
    return is_one_week ? search(previous_.value_or(range->first), range->first + week_overhang)
                       : std::nullopt;
  }
  const LocalTime last = range->last + week_overhang;
  if (previous_) {
    const auto next = search(*previous_, *previous_ + (written.weekdays ? 24_h * 7 : 24_h));
    if (next) return *next <= last ? next : std::nullopt;
    if (const auto later = search(*previous_, range->last)) return later;
  }
  const auto within = search(range->first, range->last);
  return within || !written.weekdays ? within : search(range->first - week_overhang, last);
}

std::optional<LocalTime> DaySequence::complete(const WrittenDay& written) {
  const auto day = written.month ? with_year(written) : with_month(written);
  if (!day || !written.fits(*day)) return std::nullopt;
  return previous_ = day;
}

}  // namespace vigie::tables
