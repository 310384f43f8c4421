#include "nodes/office/tables/columns/name_index.hpp"

#include <algorithm>

#include "messages/types/person_label.hpp"
#include "nodes/office/tables/cells/table_row.hpp"
#include "nodes/office/tables/cells/words.hpp"

namespace vigie::tables {
namespace {

constexpr std::string_view particles = "d|de|des|du|l|la|le|les";

NameWords words_without(std::string_view name, std::string_view ignored) {
  NameWords words = split(folded(name), " ");
  std::erase_if(words, [&](const std::string& word) { return is_listed(word, ignored); });
  std::ranges::sort(words);
  return words;
}

}  // namespace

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

NameWords name_words(std::string_view name) {
  return words_without(name, "dr|dre|docteur|doctor|pr|prof|professeur|mme");
}

NameWords place_words(std::string_view name) {
  return words_without(name,
                       std::string(particles) +
                           "|ch|chi|chr|chru|chu|centre|hospitalier|hopital|hopitaux|hospital|"
                           "universitaire|regional|intercommunal");
}

bool is_part_of_name(const NameWords& part, const NameWords& whole) {
  return std::ranges::all_of(part, [&](const std::string& word) {
    const bool is_initial = word.size() == 1 && word.front() >= 'a';
    return std::ranges::any_of(whole, [&](const std::string& other) {
      return is_initial ? other.starts_with(word) : other == word;
    });
  });
}

bool share_a_word(const NameWords& one, const NameWords& other) {
  return std::ranges::any_of(one, [&](const std::string& word) {
    return word.size() > 1 && !is_listed(word, particles) && std::ranges::contains(other, word);
  });
}

std::map<PersonId, std::string> person_labels(const Directory& directory) {
  std::map<std::string_view, int> bearers;
  for (const Person& person : directory.people) ++bearers[person.name];
  std::map<PersonId, std::string> labels;
  for (const Person& person : directory.people) {
    const bool is_shared = bearers[person.name] > 1 && !person.rpps.empty();
    labels.emplace(person.id, is_shared ? name_with_rpps(person) : person.name);
  }
  return labels;
}

}  // namespace vigie::tables
