// How replies, screens and consoles name a person. They compare and send back these names, so the
// names of two people must differ.
#pragma once

#include <algorithm>
#include <string>

#include "messages/types/directory.hpp"

namespace vigie {

/// "NAME (RPPS)"
inline std::string name_with_rpps(const Person& person) {
  return person.name + " (" + person.rpps + ')';
}

/// The name, with the RPPS number if another person has the same name. Cost: linear in the people.
inline std::string person_label(const Directory& directory, const Person& person) {
  const auto is_namesake = [&](const Person& other) {
    return other.name == person.name && other.id != person.id;
  };
  const bool is_shared = !person.rpps.empty() && std::ranges::any_of(directory.people, is_namesake);
  return is_shared ? name_with_rpps(person) : person.name;
}

}  // namespace vigie
