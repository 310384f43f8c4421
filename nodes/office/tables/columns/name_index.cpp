#include "nodes/office/tables/columns/name_index.hpp"

namespace vigie::tables {

void NameIndex::add(const std::string& name, std::uint32_t id) {
  exact_[tidied(name)].insert(id);
  add_synonym(name, id);
}

void NameIndex::add_synonym(std::string_view name, std::uint32_t id) {
  if (const std::string key = folded(name); !key.empty()) similar_[key].insert(id);
}

const std::set<std::uint32_t>& NameIndex::matches(const std::string& name) const {
  static const std::set<std::uint32_t> none;
  if (name.empty()) return none;
  if (const auto at = exact_.find(name); at != exact_.end()) return at->second;
  const auto at = similar_.find(folded(name));
  return at == similar_.end() ? none : at->second;
}

std::uint32_t NameIndex::find(const TableRow& row, Column column, const std::string& name) const {
  const std::set<std::uint32_t>& found = matches(name);
  if (found.size() == 1) return *found.begin();
  if (name.empty()) return 0;
  const std::string english = kind_.english + " \"" + excerpt(name) + '"';
  const std::string french = kind_.french + " « " + excerpt(name) + " »";
  row.refuse(column, found.empty() ? Message{english + " is not in the directory",
                                             french + " : introuvable dans l'annuaire"}
                                   : Message{english + " is ambiguous: several have that name",
                                             french + " : plusieurs portent ce nom"});
  return 0;
}

NameIndex centre_index(const Directory& directory) {
  NameIndex index({"centre", "centre"});
  for (const Site& site : directory.sites) {
    index.add(site.name, site.id.value);
    index.add_synonym(site.display_name, site.id.value);
    index.add_synonym(site.code, site.id.value);
  }
  return index;
}

NameIndex hospital_index(const Directory& directory) {
  NameIndex index = index_of(directory.establishments, {"hospital", "hôpital"});
  for (const Establishment& hospital : directory.establishments) {
    index.add_synonym(hospital.display_name, hospital.id.value);
    index.add_synonym(hospital.finess, hospital.id.value);
    if (hospital.finess.starts_with('0')) {
      index.add_synonym(hospital.finess.substr(1), hospital.id.value);
    }
  }
  return index;
}

}  // namespace vigie::tables
