#include "nodes/office/tables/plan_json.hpp"

#include <array>
#include <nlohmann/json.hpp>

namespace vigie::tables {
namespace {

using Json = nlohmann::ordered_json;

Json problems_json(const std::vector<sheets::Problem>& problems, Language language) {
  Json list = Json::array();
  for (const sheets::Problem& problem : problems) {
    if (list.size() == problems_listed_max) break;
    list.push_back({{"file", problem.file},
                    {"sheet", problem.sheet},
                    {"row", problem.row},
                    {"column", sheets::column_letters(problem.column)},
                    {"heading", problem.heading},
                    {"text", problem.cause.in(language)}});
  }
  return list;
}

}  // namespace

Json plan_json(const ImportPlan& plan, std::uint32_t version, Language language) {
  constexpr std::array actions = {"added", "changed", "removed", "kept"};
  Json changes = Json::array(), periods = Json::array();
  for (const Change& change : plan.changes) {
    changes.push_back({{"action", actions.at(static_cast<std::size_t>(change.action))},
                       {"table", name_of(change.table)},
                       {"subject", change.subject},
                       {"detail", change.detail.in(language)}});
  }
  for (const sheets::Message& period : plan.periods) periods.push_back(period.in(language));
  return {{"version", version},
          {"problem_count", plan.problems.size()},
          {"problems", problems_json(plan.problems, language)},
          {"warning_count", plan.warnings.size()},
          {"warnings", problems_json(plan.warnings, language)},
          {"periods", std::move(periods)},
          {"changes", std::move(changes)},
          {"unchanged", plan.unchanged},
          {"has_effect", plan.has_effect()}};
}

}  // namespace vigie::tables
