// Whose shifts a roster import replaces, and on which days (ops/docs/roster-import.md).
//
// A file cannot show that its first or last shift was deleted. Unless the user or the file states
// the period, it is therefore inferred: a file that repeats a month's published shifts, and omits
// those of very few days, is a corrected version of that month. Any other file covers only the
// days of its rows.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "nodes/office/tables/cells/table_row.hpp"
#include "nodes/office/tables/columns/centre_clocks.hpp"
#include "nodes/office/tables/review/import_plan.hpp"

namespace vigie::tables {

using ListedShifts = std::map<Shift, const TableRow*>;

/// A shift that begins earlier in the day may be the end of the previous day's night.
inline constexpr Millis night_end = 6_h;
inline LocalTime night_of(LocalTime start) { return midnight_of(start - night_end); }

inline std::optional<DayRange> stated_days(const TableRow& row, const ImportOptions& options) {
  return options.period ? options.period : row.table().period;
}

class ReplacedPeriods {
 public:
  enum class Coverage : std::uint8_t {
    none,
    same_month,  ///< outside the periods, in a month for which the files have rows of its centre
    same_days,   ///< at a centre that is not covered, on days that are replaced at another
    inferred,    ///< replaced, although the rows of its centre do not reach its day
    certain      ///< replaced
  };

  /// Refuses the rows that are outside a stated period.
  /// @param published The roster before the import.
  ReplacedPeriods(const ListedShifts& listed, const std::set<SiteId>& centres,
                  const std::vector<Shift>& published, const ImportOptions& options,
                  const CentreClocks& clocks);

  Coverage coverage_of(const Shift& shift) const;
  /// "Lyon, Mon 2027-03-01 – Wed 2027-03-31 (Europe/Paris)" for each.
  std::vector<Message> texts(const Directory& directory) const;

 private:
  /// Of the starts of shifts; inclusive.
  struct Span {
    LocalTime first, last;
    auto operator<=>(const Span&) const = default;
    bool contains(LocalTime time) const { return first <= time && time <= last; }
  };
  using Spans = std::vector<Span>;
  using Starts = std::map<SiteId, std::set<LocalTime>>;

  static bool any_contains(const Spans& spans, LocalTime time);
  static Spans spans_of(const std::set<LocalTime>& starts);
  static void join(Spans& spans);
  static Span by_nights(Span days, const std::set<LocalTime>& starts);

  void check_within(const Shift& shift, const TableRow& row, DayRange days) const;
  void widen(SiteId centre, const std::set<LocalTime>& published, const Spans& candidates,
             std::size_t days_max);
  void infer(const Starts& listed, const Starts& published, const std::set<LocalTime>& corrected);
  LocalTime start_of(const Shift& shift) const { return clocks_.local(shift.site, shift.from); }

  const CentreClocks& clocks_;
  std::map<SiteId, Spans> certain_, replaced_;  ///< the second includes the first
  Spans anywhere_;                              ///< all of replaced_
  Starts months_;                               ///< the first days of months that are inferred
};

}  // namespace vigie::tables
