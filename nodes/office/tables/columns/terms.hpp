// Roles, skills, modalities and privileges as the text of one cell, in French or English.
#pragma once

#include <string>
#include <vector>

#include "messages/types/person.hpp"
#include "nodes/office/tables/cells/table_row.hpp"

namespace vigie::tables {

/// What separates the items of a list in a cell.
inline constexpr std::string_view list_separators = ",;/+";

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
