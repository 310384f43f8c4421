// `vigie clock`: compares the federation's time with the centres' clocks, and corrects it.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdlib>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

#include "messages/replies/clock.hpp"
#include "messages/support/timestamps.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/query/status_problems.hpp"

namespace vigie::cli {
namespace {

std::string clock_plan_text(const replies::ClockPlan& plan) {
  const std::string now = "the federation's time is " + moment_text(plan.now);
  if (plan.unconfirmed) return now + "; the centres' clocks disagree: set them";
  if (plan.change_ms == 0_ms) return now + ", and needs no correction";
  return fmt::format(
      "{}, {} {} most centres' clocks\n`vigie clock correct` sets it to {}, and moves the dates "
      "from {} on by as much",
      now, duration_text({std::abs(plan.change_ms.value)}),
      plan.change_ms < 0_ms ? "ahead of" : "behind", moment_text(plan.now + plan.change_ms),
      moment_text(plan.since));
}

int run_clock(const Globals& globals, bool corrects, const std::string& typed_since) {
  const auto since = support::parse_timestamp(typed_since);
  if (!since) return complain({Errc::bad_value, "--since: a time such as 2026-11-23T18:00+01:00"});
  const auto node = open_connection(globals);
  if (!node) return complain(node.error());
  const auto send = [&](UtcTime witness) {
    return ask<replies::ClockPlan>(globals, *node->client, QueryKind::clock,
                                   replies::json_text(replies::ClockRequest{*since, witness}));
  };
  auto plan = send(corrects ? utc_now() : UtcTime{});
  for (int tries = 10 * globals.patience_s; corrects && plan && plan->change_ms != 0_ms; --tries) {
    if (tries <= 0) return complain({Errc::timeout, "not corrected yet; see the node's log"});
    node->client->poll_until([] { return false; }, 100_ms);
    plan = send({});
  }
  if (!plan) return complain(plan.error());
  tell(globals, to_json(*plan), clock_plan_text(*plan));
  return Exit::ok;
}

}  // namespace

void add_clock(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "clock",
      "compare the federation's time with the centres' clocks, or correct it\nFor an "
      "administrator, "
      "even if the wrong time has expired their key. No lease or deadline gains or loses time.");
  auto action = std::make_shared<std::string>();
  auto since = std::make_shared<std::string>();
  subcommand
      ->add_option("action", *action, "`correct`: take the time that most centres' clocks show")
      ->check(CLI::IsMember({"correct"}));
  subcommand->add_option(
      "--since", *since,
      "the first wrong date, as it is shown now (default: only dates in the future)");
  subcommand->callback([&, action, since] { code = run_clock(globals, !action->empty(), *since); });
}

}  // namespace vigie::cli
