// The columns of the three tables, and how a sheet's header is recognised.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "nodes/office/sheets/problem.hpp"

namespace vigie::tables {

enum class TableKind : std::uint8_t { people, hospitals, shifts };
/// "people"
std::string_view name_of(TableKind kind);
/// "Personnes"
std::string title_of(TableKind kind, Language language);

enum class Column : std::uint8_t {
  // People; the first four also identify a shift's reader.
  name,
  given_name,
  rpps,
  centre,
  roles,
  privileges,
  skills,
  institution,
  home_hours,
  hospital,
  area,  ///< also a hospital's
  qualified_from,
  qualified_until,
  qualified_by,
  left,
  // Hospitals.
  hospital_name,
  finess,
  code,
  entity,
  centres,
  calendar,
  phone,
  address,
  authorised,
  recipients,
  // Shifts.
  date,
  day,  ///< a weekday, or the date in a table without `date`
  start,
  end,
  end_date,
  hours,
};

/// As an export writes it.
sheets::Message heading_of(Column column);
/// The column of that table which a heading names, in either language or by a synonym.
std::optional<Column> column_named(TableKind kind, std::string_view heading);
/// Whether it names a column of any table.
bool is_heading(std::string_view text);

}  // namespace vigie::tables
