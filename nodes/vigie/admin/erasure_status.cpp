#include "nodes/vigie/admin/erasure_status.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <nlohmann/json.hpp>
#include <string>

#include "messages/replies/status.hpp"

namespace vigie::cli {
namespace {

bool is_erasure_complete(const replies::Status& status) {
  return std::ranges::all_of(status.sites, [&](const replies::CentreStatus& site) {
    return site.erased_index >= status.erasure_index;
  });
}

void print_erasure(const Globals& globals, const replies::Status& status) {
  const bool is_complete = is_erasure_complete(status);
  std::string text = fmt::format("The latest erasure (index {}) is {}:", status.erasure_index.value,
                                 is_complete ? "complete" : "NOT complete yet");
  Json sites = Json::array();
  for (const replies::CentreStatus& site : status.sites) {
    const bool is_done = site.erased_index >= status.erasure_index;
    const std::string mode = site.extras.name("mode", site.mode);
    sites.push_back({{"site", site.site},
                     {"mode", mode},
                     {"erased_index", site.erased_index.value},
                     {"complete", is_done}});
    text += "\n  " + site.site + ": ";
    text += is_done                                       ? "complete"
            : site.mode == replies::CentreMode::connected ? "in progress"
                                                          : "pending, the centre is " + mode;
  }
  tell(globals,
       {{"erasure_index", status.erasure_index.value}, {"complete", is_complete}, {"sites", sites}},
       status.erasure_index ? text : "Nothing has been erased.");
}

}  // namespace

int report_erasure(const Globals& globals, client::Client& client, int wait_s) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds{wait_s};
  while (true) {
    // A centre that is cut off does not know the latest erasure, so the query is linearizable.
    const auto status = ask<replies::Status>(globals, client, QueryKind::status, {}, true);
    const bool is_complete = status && is_erasure_complete(*status);
    if (is_complete || is_stopped() || std::chrono::steady_clock::now() >= deadline) {
      if (!status) return complain(status.error());
      print_erasure(globals, *status);
      return is_complete ? Exit::ok : Exit::try_again;
    }
    client.poll_until(is_stopped, 250_ms);
  }
}

}  // namespace vigie::cli
