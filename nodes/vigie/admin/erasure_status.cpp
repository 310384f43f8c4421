#include "nodes/vigie/admin/erasure_status.hpp"

#include <chrono>
#include <nlohmann/json.hpp>
#include <string>

#include "nodes/vigie/common/look.hpp"

namespace vigie::cli {
namespace {

/// A centre that is cut off does not know the latest erasure, so the query is linearizable.
Result<Json> erasure_state(const Globals& globals, client::Client& client) {
  const auto status = ask(globals, client, QueryKind::status, "", true);
  if (!status) return status.error();
  const auto wanted = status->value("erasure_index", std::uint64_t{0});
  Json state = {{"erasure_index", wanted}, {"complete", true}, {"sites", Json::array()}};
  for (const Json& site : status->value("sites", Json::array())) {
    const auto completed = site.value("erased_index", std::uint64_t{0});
    state["sites"].push_back({{"site", field(site, "site")},
                              {"mode", field(site, "mode")},
                              {"erased_index", completed},
                              {"complete", completed >= wanted}});
    if (completed < wanted) state["complete"] = false;
  }
  return state;
}

std::string erasure_text(const Json& state) {
  const std::string index = field(state, "erasure_index");
  if (index == "0") return "Nothing has been erased.";
  std::string text = "The latest erasure (index " + index + ") is " +
                     (state.value("complete", false) ? "complete:" : "NOT complete yet:");
  for (const Json& site : state.at("sites")) {
    const std::string mode = field(site, "mode");
    text += "\n  " + field(site, "site") + ": ";
    text += site.value("complete", false) ? "complete"
            : mode == "CONNECTED"         ? "in progress"
                                          : "pending, the centre is " + mode;
  }
  return text;
}

}  // namespace

int report_erasure(const Globals& globals, client::Client& client, int wait_s) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds{wait_s};
  while (true) {
    const auto state = erasure_state(globals, client);
    const bool is_complete = state && state->value("complete", false);
    if (is_complete || is_stopped() || std::chrono::steady_clock::now() >= deadline) {
      if (!state) return complain(state.error());
      tell(globals, *state, erasure_text(*state));
      return is_complete ? Exit::ok : Exit::try_again;
    }
    client.poll_until(is_stopped, 250_ms);
  }
}

}  // namespace vigie::cli
