#include "nodes/office/tables/columns/reader_index.hpp"

#include "messages/support/text.hpp"
#include "nodes/office/tables/cells/values.hpp"
#include "nodes/office/tables/columns/names.hpp"

namespace vigie::tables {

ReaderIndex::ReaderIndex(const Directory& directory) {
  for (const Person& person : directory.people) {
    if (!person.roles.contains(Role::reader)) continue;
    exact_.emplace(person.rpps, &person);
    exact_.emplace(tidied(person.name), &person);
    by_words_.emplace(support::join_filled(name_words(person.name), " "), &person);
  }
}

std::vector<const Person*> ReaderIndex::matches(const std::string& name_or_rpps) const {
  auto range = exact_.equal_range(name_or_rpps);
  if (range.first == range.second) {
    range = by_words_.equal_range(support::join_filled(name_words(name_or_rpps), " "));
  }
  std::vector<const Person*> found;
  for (auto at = range.first; at != range.second; ++at) found.push_back(at->second);
  return found;
}

const Person* ReaderIndex::find_by_rpps(const TableRow& row, const std::string& rpps) const {
  const auto at = exact_.find(rpps);
  if (at == exact_.end()) {
    row.refuse(Column::rpps, bilingual("no reader in the directory has the RPPS number {}",
                                       "aucun lecteur de l'annuaire n'a le numéro RPPS {}", rpps));
    return nullptr;
  }
  const auto written = name_words(person_name_in(row)), known = name_words(at->second->name);
  if (is_part_of_name(written, known) || is_part_of_name(known, written)) return at->second;
  row.refuse(Column::name, bilingual("the RPPS number {} is that of {}, not of \"{}\"",
                                     "le numéro RPPS {} est celui de {}, pas de « {} »", rpps,
                                     at->second->name, excerpt(person_name_in(row))));
  return nullptr;
}

const Person* ReaderIndex::find(const TableRow& row) const {
  const auto rpps = register_number_in(row, Column::rpps);
  if (!rpps) return nullptr;
  if (!rpps->empty()) return find_by_rpps(row, *rpps);
  const std::string name = person_name_in(row);
  if (name.empty()) {
    row.refuse(row.table().has(Column::name) ? Column::name : Column::rpps,
               "the shift has no reader", "la garde n'a pas de lecteur");
    return nullptr;
  }
  const std::vector<const Person*> found = matches(name);
  if (found.size() == 1) return found.front();
  if (found.empty()) {
    row.refuse(
        Column::name,
        bilingual(
            "no reader in the directory is named \"{}\"; give the full name or the RPPS number",
            "aucun lecteur de l'annuaire ne s'appelle « {} » ; indiquez le nom complet ou le "
            "numéro RPPS",
            excerpt(name)));
  } else {
    row.refuse(Column::rpps,
               bilingual("several readers are named \"{}\"; give the RPPS number, such as {} or {}",
                         "plusieurs lecteurs s'appellent « {} » ; indiquez le numéro RPPS, par "
                         "exemple {} ou {}",
                         excerpt(name), found[0]->rpps, found[1]->rpps));
  }
  return nullptr;
}

}  // namespace vigie::tables
