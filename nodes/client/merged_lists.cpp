#include "nodes/client/merged_lists.hpp"

#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <utility>

namespace vigie::client {
namespace {

bool is_exam_list(const nlohmann::json& reply) {
  return reply.is_object() && reply.contains("exams") && reply["exams"].is_array();
}

}  // namespace

bool is_first_search_page(std::string_view argument) {
  const auto search = nlohmann::json::parse(argument, nullptr, false);
  return search.is_object() && !search.contains("page") && !search.contains("exam") &&
         !search.contains("why");
}

QueryReply merge_lists(const QueryReply& local, QueryReply shared) {
  if (local.code != Errc::ok || shared.code != Errc::ok) return shared;
  auto first = nlohmann::json::parse(local.json, nullptr, false);
  auto merged = nlohmann::json::parse(shared.json, nullptr, false);
  if (!is_exam_list(first) || !is_exam_list(merged) || first["exams"].empty()) return shared;
  std::set<std::string> imported;
  for (const auto& row : merged["exams"]) imported.insert(row.value("exam", ""));
  auto rows = nlohmann::json::array();
  for (auto& row : first["exams"]) {
    if (!imported.contains(row.value("exam", ""))) rows.push_back(std::move(row));
  }
  const std::size_t added = rows.size();
  for (auto& row : merged["exams"]) rows.push_back(std::move(row));
  for (const char* key : {"matching", "total"}) {
    if (merged.contains(key)) merged[key] = merged.value(key, std::size_t{0}) + added;
  }
  if (merged.contains("counts")) merged.erase("counts");  // they cover the shared room only
  merged["exams"] = std::move(rows);
  shared.json = merged.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  return shared;
}

}  // namespace vigie::client
