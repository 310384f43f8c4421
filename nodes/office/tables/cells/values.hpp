// Readers of single cells. Each refuses the cell in its row if it cannot read it.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "nodes/office/tables/cells/table_row.hpp"

namespace vigie::tables {

/// The column `rpps` or `finess`, with the leading zeros that a spreadsheet has dropped. Empty: the
/// cell is. Nothing: it was refused.
std::optional<std::string> register_number_in(const TableRow& row, Column column);
/// For a number that the directory does not have yet.
void warn_of_check_digit(const TableRow& row, Column column, const std::string& number);

/// Refuses a text that is too long, or whose accents were garbled.
bool check_text(const TableRow& row, Column column, const std::string& text, std::size_t bytes_max);
/// With the given name first, where that has a column of its own.
std::string person_name_in(const TableRow& row);
/// Midnight UTC of the cell's date, as the directory stores dates; 0: empty, or refused.
UtcTime date_in(const TableRow& row, Column column);

}  // namespace vigie::tables
