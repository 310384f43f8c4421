#include "nodes/office/tables/review/scope.hpp"

#include <algorithm>
#include <iterator>

namespace vigie::tables {
namespace {

/// With fewer rows at each centre, a table is a list of corrections and no centre's roster.
constexpr std::size_t roster_rows_min = 5;

using TableShifts = std::vector<ListedShift*>;
using ShiftsByCentre = std::map<SiteId, TableShifts>;

class CentreChoice {
 public:
  CentreChoice(const std::vector<ListedShift>& listed, const Directory& directory,
               const CentreClocks& clocks, const ImportOptions& options)
      : d_(directory),
        clocks_(clocks),
        options_(options),
        published_(d_.roster.begin(), d_.roster.end()) {
    for (const ListedShift& one : listed) listed_starts_[one.shift.site].insert(one.shift.from);
    for (const Shift& shift : d_.roster) published_starts_[shift.site].insert(shift.from);
  }

  /// A centre is left out if the table is another centre's roster, and has only a few of its
  /// shifts.
  std::set<SiteId> centres_of(const TableShifts& table) {
    const bool has_period = options_.period || table.front()->row->table().period;
    ShiftsByCentre centres;
    for (ListedShift* one : table) centres[one->shift.site].push_back(one);
    std::set<SiteId> all, main;
    if (const SiteId title = table.front()->title_centre) main.insert(title);
    bool is_roster = has_period || !main.empty();
    for (const auto& [centre, own] : centres) {
      all.insert(centre);
      const bool is_own_part =
          !has_period && own.size() >= 3 && !own.front()->is_at_home && lists_half(centre, own);
      if (!is_own_part && !lists_half(centre, table)) continue;
      main.insert(centre);
      is_roster = is_roster || own.size() >= roster_rows_min;
    }
    if (main.empty() || !is_roster || options_.replaces_all_centres) return all;
    place_visitors(centres, main);
    return main;
  }

 private:
  /// Whether the files have at least half as many shifts there as are published, on those days.
  bool lists_half(SiteId centre, const TableShifts& days) {
    const auto ends =
        std::ranges::minmax(days, {}, [](const auto* one) { return one->shift.from; });
    const auto count = [&](const std::multiset<UtcTime>& starts) {
      return std::distance(starts.lower_bound(ends.min->shift.from),
                           starts.upper_bound(ends.max->shift.from));
    };
    return 2 * count(listed_starts_[centre]) >= count(published_starts_[centre]);
  }

  void place_visitors(const ShiftsByCentre& centres, const std::set<SiteId>& main) const {
    const auto largest =
        std::ranges::max_element(centres, {}, [](const auto& one) { return one.second.size(); });
    const std::string& name = display_name_of(*d_.site(largest->first));
    for (const auto& [centre, own] : centres) {
      const bool moves = !main.contains(centre) && main == std::set{largest->first} &&
                         clocks_.zone(centre) == clocks_.zone(largest->first);
      if (!moves && own.size() * 4 > largest->second.size()) continue;
      std::set<PersonId> reported;
      for (ListedShift* one : own) {
        if (!one->is_at_home || published_.contains(one->shift)) continue;
        if (moves) one->shift.site = largest->first;
        if (!reported.insert(one->shift.person).second) continue;
        one->row->warn(
            Column::name,
            bilingual(
                "{0} belongs to {1}, but most rows are at {2}; this reader's shifts are put at "
                "{3}. If that is wrong, state the file's centres (--site)",
                "{0} dépend de {1}, mais la plupart des lignes sont à {2} ; ses gardes sont "
                "placées à {3}. Si c'est une erreur, indiquez les centres du fichier (--site)",
                d_.person(one->shift.person)->name, display_name_of(*d_.site(centre)), name,
                display_name_of(*d_.site(one->shift.site))));
      }
    }
  }

  const Directory& d_;
  const CentreClocks& clocks_;
  const ImportOptions& options_;
  std::set<Shift> published_;
  std::map<SiteId, std::multiset<UtcTime>> listed_starts_, published_starts_;
};

/// A few rows apart, such as reinforcements or a month's last days, join their file's largest
/// table.
std::map<const FoundTable*, TableShifts> shifts_by_table(std::vector<ListedShift>& listed) {
  std::map<const FoundTable*, TableShifts> tables;
  std::map<std::string, TableShifts*> largest;
  for (ListedShift& one : listed) {
    TableShifts& own = tables[&one.row->table()];
    own.push_back(&one);
    TableShifts*& best = largest[one.row->table().file];
    if (!best || best->size() < own.size()) best = &own;
  }
  for (auto& [table, own] : tables) {
    TableShifts& best = *largest.at(table->file);
    if (&best == &own || own.size() >= roster_rows_min || own.front()->title_centre) continue;
    best.insert(best.end(), own.begin(), own.end());
    own.clear();
  }
  std::erase_if(tables, [](const auto& one) { return one.second.empty(); });
  return tables;
}

}  // namespace

std::set<SiteId> settle_centres(std::vector<ListedShift>& listed, const std::set<SiteId>& named,
                                const Directory& directory, const CentreClocks& clocks,
                                const ImportOptions& options) {
  if (options.only_adds) return {};
  if (!named.empty()) return named;
  CentreChoice choice(listed, directory, clocks, options);
  std::set<SiteId> covered;
  for (const auto& [table, shifts] : shifts_by_table(listed))
    covered.merge(choice.centres_of(shifts));
  return covered;
}

void CentreLoss::ask_consent(const Site& centre, ImportPlan& plan) const {
  std::size_t lost = 0;
  for (const auto& [night, net] : net_by_night) lost += static_cast<std::size_t>(std::max(net, 0));
  const bool is_large =
      (lost >= 3 && lost * 5 > published) || (removed >= 8 && removed * 2 > published);
  if (!is_large && outside == 0) return;
  const Message what =
      is_large ? bilingual("{} of its {} shifts in the period", "{} de ses {} gardes de la période",
                           removed, published)
               : Message{counted(outside, "shift", "shifts") + " outside the file's days",
                         counted(outside, "garde", "gardes") + " hors des jours du fichier"};
  plan.removals_to_confirm += is_large ? removed : outside;
  plan.removal_warnings.push_back(
      {bilingual("{0} would lose {1}; check the file's centres and period, then confirm the "
                 "removals (--allow-removals) or only add (--add)",
                 "{0} perdrait {2} ; vérifiez les centres et la période du fichier, puis confirmez "
                 "les retraits (--allow-removals) ou ajoutez seulement (--add)",
                 display_name_of(centre), what.english, what.french)});
}

}  // namespace vigie::tables
