#include "nodes/board/json/directory_json.hpp"

#include <map>

#include "messages/types/person_label.hpp"

namespace vigie::board {
namespace {

Directory for_screens(const Directory& whole) {
  Directory part;
  part.version = whole.version;
  part.federation = whole.federation;
  part.sites = whole.sites;
  part.establishments = whole.establishments;
  part.protocols = whole.protocols;
  part.rules = whole.rules;
  return part;
}

/// Written directly: the schema's codec is slow for thousands of people, and the pages read only
/// these keys.
Json people_for_screens(const Directory& whole) {
  std::map<std::string_view, int> bearers;  // person_label() for each would be quadratic
  for (const Person& person : whole.people) ++bearers[person.name];
  Json people = Json::array();
  for (const Person& person : whole.people) {
    if (!person.roles.contains(Role::reader) && !person.roles.contains(Role::duty_head)) continue;
    people.push_back({{"id", person.id.value},
                      {"name", bearers[person.name] > 1 ? name_with_rpps(person) : person.name},
                      {"roles", person.roles.bits}});
  }
  return people;
}

}  // namespace

Json role_names(Set<Role> roles) {
  Json names = Json::array();
  for (int number = 1; number < role_count; ++number) {
    const auto role = static_cast<Role>(number);
    if (roles.contains(role)) names.push_back(name_of(role));
  }
  return names;
}

DirectoryJson::Text& DirectoryJson::text(const std::shared_ptr<const Directory>& directory,
                                         DirectoryForm form) {
  if (source_ != directory) texts_ = {};
  source_ = directory;
  Text& cached = texts_[static_cast<std::size_t>(form)];
  if (!cached.plain.empty()) return cached;
  const bool is_whole = form != DirectoryForm::screens;
  Json json = is_whole ? schema_.directory(*directory) : schema_.directory(for_screens(*directory));
  for (std::size_t i = 0; is_whole && i < directory->people.size(); ++i) {
    json["people"][i]["role_names"] = role_names(directory->people[i].roles);
    if (form != DirectoryForm::without_credentials) continue;
    json["people"][i]["rpps"] = "";
    json["people"][i]["privileges"] = Json::array();
    json["people"][i]["qualifications"] = Json::array();
  }
  if (!is_whole) json["people"] = people_for_screens(*directory);
  cached.plain = json.dump(-1, ' ', false, Json::error_handler_t::replace);
  return cached;
}

}  // namespace vigie::board
