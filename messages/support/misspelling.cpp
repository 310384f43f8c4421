#include "messages/support/misspelling.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "messages/support/text.hpp"

namespace vigie::support {
namespace {

constexpr std::size_t edits_max = 3;

std::string folded_name(std::string_view name) {
  std::string out = lower_case(name);
  std::erase_if(out, [](char c) { return c == '_' || c == '-'; });
  return out;
}

/// Insertions, deletions, replacements and swaps of two neighbours.
std::size_t edit_distance(const std::string& a, const std::string& b) {
  const std::size_t width = b.size() + 1;
  std::vector<std::size_t> cells((a.size() + 1) * width);
  const auto cell = [&](std::size_t i, std::size_t j) -> std::size_t& {
    return cells[i * width + j];
  };
  for (std::size_t i = 0; i <= a.size(); ++i) {
    for (std::size_t j = 0; j <= b.size(); ++j) {
      cell(i, j) = i + j;
      if (i == 0 || j == 0) continue;
      const std::size_t replaced = cell(i - 1, j - 1) + (a[i - 1] == b[j - 1] ? 0u : 1u);
      cell(i, j) = std::min({cell(i - 1, j) + 1, cell(i, j - 1) + 1, replaced});
      const bool is_swap = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
      if (is_swap) cell(i, j) = std::min(cell(i, j), cell(i - 2, j - 2) + 1);
    }
  }
  return cells.back();
}

}  // namespace

bool is_misspelling(std::string_view typed, std::string_view known) {
  if (typed.size() > known.size() + 2 * edits_max) return false;
  const std::string a = folded_name(typed), b = folded_name(known);
  std::size_t allowed = b.size() <= 2 ? 0 : b.size() <= 5 ? 1 : 2;
  if (b.size() > 6 && a.starts_with(b.substr(0, b.size() - 1))) allowed = edits_max;
  return edit_distance(a, b) <= allowed;
}

}  // namespace vigie::support
