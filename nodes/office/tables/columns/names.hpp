// Comparisons of the names of people and hospitals, as different lists write them.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/directory.hpp"

namespace vigie::tables {

using NameWords = std::vector<std::string>;

/// Of a person's name: folded and sorted, without titles such as "Dr".
NameWords name_words(std::string_view name);
/// Of a hospital's name: the same, without words such as "centre hospitalier de" or "CH".
NameWords place_words(std::string_view name);
/// Whether each word of `part` is one of `whole`, or an initial.
bool is_part_of_name(const NameWords& part, const NameWords& whole);
/// Initials and particles such as "de" do not count.
bool share_a_word(const NameWords& one, const NameWords& other);

/// person_label() of everybody, without its quadratic cost.
std::map<PersonId, std::string> person_labels(const Directory& directory);

}  // namespace vigie::tables
