#include "nodes/board/store/phrase_merge.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <tuple>

#include "messages/types/base/utf8.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/store/phrases.hpp"
#include "nodes/board/store/vault.hpp"

namespace vigie::board {
namespace {

/// A deleted entry can return from a board that has missed more changes than this.
constexpr std::size_t phrase_changes_max = 2000;
constexpr const char* phrase_lists[] = {"phrases", "templates"};

struct EntryChange {
  std::int64_t count = 0, at = 0;
  auto operator<=>(const EntryChange&) const = default;
};
using EntryChanges = std::map<std::string, EntryChange>;

const Json& list_in(const Json& version, const char* key) {
  static const Json none = Json::array();
  const auto at = version.find(key);
  return at != version.end() && at->is_array() ? *at : none;
}

std::string entry_id(const char* list, const Json& entry) {
  std::string hashes = list;
  for (const char* key : {"abbreviation", "name", "protocol", "text"}) {
    hashes += hash_name(string_member(entry, key));
  }
  return hash_name(hashes).substr(0, 16);
}

std::set<std::string> entry_ids(const Json& version) {
  std::set<std::string> ids;
  for (const char* list : phrase_lists) {
    for (const Json& entry : list_in(version, list)) ids.insert(entry_id(list, entry));
  }
  return ids;
}

std::int64_t edited_at(const Json& version) {
  const auto at = version.find("edited_at");
  return at != version.end() && at->is_number_integer() ? at->get<std::int64_t>() : 0;
}

void add_changes(EntryChanges& changes, const Json& version) {
  for (const Json& row : list_in(version, "changes")) {
    if (!row.is_array() || row.size() != 3) continue;
    if (!row[0].is_number_integer() || !row[1].is_string()) continue;
    EntryChange& known = changes[row[1].get<std::string>()];
    known = std::max(known, {id_in(row[2]), row[0].get<std::int64_t>()});
  }
}

bool is_deleted(const EntryChanges& changes, const std::string& id) {
  const auto at = changes.find(id);
  return at != changes.end() && at->second.count % 2 == 1;
}

Json version_of(const std::vector<Json>& sources, const EntryChanges& changes, std::int64_t at) {
  Json version = {{"edited_at", at}};
  std::set<std::string> taken;
  for (const char* list : phrase_lists) {
    Json& entries = version[list] = Json::array();
    for (const Json& source : sources) {
      for (const Json& entry : list_in(source, list)) {
        const std::string id = entry_id(list, entry);
        if (!entry.is_object() || is_deleted(changes, id)) continue;
        if (taken.insert(id).second) entries.push_back(entry);
      }
    }
  }
  std::vector<std::tuple<std::int64_t, std::string, std::uint64_t>> rows;
  for (const auto& [id, change] : changes) rows.emplace_back(change.at, id, change.count);
  std::ranges::sort(rows, std::greater{});
  rows.resize(std::min(rows.size(), phrase_changes_max));
  version["changes"] = rows;
  return version;
}

Json with_unique_names(Json entries, const char* key, std::size_t bytes_max) {
  std::set<std::string> names;
  std::vector<Json*> duplicates;
  for (Json& entry : entries) {
    if (!names.insert(string_member(entry, key)).second) duplicates.push_back(&entry);
  }
  for (Json* entry : duplicates) {
    std::string stem = string_member(*entry, key).substr(0, bytes_max - sizeof "-999");
    while (!is_utf8(stem)) stem.pop_back();
    int number = 2;
    while (!names.insert(stem + '-' + std::to_string(number)).second) ++number;
    (*entry)[key] = stem + '-' + std::to_string(number);
  }
  return entries;
}

}  // namespace

Json edited_phrases(const Json& stored, const Json& lists, UtcTime now) {
  const std::int64_t at = std::max(now.value, edited_at(stored) + 1);
  EntryChanges changes;
  add_changes(changes, stored);
  const std::set<std::string> wanted = entry_ids(lists);
  for (const std::string& id : entry_ids(stored)) {
    if (!wanted.contains(id)) changes[id] = {changes[id].count + 1, at};
  }
  for (const std::string& id : wanted) {
    if (is_deleted(changes, id)) changes[id] = {changes[id].count + 1, at};
  }
  return version_of(std::vector<Json>(1, lists), changes, at);
}

Json merged_phrases(std::vector<Json> versions) {
  std::ranges::stable_sort(versions, std::greater{}, edited_at);
  EntryChanges changes;
  for (const Json& version : versions) add_changes(changes, version);
  return version_of(versions, changes, versions.empty() ? 0 : edited_at(versions.front()));
}

Json shown_phrases(const Json& stored) {
  return {{"phrases",
           with_unique_names(list_in(stored, "phrases"), "abbreviation", abbreviation_bytes_max)},
          {"templates",
           with_unique_names(list_in(stored, "templates"), "name", template_name_bytes_max)}};
}

bool only_deletes_phrases(const Json& stored, const Json& lists) {
  const Json shown = shown_phrases(stored);
  return std::ranges::all_of(phrase_lists, [&](const char* list) {
    if (!lists.contains(list) || !lists[list].is_array()) return false;
    auto next = lists[list].begin();
    for (const Json& entry : shown[list]) {
      if (next != lists[list].end() && *next == entry) ++next;
    }
    return next == lists[list].end();
  });
}

}  // namespace vigie::board
