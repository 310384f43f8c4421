#include "nodes/vigie/common/exam_list.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstddef>
#include <tuple>
#include <utility>

#include "messages/support/text.hpp"
#include "messages/workflow/alerts.hpp"

namespace vigie::cli {
namespace {

std::tuple<bool, bool, Urgency> rank_of_row(const replies::ExamRow& row) {
  const bool is_finished = row.state == ExamState::validated || row.state == ExamState::delivered ||
                           row.state == ExamState::closed || is_ended_unread(row.state);
  return {row.idle_since.has_value(), is_finished && row.tasks.empty(),
          presentation::waiting_urgency(row)};
}

/// "p0 1, p1 0, p2 20000, p3 0"
std::string totals_by_urgency(const replies::ExamList& list) {
  std::vector<std::string> totals;
  for (const auto& [urgency, by_state] : list.counts) {
    std::size_t total = 0;
    for (const auto& [state, count] : by_state) total += count;
    totals.push_back(fmt::format("{} {}", name_of(urgency), total));
  }
  return support::join(totals, ", ");
}

}  // namespace

std::vector<replies::ExamRow> most_urgent_first(const replies::ExamList& list) {
  std::vector<replies::ExamRow> rows = list.exams;
  std::ranges::stable_sort(rows, {}, rank_of_row);
  return rows;
}

std::string cut_list_note(const replies::ExamList& list, Language language) {
  if (list.complete) return {};
  const bool is_french = language == Language::french;
  const std::string note =
      is_french ? fmt::format("LISTE INCOMPLÈTE : {} examens affichés", list.exams.size())
                : fmt::format("LIST CUT: {} exams shown", list.exams.size());
  return fmt::format("{} {} {} ({})", note, is_french ? "sur" : "of", list.matching,
                     totals_by_urgency(list));
}

}  // namespace vigie::cli
