// What an export writes into the cells of a person or a hospital. An import leaves a value alone if
// its cell still has that text, and describes a change by the two texts.
#pragma once

#include <array>
#include <string>

#include "messages/types/directory.hpp"
#include "nodes/office/tables/cells/headings.hpp"

namespace vigie::tables {

inline constexpr std::array person_columns = {
    Column::name,         Column::rpps,   Column::roles,          Column::centre,
    Column::privileges,   Column::skills, Column::institution,    Column::home_hours,
    Column::hospital,     Column::area,   Column::qualified_from, Column::qualified_until,
    Column::qualified_by, Column::left};
inline constexpr std::array hospital_columns = {
    Column::hospital_name, Column::finess,     Column::code,      Column::entity,
    Column::centres,       Column::area,       Column::calendar,  Column::phone,
    Column::address,       Column::authorised, Column::recipients};

/// Of several qualifications, the columns show the one that ends last. Null: there is none.
const Qualification* latest_qualification(const Person& person);

std::string cell_text(const Directory& directory, const Person& person, Column column,
                      Language language);
std::string cell_text(const Directory& directory, const Establishment& hospital, Column column,
                      Language language);

}  // namespace vigie::tables
