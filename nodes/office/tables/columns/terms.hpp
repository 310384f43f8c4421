// Roles, skills, modalities and privileges as the text of one cell, in French or English.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "messages/types/person.hpp"
#include "nodes/office/tables/cells/table_row.hpp"

namespace vigie::tables {

/// The items of a list in a cell. Line breaks, "et" and "and" separate them too, unless they are
/// within a known item.
std::vector<std::string> items_in(const TableRow& row, Column column,
                                  const std::function<bool(const std::string&)>& is_known);

std::string roles_text(Set<Role> roles, Language language);
std::string skills_text(Set<Skill> skills, Language language);
std::string modalities_text(Set<Modality> modalities, Language language);
/// "TDM, CR, DX | IRM, tête, adulte, supervisé, expire le jeu. 01/07/2027"
std::string privileges_text(const std::vector<Privilege>& privileges, Language language);

// Each refuses the words that it does not know.
Set<Role> roles_in(const TableRow& row);
Set<Skill> skills_in(const TableRow& row);
Set<Modality> authorised_in(const TableRow& row);
std::vector<Privilege> privileges_in(const TableRow& row);

}  // namespace vigie::tables
