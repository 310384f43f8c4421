#include "nodes/board/exams/exam_list.hpp"

#include <algorithm>
#include <charconv>
#include <limits>
#include <optional>
#include <string_view>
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

const Json& cell(const Json& row, const std::string& key) {
  static const Json missing;
  const auto at = row.find(key);
  return at == row.end() ? missing : *at;
}

std::string cell_text(const Json& row, const std::string& key) {
  const Json& value = cell(row, key);
  return value.is_string() ? value.get<std::string>() : std::string();
}

bool is_closed(const Json& row) {
  const std::string state = cell_text(row, "state");
  for (int i = 1; i < exam_state_count; ++i) {
    const auto one = static_cast<ExamState>(i);
    if (state == name_of(one)) return is_final(one) || is_ended_unread(one);
  }
  return false;
}

/// Urgencies ("p0") and ISO-8601 timestamps sort as text.
auto urgency_rank(const Json& row) {
  const bool closed = is_closed(row);
  const std::string deadline = cell_text(row, "deadline_at");
  return std::tuple(closed && cell(row, "tasks").empty(), cell_text(row, "urgency"), closed,
                    deadline.empty(), deadline, cell_text(row, "received_at"));
}

/// Numbers by value, then everything else by its text: a total order, whatever a column holds.
std::tuple<bool, double, std::string> column_rank(const Json& value) {
  if (value.is_number()) return {false, value.get<double>(), {}};
  return {true, 0, value.is_string() ? value.get<std::string>() : value.dump()};
}

/// Row numbers in the order of `sort`.
Result<std::vector<std::size_t>> order_of(const Json& rows, const std::string& sort) {
  const bool is_descending = sort.starts_with('-');
  const std::string key = sort.substr(is_descending ? 1 : 0);
  const auto has_key = [&](const Json& row) { return row.contains(key); };
  if (!sort.empty() && !rows.empty() && std::none_of(rows.begin(), rows.end(), has_key)) {
    return bad_value("sort: " + sort + ": a key of the rows, such as deadline_at or -received_at");
  }
  std::vector<std::size_t> order;
  std::vector<decltype(urgency_rank(rows))> urgencies;
  std::vector<decltype(column_rank(rows))> columns;
  for (const Json& row : rows) {
    order.push_back(order.size());
    urgencies.push_back(urgency_rank(row));
    columns.push_back(column_rank(cell(row, key)));
  }
  std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
    if (columns[a] == columns[b]) return urgencies[a] < urgencies[b];
    return is_descending ? columns[b] < columns[a] : columns[a] < columns[b];
  });
  std::stable_partition(order.begin(), order.end(),
                        [&](std::size_t row) { return !cell(rows[row], key).is_null(); });
  return order;
}

/// A node of the previous release sends no counts. They follow from a list that is complete.
void add_missing_counts(Json& reply, const Json& rows) {
  if (reply.contains("counts") || cell(reply, "complete") != true) return;
  Json counts = Json::object();
  for (const Json& row : rows) {
    Json& count = counts[cell_text(row, "urgency")][cell_text(row, "state")];
    count = count.is_null() ? 1 : count.get<int>() + 1;
  }
  reply["matching"] = rows.size();
  reply["counts"] = std::move(counts);
}

}  // namespace

Result<void> arrange_exams(Json& reply, const ListOptions& options) {
  const auto size = count_in(options.size, unlimited), page = count_in(options.page, 1);
  if (!size) return bad_value("size: " + options.size + ": a number of rows");
  if (!page) return bad_value("page: " + options.page + ": a number, from 1");
  if (!cell(reply, "exams").is_array()) return Error{Errc::malformed, "the node's reply"};
  // Moved out, not referred to: adding a key to an ordered object relocates all its values.
  Json rows = std::move(reply["exams"]);
  const auto order = order_of(rows, options.sort);
  if (!order) return order.error();
  add_missing_counts(reply, rows);
  const std::size_t total = rows.size(), pages_before = std::max<std::size_t>(*page, 1) - 1;
  const bool is_past_end = *size == 0 || pages_before > total / *size;
  const std::size_t first = is_past_end ? total : pages_before * *size;
  const std::size_t end = first + std::min(*size, total - first);
  Json shown = Json::array();
  for (std::size_t i = first; i < end; ++i) shown.push_back(std::move(rows[(*order)[i]]));
  reply["exams"] = std::move(shown);
  reply["total"] = total;
  return {};
}

}  // namespace vigie::board
