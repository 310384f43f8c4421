// The rows replace the shifts of the centres and days that they cover. What SetShift has changed
// (Directory::swaps) stays: a shift that it took out is not put back, and one that it made is not
// removed.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "config/settings/roster_check.hpp"
#include "messages/types/limits.hpp"
#include "nodes/tables/columns/centre_clocks.hpp"
#include "nodes/tables/columns/name_index.hpp"
#include "nodes/tables/columns/reader_index.hpp"
#include "nodes/tables/columns/shift_hours.hpp"
#include "nodes/tables/merging.hpp"

namespace vigie::tables {
namespace {

/// A longer gap ends a period, so that one mistyped year does not remove a year of shifts.
constexpr Millis period_gap_max = 24_h * 7;
/// A shift that begins earlier in the day may be the end of the previous month's last night.
constexpr Millis night_end = 6_h;

/// Cells have no seconds, but SetShift may.
Shift to_the_minute(Shift shift) {
  shift.from.value -= shift.from.value % (1_min).value;
  shift.until.value -= shift.until.value % (1_min).value;
  return shift;
}

/// A shift of the same person at the same time; null: there is none. Sets order by person and
/// start.
const Shift* overlapping(const std::set<Shift>& shifts, const Directory& d, const Shift& shift) {
  for (const Site& site : d.sites) {
    for (auto at = shifts.lower_bound({shift.person, site.id, shift.from - shift_max, {}});
         at != shifts.end() && at->person == shift.person && at->site == site.id &&
         at->from < shift.until;
         ++at) {
      if (shift.from < at->until) return &*at;
    }
  }
  return nullptr;
}

class ShiftMerger {
 public:
  ShiftMerger(const ImportOptions& options, const CentreClocks& clocks, ImportPlan& plan,
              Findings& findings)
      : options_(options),
        clocks_(clocks),
        plan_(plan),
        d_(plan.directory),
        findings_(findings),
        roster_(d_.roster.begin(), d_.roster.end()) {}

  void merge(const std::vector<TableRow>& rows) {
    read(rows);
    if (!options_.only_adds) find_periods();
    if (!options_.discards_swaps) find_swaps();
    remove_unlisted();
    add_listed();
    if (!findings_.problems.empty()) return;
    make_room();
    list_changes();
    d_.roster.assign(roster_.begin(), roster_.end());
    std::ranges::stable_sort(d_.roster, {}, &Shift::from);
    warn_of_load();
  }

 private:
  struct Period {
    LocalTime first, last;  ///< of its shifts' starts, inclusive
  };

  void read(const std::vector<TableRow>& rows) {
    const ReaderIndex readers(d_);
    const NameIndex centres = centre_index(d_);
    std::map<Shift, Shift> published;
    for (const RosterSwap& swap : d_.swaps) published[to_the_minute(swap.before)] = swap.before;
    for (const Shift& shift : roster_) published[to_the_minute(shift)] = shift;
    for (const TableRow& row : rows) {
      const Person* reader = readers.find(row);
      const bool is_at_home = reader && row.text(Column::centre).empty();
      const SiteId centre = is_at_home ? reader->site : centres.find<SiteId>(row, Column::centre);
      if (is_at_home && !centre) row.refuse(Column::centre, "no centre", "le centre manque");
      const Shift who_and_where{reader ? reader->id : PersonId{}, centre, {}, {}};
      for (const Shift& shift : shifts_in(row, who_and_where, clocks_)) {
        const auto known = published.find(shift);
        if (reader) list(row, known == published.end() ? shift : known->second);
      }
    }
  }

  void list(const TableRow& row, const Shift& shift) {
    const Shift* other = overlapping(listed_, d_, shift);
    if (!other) {
      listed_.insert(shift);
      rows_.emplace(shift, &row);
      return;
    }
    const std::string number = rows_.at(*other)->number_for(row);
    if (*other == shift) {
      return row.warn(start_column(row),
                      message("the same shift as row {}: counted once",
                              "même garde qu'à la ligne {} : comptée une fois", {number}));
    }
    row.refuse(start_column(row), message("{} is already on guard then, in row {}",
                                          "{} est déjà de garde à ce moment, à la ligne {}",
                                          {name_of(shift), number}));
  }

  void find_periods() {
    std::map<SiteId, std::set<LocalTime>> starts;
    for (const Shift& shift : listed_) starts[shift.site].insert(start_of(shift));
    for (const auto& [centre, times] : starts) {
      std::vector<Period>& periods = periods_[centre];
      for (const LocalTime time : times) {
        if (periods.empty() || time - periods.back().last > period_gap_max) {
          periods.push_back({std::min(time, midnight_of(time) + night_end), time});
        }
        const bool ends_a_night = time < midnight_of(time) + night_end;
        periods.back().last = ends_a_night ? time : midnight_of(time) + 24_h - 1_ms;
      }
      for (const Period& period : periods) plan_.periods.push_back(period_text(centre, period));
    }
  }

  void find_swaps() {
    for (const auto& [before, after] : d_.swaps) {
      if (before.person && !roster_.contains(before)) withdrawn_.insert(before);
      if (after.person && roster_.contains(after)) pinned_.insert(after);
    }
  }

  bool is_replaced(const Shift& shift) const {
    const auto periods = periods_.find(shift.site);
    const LocalTime start = start_of(shift);
    return periods != periods_.end() &&
           std::ranges::any_of(periods->second, [&](const Period& period) {
             return period.first <= start && start <= period.last;
           });
  }

  bool may_change(const Shift& shift) const {
    return options_.role != Role::site_lead || shift.site == options_.own_centre;
  }

  void remove_unlisted() {
    for (const Shift& shift : d_.roster) {
      if (listed_.contains(shift) || !is_replaced(shift)) continue;
      if (pinned_.contains(shift)) {
        note(Change::Action::kept, shift,
             {"; stays on guard, as changed since publication",
              " ; reste de garde, suite à un changement depuis la publication"});
      } else if (may_change(shift)) {
        roster_.erase(shift);
        removed_.push_back(shift);
      } else {
        findings_.problems.push_back(
            {about(shift, {" would be removed, but a site lead changes only their own centre",
                           " serait retirée, mais un chef de site ne modifie que son centre"})});
      }
    }
  }

  void add_listed() {
    for (const auto& [shift, row] : rows_) {
      if (roster_.contains(shift)) {
        ++plan_.unchanged;
      } else if (withdrawn_.contains(shift)) {
        note(Change::Action::kept, shift,
             {"; stays off guard, as changed since publication",
              " ; n'est pas remis de garde, suite à un changement depuis la publication"});
      } else if (can_add(*row, shift)) {
        roster_.insert(shift);
        added_.push_back(shift);
      }
    }
  }

  bool can_add(const TableRow& row, const Shift& shift) const {
    if (!may_change(shift)) {
      row.refuse(Column::centre, "a site lead changes only the shifts of their own centre",
                 "un chef de site ne modifie que les gardes de son centre");
    } else if (const Shift* other = overlapping(roster_, d_, shift)) {
      row.refuse(start_column(row),
                 about(*other, pinned_.contains(*other)
                                   ? Message{" was set since publication, and overlaps this row",
                                             " a été fixée depuis la publication, et chevauche "
                                             "cette ligne"}
                                   : Message{" is in the roster, and overlaps this row",
                                             " figure au tableau, et chevauche cette ligne"}));
    } else if (const Shift* taken = overlapping(withdrawn_, d_, shift)) {
      row.refuse(start_column(row),
                 about(*taken, {" was withdrawn since publication, and this row would put the "
                                "reader back at other hours",
                                " a été retirée depuis la publication, et cette ligne remettrait "
                                "le lecteur à d'autres heures"}));
    } else {
      return true;
    }
    return false;
  }

  /// A full roster loses its oldest shifts, if they are over.
  void make_room() {
    std::size_t dropped = 0;
    for (const Shift& shift : d_.roster) {
      if (roster_.size() <= limits::roster_count) break;
      if (shift.until > options_.now || listed_.contains(shift) || !may_change(shift)) continue;
      dropped += roster_.erase(shift);
    }
    if (dropped == 0) return;
    findings_.warnings.push_back(
        {message("the roster holds {} shifts, so the {} oldest finished ones are dropped",
                 "le tableau contient au plus {} gardes : les {} plus anciennes, terminées, sont "
                 "effacées",
                 {std::to_string(limits::roster_count), std::to_string(dropped)})});
  }

  void list_changes() {
    for (const Shift& shift : removed_) note(Change::Action::removed, shift, {});
    for (const Shift& shift : added_) note(Change::Action::added, shift, {});
    for (auto& [order, change] : changes_) plan_.changes.push_back(std::move(change));
  }

  /// Only about the rows that the import adds.
  void warn_of_load() const {
    const std::set<Shift> added(added_.begin(), added_.end());
    for (const auto& [position, on_guard] : settings::crowded_shifts(d_)) {
      const Shift& shift = d_.roster[position];
      if (!added.contains(shift)) continue;
      rows_.at(shift)->warn(
          Column::centre,
          message("{} readers are on guard then, for {} posts",
                  "{} lecteurs sont alors de garde, pour {} postes",
                  {std::to_string(on_guard + 1), std::to_string(d_.site(shift.site)->posts)}));
    }
    for (const settings::HeavyMonth& month : settings::heavy_months(d_)) {
      const Shift& first = d_.roster[month.first];
      if (!added.contains(first)) continue;
      rows_.at(first)->warn(
          Column::name,
          message("{} has {} shifts that month, {} % of their working hours; the limit is {} %",
                  "{} a {} gardes ce mois-là, soit {} % de son temps de travail ; le plafond est "
                  "de {} %",
                  {month.reader->name, std::to_string(month.shifts), std::to_string(month.percent),
                   std::to_string(settings::guard_share_max_percent)}));
    }
  }

  LocalTime start_of(const Shift& shift) const { return clocks_.local(shift.site, shift.from); }
  std::string name_of(const Shift& shift) const { return name_or_nothing(d_.person(shift.person)); }

  std::string shift_text(const Shift& shift, Language language) const {
    return clocks_.hours_text(shift, language) + ", " + display_name_of(*d_.site(shift.site));
  }

  Message about(const Shift& shift, const Message& rest) const {
    return {"the shift of " + name_of(shift) + " (" + shift_text(shift, Language::english) + ')' +
                rest.english,
            "la garde de " + name_of(shift) + " (" + shift_text(shift, Language::french) + ')' +
                rest.french};
  }

  Message period_text(SiteId centre, const Period& period) const {
    const auto in = [&](Language language) {
      return display_name_of(*d_.site(centre)) + ", " + day_text(period.first, language) + " – " +
             day_text(period.last, language) + " (" + clocks_.zone(centre) + ')';
    };
    return {in(Language::english), in(Language::french)};
  }

  void note(Change::Action action, const Shift& shift, const Message& remark) {
    changes_.emplace(std::pair(shift.from, shift.site),
                     Change{action,
                            TableKind::shifts,
                            name_of(shift),
                            {shift_text(shift, Language::english) + remark.english,
                             shift_text(shift, Language::french) + remark.french}});
  }

  const ImportOptions& options_;
  const CentreClocks& clocks_;
  ImportPlan& plan_;
  Directory& d_;
  Findings& findings_;
  std::set<Shift> roster_;  ///< becomes the new one
  std::set<Shift> listed_;  ///< in the files
  std::map<Shift, const TableRow*> rows_;
  std::map<SiteId, std::vector<Period>> periods_;
  std::set<Shift> withdrawn_, pinned_;  ///< taken out, and made, by SetShift
  std::vector<Shift> removed_, added_;
  std::multimap<std::pair<UtcTime, SiteId>, Change> changes_;
};

}  // namespace

void merge_shifts(const std::vector<TableRow>& rows, const ImportOptions& options, ImportPlan& plan,
                  Findings& findings) {
  const auto clocks = CentreClocks::of(plan.directory);
  if (!clocks) return findings.problems.push_back({{clocks.error().what, clocks.error().what}});
  ShiftMerger(options, *clocks, plan, findings).merge(rows);
}

}  // namespace vigie::tables
