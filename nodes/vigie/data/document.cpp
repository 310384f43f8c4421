#include "nodes/vigie/data/document.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <iostream>
#include <utility>

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {
namespace {

std::string report_cell_text(const sheets::Value& cell, Language language) {
  if (const auto* text = std::get_if<std::string>(&cell)) return *text;
  if (const auto* count = std::get_if<std::int64_t>(&cell)) return std::to_string(*count);
  const auto* minutes = std::get_if<double>(&cell);
  if (!minutes) return "-";
  std::string text = fmt::format("{:.1f}", *minutes);
  if (language == Language::french) std::ranges::replace(text, '.', ',');
  return text;
}

}  // namespace

void print_document(const sheets::Table& document, Language language) {
  std::vector<std::vector<std::string>> table;
  for (const auto& cells : document.rows) {
    if (cells.size() > 1) {
      auto& row = table.emplace_back();
      for (const sheets::Value& cell : cells) row.push_back(report_cell_text(cell, language));
      continue;
    }
    print_table(std::exchange(table, {}));
    std::cout << (cells.empty() ? "" : on_one_line(report_cell_text(cells[0], language))) << '\n';
  }
  print_table(table);
}

}  // namespace vigie::cli
