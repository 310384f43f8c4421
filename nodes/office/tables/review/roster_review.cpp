#include "nodes/office/tables/review/roster_review.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <vector>

#include "config/settings/roster_check.hpp"
#include "nodes/office/tables/columns/name_index.hpp"
#include "nodes/office/tables/columns/shift_hours.hpp"
#include "nodes/office/tables/review/gaps.hpp"

namespace vigie::tables {
namespace {

constexpr std::size_t calendar_days_max = 60 * 7;
/// A file with shifts on so many days of a month is checked as that whole month.
constexpr std::size_t whole_month_days_min = 24;

Message without_privilege(const Person& reader, std::size_t shifts) {
  return bilingual("{0} has no valid privilege for {1}, and will be offered no exams then",
                   "{0} n'a pas d'habilitation valide pour {2}, et ne recevra alors aucun examen",
                   reader.name, counted(shifts, "shift", "shifts"),
                   counted(shifts, "garde", "gardes"));
}

class RosterReview {
 public:
  RosterReview(const RosterChange& change, const ImportOptions& options, const CentreClocks& clocks,
               ImportPlan& plan)
      : change_(change),
        options_(options),
        clocks_(clocks),
        plan_(plan),
        d_(plan.directory),
        labels_(person_labels(d_)) {
    std::set<Shift> touched = change.removed;
    for (const auto& [shift, row] : change.listed) touched.insert(shift);
    for (const Shift& shift : touched) {
      centres_.insert(shift.site);
      nights_[month_around(night_of(start_of(shift))).first].insert(night_of(start_of(shift)));
      show_week(start_of(shift));
    }
  }

  void review() {
    for (const Shift& shift : change_.added) warn_of_hours(row_of(shift), shift);
    warn_of_split_nights();
    warn_of_long_guards();
    warn_of_privileges();
    warn_of_load();
    show_shifts();
    for (const Gaps& gaps : find_gaps(d_, clocks_, centres_, checked_hours(), options_.now))
      show_gaps(gaps);
    for (auto& [day, entries] : plan_.calendar) {
      std::ranges::stable_sort(entries, {},
                               [](const auto& one) { return std::tie(one.centre, one.hours); });
    }
  }

 private:
  LocalTime start_of(const Shift& shift) const { return clocks_.local(shift.site, shift.from); }
  LocalTime end_of(const Shift& shift) const { return clocks_.local(shift.site, shift.until); }
  const TableRow& row_of(const Shift& shift) const { return *change_.listed.at(shift); }

  /// A shift that is over or more than a year ahead, or whose length suggests swapped times.
  void warn_of_hours(const TableRow& row, const Shift& shift) const {
    const Column date = start_date_column(row);
    if (shift.until <= options_.now) {
      row.warn(date, {"this shift is in the past; check its date",
                      "cette garde est dans le passé ; vérifiez sa date"});
    } else if (shift.from > options_.now + 24_h * 366) {
      row.warn(date, {"this shift is more than a year ahead; check its date",
                      "cette garde est dans plus d'un an ; vérifiez sa date"});
    }
    const LocalTime start = start_of(shift);
    const Millis length = end_of(shift) - start;
    const bool is_day_and_night = length == 24_h && start - midnight_of(start) <= 14_h;
    const bool is_usual = shift.until - shift.from >= 1_h && (length <= 20_h || is_day_and_night);
    if (is_usual) return;
    const std::int64_t minutes = (shift.until - shift.from).value / (1_min).value;
    row.warn(start_column(row),
             bilingual("this shift lasts {} h {} min; check its start and end",
                       "cette garde dure {} h {} min ; vérifiez son début et sa fin", minutes / 60,
                       minutes % 60));
  }

  /// A date with both halves of a night is right in a list by calendar days. It is suspect on two
  /// of three signs: no evening precedes the morning, no morning follows the evening, and the file
  /// has the evening first.
  void warn_of_split_nights() const {
    std::map<LocalTime, std::vector<Shift>> evenings, mornings;
    for (const Shift& shift : d_.roster) {
      if (!centres_.contains(shift.site)) continue;
      const LocalTime day = midnight_of(start_of(shift));
      if (start_of(shift) < day + night_end) {
        mornings[day].push_back(shift);
      } else if (end_of(shift) >= day + 23_h && end_of(shift) < day + 24_h + night_end) {
        evenings[day].push_back(shift);
      }
    }
    for (const Shift& shift : change_.added) {
      const LocalTime day = midnight_of(start_of(shift));
      if (start_of(shift) >= day + night_end) continue;
      const TableRow& row = row_of(shift);
      const std::size_t pairs = std::min(evenings[day].size(), mornings[day].size());
      const bool has_own_evening = std::ranges::contains(evenings[day], shift.site, &Shift::site);
      const bool is_written_later = std::ranges::any_of(evenings[day], [&](const Shift& evening) {
        return change_.listed.contains(evening) &&
               (evening.site == shift.site || !has_own_evening) &&
               row_of(evening).order < row.order;
      });
      const int indications = int{evenings[day - 24_h].size() < pairs} +
                              int{mornings[day + 24_h].size() < pairs} + int{is_written_later};
      if (indications < 2) continue;
      row.warn(start_date_column(row),
               {"this shift is in the night before the evening of the same date; after midnight, "
                "write the next day's date, in all such rows",
                "cette garde a lieu la nuit qui précède la soirée de la même date ; après minuit, "
                "écrivez la date du lendemain, dans toutes les lignes de ce genre"});
    }
  }

  /// By the clock, so that 8h to 8h is one day also when the clocks go back.
  void warn_of_long_guards() const {
    constexpr Millis break_max = 1_h;
    std::vector<Shift> shifts = d_.roster;
    std::ranges::stable_sort(shifts, {}, &Shift::person);
    for (auto first = shifts.begin(), end = first; first != shifts.end(); first = end) {
      Shift whole = *first;
      for (; end != shifts.end() && end->person == whole.person &&
             end->from <= whole.until + break_max;
           ++end)
        whole.until = end->until;
      const auto added =
          std::find_if(first, end, [&](const Shift& one) { return change_.added.contains(one); });
      if (added == end || end_of(whole) - start_of(whole) <= 24_h) continue;
      row_of(*added).warn(
          Column::name,
          bilingual("{0} is on guard for more than 24 hours: {1}",
                    "{0} est de garde plus de 24 heures d'affilée : {2}", labels_.at(whole.person),
                    clocks_.hours_text(whole, Language::english),
                    clocks_.hours_text(whole, Language::french)));
    }
  }

  void warn_of_privileges() const {
    for (const auto& [reader, positions] : settings::unprivileged_shifts(d_, options_.now)) {
      const auto first = std::ranges::find_if(
          positions, [&](std::size_t at) { return change_.listed.contains(d_.roster[at]); });
      if (first == positions.end()) continue;
      row_of(d_.roster[*first]).warn(Column::name, without_privilege(*reader, positions.size()));
    }
  }

  /// Only about the rows that the import adds.
  void warn_of_load() const {
    for (const auto& [position, on_guard] : settings::crowded_shifts(d_)) {
      const Shift& shift = d_.roster[position];
      if (!change_.added.contains(shift)) continue;
      row_of(shift).warn(
          Column::centre,
          bilingual("more readers are on guard then ({}) than the centre has posts ({})",
                    "il y a alors plus de lecteurs de garde ({}) que de postes au centre ({})",
                    on_guard + 1, d_.site(shift.site)->posts));
    }
    for (const settings::HeavyMonth& month : settings::heavy_months(d_)) {
      const Shift& first = d_.roster[month.first];
      if (!change_.added.contains(first)) continue;
      row_of(first).warn(
          Column::name,
          bilingual("{} has {} shifts that month, {} % of their working hours; the limit is {} %",
                    "{} a {} gardes ce mois-là, soit {} % de son temps de travail ; le plafond est "
                    "de {} %",
                    labels_.at(first.person), month.shifts, month.percent,
                    settings::guard_share_max_percent));
    }
  }

  /// The stated days, and the nights of the files. The daytime before the first of those is left
  /// out, because a file of nights says nothing about it.
  std::vector<Interval> checked_hours() const {
    const SiteId centre = *centres_.begin();
    const auto found = std::ranges::find(d_.calendars, clocks_.zone(centre), &Calendar::zone);
    const Calendar rule = found == d_.calendars.end() ? Calendar{} : *found;
    std::vector<Interval> hours;
    const auto add = [&](LocalTime from, LocalTime last_night) {
      const auto utc = [&](LocalTime at) {
        return UtcTime{at.value} - clocks_.ahead(centre, {at.value});
      };
      hours.push_back({utc(from), utc(last_night + 24_h + rule.guard_end)});
    };
    for (const auto& [shift, row] : change_.listed) {
      if (const auto days = stated_days(*row, options_))
        add(days->first + rule.guard_end, days->last);
    }
    const bool is_stated = !hours.empty();
    for (const Shift& shift : change_.removed) hours.push_back({shift.from, shift.until});
    if (is_stated) return merged_intervals(hours);
    LocalTime previous{};
    for (const auto& [month, nights] : nights_) {
      if (nights.size() >= whole_month_days_min)
        add(month + rule.guard_begin, month_around(month).last);
      for (const LocalTime night : nights) {
        add((previous >= month || night - previous <= 24_h * 7 ? previous : night) +
                rule.guard_begin,
            night);
        previous = night;
      }
    }
    return merged_intervals(hours);
  }

  void show_week(LocalTime time) {
    if (plan_.calendar.size() >= calendar_days_max || plan_.calendar.contains(midnight_of(time)))
      return;
    const LocalTime monday = midnight_of(time) - 24_h * static_cast<std::int64_t>(weekday_of(time));
    for (int day = 0; day < 7; ++day) plan_.calendar.try_emplace(monday + 24_h * day);
  }

  void show(const char* kind, const Shift& shift, const Message& text, bool has_centre = true) {
    const auto day = plan_.calendar.find(midnight_of(start_of(shift)));
    if (day == plan_.calendar.end()) return;
    day->second.push_back({kind, has_centre ? display_name_of(*d_.site(shift.site)) : "",
                           time_text(start_of(shift)) + "–" + time_text(end_of(shift)), text});
  }

  void show_shifts() {
    for (const auto& [month, nights] : nights_) {
      const LocalTime last = month_around(month).last;
      if (*nights.begin() == last) continue;  // only the night that begins the next month
      for (LocalTime day = month; day <= last; day = day + 24_h) show_week(day);
    }
    const auto name = [&](const Shift& shift) {
      return Message{labels_.at(shift.person), labels_.at(shift.person)};
    };
    for (const Shift& shift : change_.removed) show("removed", shift, name(shift));
    for (const Shift& shift : d_.roster) {
      if (centres_.contains(shift.site))
        show(change_.added.contains(shift) ? "added" : "unchanged", shift, name(shift));
    }
  }

  void show_gaps(const Gaps& gaps) {
    for (const Message& warning : gap_warnings(gaps, d_, clocks_)) plan_.gaps.push_back({warning});
    const Message text = gaps.group.empty()
                             ? Message{"no reader", "aucun lecteur"}
                             : bilingual("no reader for {}", "aucun lecteur pour {}", gaps.group);
    for (const auto& [from, until] : gaps.hours) {
      for (UtcTime at = from; at < until; at = at + 24_h) {
        show("gap", {{}, gaps.centre, at, std::min(until, at + 24_h)}, text, gaps.is_of_centre);
      }
    }
  }

  const RosterChange& change_;
  const ImportOptions& options_;
  const CentreClocks& clocks_;
  ImportPlan& plan_;
  const Directory& d_;
  std::map<PersonId, std::string> labels_;
  std::set<SiteId> centres_;                         ///< with a listed or removed shift
  std::map<LocalTime, std::set<LocalTime>> nights_;  ///< likewise, by month
};

}  // namespace

void review_roster(const RosterChange& change, const ImportOptions& options,
                   const CentreClocks& clocks, ImportPlan& plan) {
  if (!change.listed.empty()) RosterReview(change, options, clocks, plan).review();
}

void review_privileges(const Directory& before, const Directory& after, UtcTime now,
                       Findings& findings) {
  for (const auto& [reader, positions] : settings::unprivileged_shifts(after, now)) {
    if (before.person(reader->id)->privileges == reader->privileges) continue;
    findings.warnings.push_back({without_privilege(*reader, positions.size())});
  }
}

}  // namespace vigie::tables
