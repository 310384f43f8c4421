#include "messages/workflow/service.hpp"

#include <nlohmann/json.hpp>

namespace vigie::presentation {
namespace {

const char* problem_of_mode(const std::string& mode, bool has_leader) {
  if (mode == "HALTED") return "halted";
  if (mode == "QUARANTINED") return "quarantined";
  if (mode != "CONNECTED") return "unreachable";
  return has_leader ? "" : "no_leader";
}

}  // namespace

void add_missing_service_keys(Json& status) {
  const bool has_leader = status.value("has_leader", false);
  if (!status.contains("in_service")) status["in_service"] = has_leader;
  if (!status.contains("hospitals_trying")) status["hospitals_trying"] = Json::array();
  const auto sites = status.find("sites");
  if (sites == status.end()) return;
  for (Json& site : *sites) {
    if (site.contains("in_service")) continue;
    const std::string problem = problem_of_mode(site.value("mode", ""), has_leader);
    site["in_service"] = problem.empty();
    site["service_problem"] = problem;
  }
}

}  // namespace vigie::presentation
