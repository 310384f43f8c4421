#include "nodes/office/tables/review/replaced_periods.hpp"

#include <algorithm>
#include <utility>

#include "nodes/office/tables/columns/shift_hours.hpp"

namespace vigie::tables {
namespace {

/// A longer gap ends a period, so that one mistyped year does not remove a year of shifts.
constexpr Millis period_gap_max = 24_h * 7;
/// A file that omits a centre's shifts on more days than these covers only a part of the month.
constexpr std::size_t omitted_days_max = 2;

LocalTime end_of_day(LocalTime time) { return midnight_of(time) + 24_h - 1_ms; }

}  // namespace

ReplacedPeriods::ReplacedPeriods(const ListedShifts& listed, const std::set<SiteId>& centres,
                                 const std::vector<Shift>& published, const ImportOptions& options,
                                 const CentreClocks& clocks)
    : clocks_(clocks) {
  if (options.only_adds) return;
  Starts unstated, before;
  std::map<SiteId, std::map<Span, std::set<LocalTime>>> stated;
  std::set<LocalTime> corrected;
  for (const auto& [shift, row] : listed) {
    const auto days = stated_days(*row, options);
    if (days) check_within(shift, *row, *days);
    if (!centres.contains(shift.site)) continue;
    (days ? stated[shift.site][{days->first, end_of_day(days->last)}] : unstated[shift.site])
        .insert(start_of(shift));
  }
  for (const auto& [centre, spans] : stated) {
    for (const auto& [span, starts] : spans) certain_[centre].push_back(by_nights(span, starts));
  }
  for (const Shift& shift : published) {
    before[shift.site].insert(start_of(shift));
    if (listed.contains(shift)) corrected.insert(month_around(start_of(shift)).first);
  }
  infer(unstated, before, corrected);
  for (const auto& [centre, spans] : replaced_)
    anywhere_.insert(anywhere_.end(), spans.begin(), spans.end());
  join(anywhere_);
  for (const auto& [centre, starts] : before) {
    if (!options.replaces_all_centres && !centres.contains(centre)) continue;
    if (!replaced_.contains(centre)) certain_[centre] = replaced_[centre] = anywhere_;
  }
}

/// Files that finish their last night after midnight leave the night before their first day alone.
ReplacedPeriods::Span ReplacedPeriods::by_nights(Span days, const std::set<LocalTime>& starts) {
  if (*starts.rbegin() <= days.last) return days;
  return {std::min(*starts.begin(), days.first + night_end), *starts.rbegin()};
}

void ReplacedPeriods::check_within(const Shift& shift, const TableRow& row, DayRange days) const {
  if (Span{days.first, end_of_day(days.last) + night_end}.contains(start_of(shift))) return;
  const auto in = [&](Language language) {
    return day_text(days.first, language) + " – " + day_text(days.last, language);
  };
  row.refuse(start_date_column(row),
             {"this shift is outside the stated period, " + in(Language::english),
              "cette garde est hors de la période indiquée, " + in(Language::french)});
}

/// @param corrected The first days of the months in which the files repeat a published shift.
void ReplacedPeriods::infer(const Starts& listed, const Starts& published,
                            const std::set<LocalTime>& corrected) {
  std::set<LocalTime> all;
  for (const auto& [centre, starts] : listed) {
    const Spans own = spans_of(starts);
    certain_[centre].insert(certain_[centre].end(), own.begin(), own.end());
    all.insert(starts.begin(), starts.end());
    for (const LocalTime start : starts) {
      const LocalTime first = month_around(start).first;
      if (start >= first + night_end) months_[centre].insert(first);
    }
  }
  replaced_ = certain_;
  const std::set<LocalTime> none;
  for (const auto& [centre, months] : months_) {
    const auto found = published.find(centre);
    for (const LocalTime first : months) {
      const Span month{first + night_end, end_of_day(month_around(first).last)};
      const Spans rows = spans_of({all.lower_bound(month.first), all.upper_bound(month.last)});
      const Span file{rows.front().first, rows.back().last};
      widen(centre, found == published.end() ? none : found->second, {month, file},
            corrected.contains(first) ? omitted_days_max : 0);
    }
  }
  for (auto& [centre, spans] : replaced_) join(spans);
}

/// Adds the first candidate that has published shifts on at most `days_max` further days.
void ReplacedPeriods::widen(SiteId centre, const std::set<LocalTime>& published,
                            const Spans& candidates, std::size_t days_max) {
  for (const Span& span : candidates) {
    std::set<LocalTime> days;
    for (auto at = published.lower_bound(span.first); at != published.end() && *at <= span.last;
         ++at) {
      if (!any_contains(certain_.at(centre), *at)) days.insert(night_of(*at));
    }
    if (days.size() <= days_max) return replaced_[centre].push_back(span);
  }
}

ReplacedPeriods::Coverage ReplacedPeriods::coverage_of(const Shift& shift) const {
  const LocalTime start = start_of(shift);
  const auto replaced = replaced_.find(shift.site);
  if (replaced == replaced_.end())
    return any_contains(anywhere_, start) ? Coverage::same_days : Coverage::none;
  if (any_contains(certain_.at(shift.site), start)) return Coverage::certain;
  if (any_contains(replaced->second, start)) return Coverage::inferred;
  const auto months = months_.find(shift.site);
  const bool is_near =
      months != months_.end() && months->second.contains(month_around(night_of(start)).first);
  return is_near ? Coverage::same_month : Coverage::none;
}

std::vector<Message> ReplacedPeriods::texts(const Directory& directory) const {
  std::vector<Message> all;
  for (const auto& [centre, spans] : replaced_) {
    const std::string name = display_name_of(*directory.site(centre)) + ", ";
    const std::string zone = " (" + clocks_.zone(centre) + ')';
    for (const Span& span : spans) {
      const auto in = [&](Language language) {
        return name + day_text(span.first, language) + " – " + day_text(span.last, language) + zone;
      };
      all.push_back({in(Language::english), in(Language::french)});
    }
  }
  return all;
}

bool ReplacedPeriods::any_contains(const Spans& spans, LocalTime time) {
  return std::ranges::any_of(spans, [&](const Span& span) { return span.contains(time); });
}

ReplacedPeriods::Spans ReplacedPeriods::spans_of(const std::set<LocalTime>& starts) {
  Spans spans;
  for (const LocalTime time : starts) {
    if (spans.empty() || time - spans.back().last > period_gap_max) {
      spans.push_back({std::min(time, midnight_of(time) + night_end), time});
    }
    spans.back().last = time < midnight_of(time) + night_end ? time : end_of_day(time);
  }
  return spans;
}

/// Also across the end of a night, between two months that are both replaced.
void ReplacedPeriods::join(Spans& spans) {
  std::ranges::sort(spans);
  Spans whole;
  for (const Span& span : spans) {
    if (whole.empty() || span.first - whole.back().last > night_end + 1_ms) whole.push_back(span);
    whole.back().last = std::max(whole.back().last, span.last);
  }
  spans = std::move(whole);
}

}  // namespace vigie::tables
