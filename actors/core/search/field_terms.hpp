// Part of an entry's terms. A search matches every open exam, and most ask for one or two fields.
#pragma once

#include <string_view>
#include <vector>

#include "actors/core/search/entry.hpp"

namespace vigie::search {

/// As terms_of(), but may leave out the terms whose first letter is not in `fields`.
std::vector<Term> terms_in_fields(const Entry& entry, std::string_view fields);

}  // namespace vigie::search
