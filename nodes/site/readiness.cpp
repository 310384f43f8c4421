#include "nodes/site/readiness.hpp"

#include <nlohmann/json.hpp>

namespace vigie::site {
namespace {

struct ProblemText {
  const char* mode;
  const char* words;
};

ProblemText problem_text(actors::ServiceProblem problem) {
  using enum actors::ServiceProblem;
  switch (problem) {
    case none:
      return {"CONNECTED", ""};
    case no_leader:
      return {"CUT_OFF", "no leader; waiting for a majority of the centres"};
    case not_founded:
      return {"STARTING", "no data yet; waiting for the other centres"};
    case quarantined:
      return {"QUARANTINED", "quarantined; see runbook-rejoin.md"};
    case halted:
      return {"HALTED", "halted at a log entry; see runbook-apply-halted.md"};
    case disk_stalled:
      return {"CUT_OFF", "its disk has stalled; see runbook-alerts.md#vigiediskstalled"};
    case not_committing:
    case unreachable:
      break;
  }
  return {"CUT_OFF", "its requests are not being committed"};
}

/// Empty if the node is ready.
std::string_view unready_reason(const Readiness& node) {
  if (node.problem == actors::ServiceProblem::halted) return "apply_halted";
  if (node.is_refused) return "refused_by_peers";
  return node.intake_open ? actors::problem_name(node.problem) : "disk_full";
}

}  // namespace

ReadyAnswer readiness(const Readiness& node) {
  const bool in_service = node.problem == actors::ServiceProblem::none;
  const bool is_ready = in_service && node.intake_open;
  nlohmann::ordered_json body = {{"ready", is_ready}, {"mode", problem_text(node.problem).mode}};
  if (!is_ready) body["reason"] = unready_reason(node);
  body["in_service"] = in_service;
  body["service_problem"] = actors::problem_name(node.problem);
  body["via"] = node.via;
  body["local_room"] = name_of(node.local_room);
  return {is_ready ? 200 : 503,
          body.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + '\n'};
}

ReadyAnswer order_readiness(const Readiness& node) {
  ReadyAnswer answer = readiness(node);
  const bool can_store = node.intake_open && node.is_local_room_usable;
  if (node.local_room == LocalState::open && can_store) answer.status = 200;
  return answer;
}

ReadyAnswer feed_readiness(const Readiness& node, std::string_view feed_problem) {
  const ReadyAnswer orders = order_readiness(node);
  if (orders.status != 200) return orders;
  auto body = nlohmann::ordered_json::parse(orders.body);
  body["ready"] = feed_problem.empty();
  body.erase("reason");
  if (!feed_problem.empty()) body["reason"] = feed_problem;
  return {feed_problem.empty() ? 200 : 503, body.dump() + '\n'};
}

std::string in_words(const Readiness& node) {
  if (node.local_room == LocalState::open) return "Working alone; see runbook-working-alone.md";
  if (node.local_room == LocalState::awaiting) {
    return "Out of service: waiting for confirmation to work alone; see runbook-working-alone.md";
  }
  if (node.problem != actors::ServiceProblem::none) {
    return std::string("Out of service: ") + problem_text(node.problem).words;
  }
  if (!node.intake_open) return "In service, but refusing new requests: the disk is full";
  if (node.local_room == LocalState::returning) return "In service, handing over its local exams";
  return node.via.empty() ? "In service" : "In service, relayed through " + node.via;
}

}  // namespace vigie::site
