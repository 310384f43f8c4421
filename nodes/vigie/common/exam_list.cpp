#include "nodes/vigie/common/exam_list.hpp"

#include <algorithm>
#include <cstddef>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

namespace vigie::cli {
namespace {

std::pair<bool, std::string> rank_of_row(const Json& row) {
  static const std::set<std::string> finished = {"VALIDATED", "DELIVERED", "CLOSED", "REFUSED",
                                                 "CANCELLED"};
  const bool has_tasks = !row.value("tasks", Json::array()).empty();
  return {finished.contains(row.value("state", "")) && !has_tasks, row.value("urgency", "")};
}

/// "p0 1, p1 0, p2 20000, p3 0"
std::string totals_by_urgency(const Json& counts) {
  std::string text;
  for (const auto& [urgency, by_state] : counts.items()) {
    std::size_t total = 0;
    for (const Json& count : by_state) total += count.get<std::size_t>();
    text += (text.empty() ? "" : ", ") + urgency + ' ' + std::to_string(total);
  }
  return text;
}

}  // namespace

Json most_urgent_first(const Json& reply) {
  Json rows = reply.value("exams", Json::array());
  std::stable_sort(rows.begin(), rows.end(),
                   [](const Json& a, const Json& b) { return rank_of_row(a) < rank_of_row(b); });
  return rows;
}

std::string cut_list_note(const Json& reply, Language language) {
  if (reply.value("complete", true)) return {};
  const bool is_french = language == Language::french;
  std::string note = (is_french ? "LISTE INCOMPLÈTE : " : "LIST CUT: ") +
                     std::to_string(reply.value("exams", Json::array()).size()) +
                     (is_french ? " examens affichés" : " exams shown");
  if (!reply.contains("matching")) return note;  // a node of an earlier release
  return note + (is_french ? " sur " : " of ") + reply["matching"].dump() + " (" +
         totals_by_urgency(reply["counts"]) + ')';
}

}  // namespace vigie::cli
