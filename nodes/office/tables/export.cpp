#include "nodes/office/tables/export.hpp"

#include <array>
#include <set>
#include <span>

#include "nodes/office/tables/columns/cell_texts.hpp"
#include "nodes/office/tables/columns/centre_clocks.hpp"

namespace vigie::tables {
namespace {

sheets::Table with_header(TableKind kind, std::span<const Column> columns, Language language) {
  sheets::Table table{title_of(kind, language), {{}}};
  for (const Column column : columns) table.rows[0].emplace_back(heading_of(column).in(language));
  return table;
}

template <class Item>
sheets::Table items_table(const Directory& directory, TableKind kind,
                          const std::vector<Item>& items, std::span<const Column> columns,
                          Language language) {
  sheets::Table table = with_header(kind, columns, language);
  for (const Item& item : items) {
    std::vector<sheets::Value>& row = table.rows.emplace_back();
    for (const Column column : columns) {
      std::string text = cell_text(directory, item, column, language);
      text.empty() ? row.emplace_back() : row.emplace_back(std::move(text));
    }
  }
  return table;
}

Result<sheets::Table> shifts_table(const Directory& directory, const ExportOptions& options) {
  constexpr std::array columns = {Column::date, Column::start, Column::end,
                                  Column::name, Column::rpps,  Column::centre};
  const auto clocks = CentreClocks::of(directory);
  if (!clocks) return clocks.error();
  sheets::Table table = with_header(TableKind::shifts, columns, options.language);
  std::set<LocalTime> days;
  for (const Shift& shift : directory.roster) {
    const LocalTime day = midnight_of(clocks->local(shift.site, shift.from));
    if (options.centre && shift.site != options.centre) continue;
    if (day < options.first_day.value_or(day) || day > options.last_day.value_or(day)) continue;
    days.insert(day);
    const Person& reader = *directory.person(shift.person);
    table.rows.push_back({day_text(day, options.language), clocks->start_text(shift),
                          clocks->end_text(shift, options.language), reader.name, reader.rpps,
                          directory.site(shift.site)->name});
  }
  if (days.empty() || !(options.first_day || options.last_day)) return table;
  // Without its period, an import could take the other days of the month for deleted.
  table.rows.insert(table.rows.begin(),
                    std::vector<sheets::Value>{
                        std::string(options.language == Language::french ? "Période" : "Period"),
                        day_text(options.first_day.value_or(*days.begin()), options.language),
                        day_text(options.last_day.value_or(*days.rbegin()), options.language)});
  table.title_rows = 1;
  return table;
}

Result<sheets::Table> table_of(const Directory& d, TableKind kind, const ExportOptions& options) {
  if (kind == TableKind::shifts) return shifts_table(d, options);
  if (kind == TableKind::people) {
    return items_table(d, kind, d.people, person_columns, options.language);
  }
  return items_table(d, kind, d.establishments, hospital_columns, options.language);
}

}  // namespace

Result<std::string> export_tables(const Directory& directory, const ExportOptions& options) {
  std::vector<sheets::Table> tables;
  for (const TableKind kind : options.tables) {
    auto table = table_of(directory, kind, options);
    if (!table) return table.error();
    tables.push_back(std::move(table).value());
  }
  return sheets::write_tables(tables, options.format, options.language);
}

}  // namespace vigie::tables
