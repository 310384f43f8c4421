// The column "Left" of the people's table.
#include <algorithm>

#include "messages/types/node/identities.hpp"
#include "messages/types/person_label.hpp"
#include "nodes/office/tables/merging.hpp"

namespace vigie::tables {

bool has_left(const TableRow& row, const Directory& directory, const Person* known, UtcTime now) {
  const std::string word = support::lower_case(row.text(Column::left));
  if (word.empty() || is_listed(word, "non|no|n|faux|false|0|-|–")) return false;
  if (is_listed(word, "oui|yes|x|vrai|true|1|parti|partie|left")) return true;
  const DateTime last = date_time_in(row.cell(Column::left), row.table().serial_of_1970);
  if (!last.day || last.fault) {
    row.refuse(Column::left, "\"{}\" is not yes, no or a last day such as 04/01/2027",
               "« {} » n'est ni oui, ni non, ni un dernier jour comme 04/01/2027");
    return false;
  }
  const UtcTime end = UtcTime{last.day->value} + 24_h;
  const auto is_last_night = [&](const Shift& shift) {
    return known && shift.person == known->id && shift.from < end && shift.until > now;
  };
  if (end <= now && std::ranges::none_of(directory.roster, is_last_night)) return true;
  if (known && known->is_retired()) return true;
  row.warn(Column::left, {"this person has not left yet, and keeps their access and shifts; import "
                          "the file again after that day",
                          "cette personne n'est pas encore partie, et garde ses accès et ses "
                          "gardes ; réimportez le fichier après ce jour"});
  return false;
}

void merge_departure(const TableRow& row, const Person* known, const ImportOptions& options,
                     ImportPlan& plan) {
  Directory& directory = plan.directory;
  const std::string name = person_name_in(row);
  const auto left_earlier = [&](const Person& one) { return one.is_retired() && one.name == name; };
  if (!known && std::ranges::none_of(directory.people, left_earlier)) {
    row.warn(Column::left, {"this person is not in the directory, so nobody's access ends",
                            "cette personne n'est pas dans l'annuaire : aucun accès n'est retiré"});
  }
  if (!known || known->is_retired()) return void(++plan.unchanged);
  const auto vacant = std::ranges::count_if(directory.roster, [&](const Shift& shift) {
    return shift.person == known->id && shift.until > options.now;
  });
  plan.changes.push_back({Change::Action::removed,
                          TableKind::people,
                          person_label(directory, *known),
                          {"has left", "a quitté le service"}});
  row.warn(Column::left,
           bilingual("{} permanently loses all keys and logins; shifts that become vacant: {}",
                     "{} perd définitivement ses clés et ses comptes ; gardes à pourvoir : {}",
                     known->name, vacant));
  // plan_import() raises the version and looks for an administrator once, after all rows.
  const auto version = directory.version;
  static_cast<void>(retire_person(directory, known->id, options.now));
  directory.version = version;
}

}  // namespace vigie::tables
