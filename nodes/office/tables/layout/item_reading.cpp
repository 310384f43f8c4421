// The rows of a table of people or hospitals.
#include <map>
#include <string>

#include "nodes/office/tables/layout/block_reading.hpp"

namespace vigie::tables {
namespace {

/// A total, or a title that is merged across the table.
bool is_summary_row(const std::vector<Source>& cells) {
  const std::string text = folded(cells.front().text());
  return (cells.size() == 1 && cells.front().cell->span > 2) ||
         is_listed(text.substr(0, text.find(' ')), "total|totaux|nombre|effectif");
}

std::map<Column, Source> read_header(const BlockPart& part, BlockReading& reading) {
  std::map<Column, Source> columns;
  for (const Source& heading : part.cells_in(part.header)) {
    reading.table.headings[heading.column] = heading.text();
    const auto column = column_named(part.kind, heading.text());
    if (!column) {
      reading.account.warn(heading, unknown_column());
      for (const sheets::Row& row : part.body) {
        const Source cell = source_at(row, heading.column);
        reading.account.excuse(cell);
        if (is_listed(folded(cell.text()),
                      "interne|docteur junior|en formation|supervise|resident|trainee"))
          reading.account.warn(cell, unapplied_remark(cell.text()));
      }
    } else if (const auto [first, is_new] = columns.emplace(*column, heading); !is_new) {
      reading.account.refuse(heading, repeated_column(first->second.column));
    } else {
      reading.account.use(heading, {"headings", "en-têtes"});
    }
  }
  return columns;
}

void read_item_part(const BlockPart& part, BlockReading& reading) {
  CellAccount& account = reading.account;
  const std::map<Column, Source> columns = read_header(part, reading);
  if (!reading.findings.problems.empty()) return;
  for (const sheets::Row& title : part.titles) {
    if (const auto cells = part.cells_in({&title, 1}); cells.size() == 1)
      account.excuse(cells.front());
  }
  for (const sheets::Row& cells : part.body) {
    const std::vector<Source> filled = part.cells_in({&cells, 1});
    if (is_summary_row(filled)) continue;
    if (reading.table.sheet.empty() && cells.cells.size() > part.header.front().cells.size()) {
      account.refuse(filled.back(), {"the row has more cells than the header; put a cell that "
                                     "contains the separator in quotation marks",
                                     "la ligne a plus de cellules que l'en-tête ; mettez entre "
                                     "guillemets une cellule qui contient le séparateur"});
    }
    TableRow& row = reading.rows.emplace_back(reading.table, cells.number, reading.findings);
    for (const auto& [column, heading] : columns) {
      const Source source = source_at(cells, heading.column);
      row.set(column, source);
      if (column == Column::given_name && row.text(Column::name).empty()) continue;
      account.use(source, role_of(column, heading.text()));
    }
  }
}

}  // namespace

void read_items(BlockReading& reading) {
  for (const BlockPart& part : reading.block.parts) read_item_part(part, reading);
}

}  // namespace vigie::tables
