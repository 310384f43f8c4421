// The rows replace the shifts of their periods (review/replaced_periods.hpp). What SetShift has
// changed (Directory::swaps) stays: a shift that it took out is not put back, and one that it made
// is not removed.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "messages/types/base/limits.hpp"
#include "nodes/office/tables/columns/centre_clocks.hpp"
#include "nodes/office/tables/columns/name_index.hpp"
#include "nodes/office/tables/columns/shift_hours.hpp"
#include "nodes/office/tables/merging.hpp"
#include "nodes/office/tables/review/roster_review.hpp"
#include "nodes/office/tables/review/scope.hpp"

namespace vigie::tables {
namespace {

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
        labels_(person_labels(d_)),
        roster_(d_.roster.begin(), d_.roster.end()) {}

  void merge(std::vector<ListedShift>& shifts, const std::set<SiteId>& named) {
    covered_ = settle_centres(shifts, named, d_, clocks_, options_);
    list_all(shifts);
    const ReplacedPeriods periods(rows_, covered_, d_.roster, options_, clocks_);
    plan_.periods = periods.texts(d_);
    if (!options_.discards_swaps) find_swaps();
    remove_unlisted(periods);
    add_listed();
    if (!findings_.problems.empty()) return;
    ask_consent(periods);
    if (plan_.removals_to_confirm == 0) warn_of_survivors(periods);  // it advises removing more
    warn_of_other_centres();
    warn_of_interruptions();
    if (options_.is_offline) make_room();
    list_changes();
    d_.roster.assign(roster_.begin(), roster_.end());
    std::ranges::stable_sort(d_.roster, {}, &Shift::from);
    review_roster({rows_, added_, removed_}, options_, clocks_, plan_);
  }

 private:
  using Coverage = ReplacedPeriods::Coverage;

  void list_all(const std::vector<ListedShift>& shifts) {
    std::map<Shift, Shift> published;
    for (const RosterSwap& swap : d_.swaps) published[to_the_minute(swap.before)] = swap.before;
    for (const Shift& shift : roster_) published[to_the_minute(shift)] = shift;
    for (const ListedShift& one : shifts) {
      const auto known = published.find(one.shift);
      list(*one.row, known == published.end() ? one.shift : known->second);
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
                      bilingual("the same shift as row {}: counted once",
                                "même garde qu'à la ligne {} : comptée une fois", number));
    }
    row.refuse(start_column(row), bilingual("{} is already on guard then, in row {}",
                                            "{} est déjà de garde à ce moment, à la ligne {}",
                                            name_of(shift), number));
  }

  void find_swaps() {
    for (const auto& [before, after] : d_.swaps) {
      if (before.person && !roster_.contains(before)) withdrawn_.insert(before);
      if (after.person && roster_.contains(after)) pinned_.insert(after);
    }
  }

  bool may_change(const Shift& shift) const {
    return options_.role != Role::site_lead || shift.site == options_.own_centre;
  }

  void remove_unlisted(const ReplacedPeriods& periods) {
    for (const Shift& shift : d_.roster) {
      const Coverage coverage = periods.coverage_of(shift);
      if (listed_.contains(shift) || coverage < Coverage::inferred) continue;
      if (pinned_.contains(shift)) {
        note(Change::Action::kept, shift,
             {"; stays on guard, as changed since publication",
              " ; reste de garde, suite à un changement depuis la publication"});
      } else if (may_change(shift)) {
        roster_.erase(shift);
        removed_.insert(shift);
        if (coverage == Coverage::certain) continue;
        findings_.warnings.push_back(
            {about(shift, {" is removed, because the file corrects its month and no longer has it; "
                           "to keep it, state a shorter period",
                           " est retirée, car le fichier corrige ce mois et ne la contient plus ; "
                           "pour la conserver, indiquez une période plus courte"})});
      } else if (coverage == Coverage::certain) {
        findings_.problems.push_back(
            {about(shift, {" would be removed, but a site lead changes only their own centre",
                           " serait retirée, mais un chef de site ne modifie que son centre"})});
      }
    }
  }

  /// The user may have meant to delete these by leaving them out.
  void warn_of_survivors(const ReplacedPeriods& periods) const {
    std::map<Coverage, std::vector<Shift>> staying;
    for (const Shift& shift : d_.roster) {
      const bool matters =
          shift.until > options_.now && may_change(shift) && !pinned_.contains(shift);
      if (matters && !listed_.contains(shift)) staying[periods.coverage_of(shift)].push_back(shift);
    }
    warn_of_staying(
        staying[Coverage::same_month],
        {" stays, because it is outside the period; to remove it, state the period (--from, --to)",
         " est conservée, car elle est hors de la période ; pour la retirer, indiquez la période "
         "(--from, --to)"});
    if (covered_.size() < 2 || !options_.centres.empty()) return;  // not meant for all centres
    warn_of_staying(staying[Coverage::same_days],
                    {" stays, because the file does not cover its centre; to remove it, replace "
                     "all centres (--all-centres)",
                     " est conservée, car le fichier ne couvre pas son centre ; pour la "
                     "retirer, remplacez tous les centres (--all-centres)"});
  }

  void warn_of_staying(const std::vector<Shift>& shifts, const Message& why) const {
    if (shifts.empty()) return;
    Message text = about(shifts.front(), why);
    if (const std::size_t others = shifts.size() - 1; others > 0) {
      text.english += ". The same holds for " + counted(others, "other shift", "other shifts");
      text.french += ". Il en va de même pour " + counted(others, "autre garde", "autres gardes");
    }
    findings_.warnings.push_back({std::move(text)});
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
        added_.insert(shift);
      }
    }
  }

  bool can_add(const TableRow& row, const Shift& shift) const {
    if (!may_change(shift)) {
      row.refuse(Column::centre, "a site lead changes only the shifts of their own centre",
                 "un chef de site ne modifie que les gardes de son centre");
    } else if (const Shift* other = overlapping(roster_, d_, shift)) {
      row.refuse(
          start_column(row),
          about(*other, pinned_.contains(*other)
                            ? Message{" was set since publication, and overlaps this row; correct "
                                      "the row, or undo the swaps (--discard-swaps)",
                                      " a été fixée depuis la publication, et chevauche "
                                      "cette ligne ; corrigez la ligne, ou annulez les échanges "
                                      "(--discard-swaps)"}
                            : Message{" is in the roster, and overlaps this row",
                                      " figure au tableau, et chevauche cette ligne"}));
    } else if (const Shift* taken = overlapping(withdrawn_, d_, shift)) {
      row.refuse(
          start_column(row),
          about(*taken,
                {" was withdrawn since publication, and this row would put the "
                 "reader back at other hours; correct the row, or undo the swaps (--discard-swaps)",
                 " a été retirée depuis la publication, et cette ligne remettrait "
                 "le lecteur à d'autres heures ; corrigez la ligne, ou annulez les échanges "
                 "(--discard-swaps)"}));
    } else {
      return true;
    }
    return false;
  }

  void ask_consent(const ReplacedPeriods& periods) {
    std::map<SiteId, CentreLoss> losses;
    const auto night = [&](const Shift& one) {
      return night_of(clocks_.local(one.site, one.from));
    };
    std::set<LocalTime> nights;
    for (const Shift& shift : listed_) nights.insert(night(shift));
    for (const Shift& shift : added_) --losses[shift.site].net_by_night[night(shift)];
    for (const Shift& shift : d_.roster) {
      const Coverage coverage = periods.coverage_of(shift);
      CentreLoss& loss = losses[shift.site];
      if (coverage >= Coverage::inferred) ++loss.published;
      if (!removed_.contains(shift)) continue;
      ++loss.removed;
      ++loss.net_by_night[night(shift)];
      if (coverage == Coverage::inferred &&
          (night(shift) < *nights.begin() || night(shift) > *nights.rbegin()))
        ++loss.outside;
    }
    // Only --all-centres removes at other centres, and it is consent.
    for (const SiteId centre : covered_) losses[centre].ask_consent(*d_.site(centre), plan_);
  }

  void warn_of_other_centres() const {
    std::set<SiteId> seen = covered_;
    for (const auto& [shift, row] : rows_) {
      if (options_.only_adds || !seen.insert(shift.site).second) continue;
      row->warn(
          Column::centre,
          bilingual(
              "the file is not the roster of {}, so its rows there only add shifts; to replace "
              "that centre's shifts, state all the file's centres (--site)",
              "le fichier n'est pas le tableau de {} : ses lignes ne font qu'y ajouter des gardes "
              "; pour remplacer celles de ce centre, indiquez tous les centres du fichier (--site)",
              display_name_of(*d_.site(shift.site))));
    }
  }

  void warn_of_interruptions() const {
    for (const Shift& shift : removed_) {
      if (shift.from > options_.now || shift.until <= options_.now) continue;
      if (overlapping(roster_, d_, {shift.person, {}, options_.now, options_.now + 1_ms})) continue;
      findings_.warnings.push_back({about(
          shift,
          {" is in progress, and is removed: the reader goes off guard at once",
           " est en cours, et elle est retirée : le lecteur cesse aussitôt d'être de garde"})});
    }
  }

  /// In a directory file, a full roster loses its oldest finished shifts.
  void make_room() {
    std::size_t dropped = 0;
    for (const Shift& shift : d_.roster) {
      if (roster_.size() <= limits::roster_count) break;
      if (shift.until > options_.now || listed_.contains(shift) || !may_change(shift)) continue;
      dropped += roster_.erase(shift);
    }
    if (dropped == 0) return;
    findings_.warnings.push_back(
        {bilingual("the roster holds {} shifts; the oldest finished ones are dropped: {}",
                   "le tableau contient au plus {} gardes ; gardes terminées effacées, les plus "
                   "anciennes : {}",
                   limits::roster_count, dropped)});
  }

  void list_changes() {
    for (const Shift& shift : removed_) note(Change::Action::removed, shift, {});
    for (const Shift& shift : added_) note(Change::Action::added, shift, {});
    for (auto& [order, change] : changes_) plan_.changes.push_back(std::move(change));
  }

  std::string name_of(const Shift& shift) const { return labels_.at(shift.person); }

  std::string shift_text(const Shift& shift, Language language) const {
    return clocks_.hours_text(shift, language) + ", " + display_name_of(*d_.site(shift.site));
  }

  Message about(const Shift& shift, const Message& rest) const {
    return {"the shift of " + name_of(shift) + " (" + shift_text(shift, Language::english) + ')' +
                rest.english,
            "la garde de " + name_of(shift) + " (" + shift_text(shift, Language::french) + ')' +
                rest.french};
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
  std::map<PersonId, std::string> labels_;
  std::set<Shift> roster_;  ///< becomes the new one
  std::set<Shift> listed_;  ///< in the files
  ListedShifts rows_;
  std::set<Shift> withdrawn_, pinned_;  ///< taken out, and made, by SetShift
  std::set<Shift> removed_, added_;
  std::set<SiteId> covered_;
  std::multimap<std::pair<UtcTime, SiteId>, Change> changes_;
};

}  // namespace

void merge_shifts(std::vector<ListedShift>& shifts, const std::set<SiteId>& named,
                  const CentreClocks& clocks, const ImportOptions& options, ImportPlan& plan,
                  Findings& findings) {
  ShiftMerger(options, clocks, plan, findings).merge(shifts, named);
}

}  // namespace vigie::tables
