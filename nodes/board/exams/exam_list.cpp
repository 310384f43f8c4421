#include "nodes/board/exams/exam_list.hpp"

#include <algorithm>
#include <charconv>
#include <limits>
#include <numeric>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "messages/types/exam.hpp"

namespace vigie::board {
namespace {

constexpr std::size_t unlimited = std::numeric_limits<std::size_t>::max();

/// A number too large for the type counts as the largest. Nothing: it is not a number.
std::optional<std::size_t> count_in(const std::string& text, std::size_t if_empty) {
  if (text.empty()) return if_empty;
  if (text.find_first_not_of("0123456789") != std::string::npos) return std::nullopt;
  std::size_t count = unlimited;
  std::from_chars(text.data(), text.data() + text.size(), count);
  return count;
}

auto urgency_rank(const replies::ExamRow& row) {
  const bool is_over = is_final(row.state) || is_ended_unread(row.state);
  return std::tuple(is_over && row.tasks.empty(), row.urgency, is_over, !row.deadline_at,
                    row.deadline_at, row.received_at);
}

/// Numbers by value, then everything else by its text: a total order, whatever a column holds.
std::tuple<bool, double, std::string> column_rank(const replies::Json& value) {
  if (value.is_number()) return {false, value.get<double>(), {}};
  return {true, 0, value.is_string() ? value.get<std::string>() : value.dump()};
}

/// Row numbers in the order of `sort`.
Result<std::vector<std::size_t>> order_of(const std::vector<replies::ExamRow>& rows,
                                          const std::string& sort) {
  std::vector<std::size_t> order(rows.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(order, {}, [&](std::size_t row) { return urgency_rank(rows[row]); });
  if (sort.empty() || rows.empty()) return order;

  const bool is_descending = sort.starts_with('-');
  const std::string key = sort.substr(is_descending ? 1 : 0);
  std::vector<std::optional<std::tuple<bool, double, std::string>>> cells;
  for (const replies::ExamRow& row : rows) {
    const replies::Json cell = replies::to_json(row)[key];
    cells.push_back(cell.is_null() ? std::nullopt : std::optional(column_rank(cell)));
  }
  std::ranges::stable_sort(order, [&](std::size_t a, std::size_t b) {
    if (!cells[a] || !cells[b]) return cells[a].has_value();
    return is_descending ? *cells[b] < *cells[a] : *cells[a] < *cells[b];
  });
  if (cells[order.front()]) return order;
  return bad_value("sort: " + sort + ": a key of the rows, such as deadline_at or -received_at");
}

/// A list that joins two rooms has no counts. They follow from its rows if it is complete.
void add_missing_counts(replies::ExamList& list) {
  if (!list.extras.lacks("counts") || list.extras.lacks("complete") || !list.complete) return;
  for (const replies::ExamRow& row : list.exams) ++list.counts[row.urgency][row.state];
  for (const char* key : {"now", "counts"}) list.extras.keep(key);
}

}  // namespace

Result<void> arrange_exams(replies::ExamList& list, const ListOptions& options) {
  const auto size = count_in(options.size, unlimited), page = count_in(options.page, 1);
  if (!size) return bad_value("size: " + options.size + ": a number of rows");
  if (!page) return bad_value("page: " + options.page + ": a number, from 1");
  if (list.extras.lacks("exams")) return Error{Errc::malformed, "the node's reply"};
  std::vector<replies::ExamRow>& rows = list.exams;
  const auto order = order_of(rows, options.sort);
  if (!order) return order.error();
  add_missing_counts(list);
  const std::size_t total = rows.size(), pages_before = std::max<std::size_t>(*page, 1) - 1;
  const bool is_past_end = *size == 0 || pages_before > total / *size;
  const std::size_t first = is_past_end ? total : pages_before * *size;
  const std::size_t end = first + std::min(*size, total - first);
  std::vector<replies::ExamRow> shown;
  for (std::size_t i = first; i < end; ++i) shown.push_back(std::move(rows[(*order)[i]]));
  rows = std::move(shown);
  list.total = total;
  return {};
}

}  // namespace vigie::board
