// Dates and times in cells. A date in digits is day/month/year, unless it begins with the year.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/calendar/local_time.hpp"
#include "nodes/office/sheets/reader.hpp"

namespace vigie::tables {

using calendar::LocalTime;

/// What a cell says of a moment: a date, a time of day, or both.
struct DateTime {
  std::optional<LocalTime> day;          ///< its midnight
  std::optional<Millis> time;            ///< whole minutes, up to 48 h
  std::optional<Millis> ahead;           ///< of UTC, if the cell says so
  std::optional<sheets::Message> fault;  ///< it cannot be read, or is ambiguous
};

/// Reads "04/01/2027 18:00", "lundi 4 janvier 2027", "2027-01-04T18:00+01:00", "18h", "6:30 PM",
/// and a workbook's number of days. A weekday must be the date's.
DateTime date_time_in(const sheets::Cell& cell, std::int64_t serial_of_1970);
/// The two times of "18h-8h", "18:00 – 08:00" or "de 18h à 8h". Nothing: there are not two.
std::optional<std::pair<std::string, std::string>> two_times_in(std::string_view text);

/// Times of day. An end that is not later than the start is on the next day.
struct ClockHours {
  Millis from, until;
  bool operator==(const ClockHours&) const = default;
};

/// Removes the hours from a text such as "Nuit (18h-8h)".
std::vector<ClockHours> take_hours(std::string& text);

/// A day as far as a cell states it: "04/01/2027", "4 janv.", "lun. 4", "4" or "L". It may not
/// exist.
struct WrittenDay {
  int month = 0, day = 0;  ///< 0: not written
  unsigned weekdays = 0;   ///< bit 0 is Monday; "M" stands for two
  bool has_year = false;
  std::optional<Millis> time = {};

  explicit operator bool() const { return day > 0 || weekdays > 0; }
  /// By its number and its weekday.
  bool fits(LocalTime date) const;
};

WrittenDay written_day_in(const sheets::Cell& cell);

/// 1 for "janvier" or "jan"; 0: no month. @param word Folded.
int month_named(std::string_view word);
/// 0 for "lundi" or "Mon.". Nothing: the text is not a weekday alone.
std::optional<std::size_t> weekday_named(std::string_view text);
/// 0 for a Monday.
std::size_t weekday_of(LocalTime time);

/// Local days, by their midnights. Both are included.
struct DayRange {
  LocalTime first, last;
};

LocalTime midnight_of(LocalTime time);
DayRange month_around(LocalTime time);
/// "lun. 04/01/2027" or "Mon 2027-01-04".
std::string day_text(LocalTime time, Language language);
/// "18h00"
std::string time_text(LocalTime time);

}  // namespace vigie::tables
