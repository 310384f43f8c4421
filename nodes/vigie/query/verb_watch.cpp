// vigie watch: the event stream, resumable at any centre.
#include <CLI/CLI.hpp>
#include <climits>
#include <iostream>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {
namespace {

Json row_of(const Place& place, const Event& event) {
  Json row = {
      {"index", event.index.value}, {"at_ms", event.at.value}, {"event", name_of(event.kind)}};
  if (event.exam) row["exam"] = place.exam(event.exam);
  if (event.state != ExamState::none) row["state"] = name_of(event.state);
  if (event.exam) row["urgency"] = name_of(event.urgency);
  if (event.by) row["by"] = place.person(event.by);
  if (event.site) row["site"] = place.site(event.site);
  if (event.epoch.index != 0) {
    row["epoch"] = {{"origin", event.epoch.origin}, {"index", event.epoch.index}};
  }
  if (!event.text.empty()) row["text"] = event.text;
  return row;
}

std::string line_of(const Json& row) {
  std::string line;
  for (const auto& [key, value] : row.items()) {
    if (key == "at_ms" || key == "epoch") continue;
    line +=
        (line.empty() ? "" : "  ") + (value.is_string() ? value.get<std::string>() : value.dump());
  }
  return line;
}

int watch(const Globals& globals, std::uint64_t from, int count_max) {
  const auto node = open_connection(globals);
  if (!node) return complain(node.error());
  catch_signals();
  if (const LogIndex here = node->client->welcome().applied; from > here.value) {
    std::cerr << "vigie: --from " << from
              << " is in the future: " << node->client->welcome().site_name << " is at index "
              << here.value << '\n';
  }
  int told = 0;
  node->client->on_connection = [&](const client::ConnectionNews& news) {
    tell(
        globals,
        {{"event", news.up ? "Connected" : "Disconnected"}, {"site", news.site}, {"why", news.why}},
        (news.up ? "connected to " : "lost ") + news.site + ' ' + news.why);
  };
  bool is_begin = from == 0;  // then nothing was to be told before
  std::optional<Error> refused;
  node->client->on_complaint = [&](const Complaint& complaint) {
    const bool of_ours = complaint.what == "subscribe" && complaint.code == Errc::unauthorised;
    if (of_ours)
      refused = Error{complaint.code,
                      "this role may not watch events, which contain clinical data; use `vigie "
                      "incidents` or `vigie figures`"};
  };
  node->client->subscribe(
      Desk::all, LogIndex{from}, [&](bool gap, LogIndex cursor, const std::vector<Event>& events) {
        if (gap && !std::exchange(is_begin, false)) {
          tell(globals, {{"event", "Gap"}, {"index", cursor.value}},
               "events before index " + std::to_string(cursor.value) + " are no longer retained");
        }
        if (gap) return;  // what is open, and no event
        for (const Event& event : events) {
          if (count_max > 0 && told == count_max) return;
          const Json row = row_of(node->place, event);
          tell(globals, row, line_of(row));
          ++told;
        }
      });
  while (!is_stopped() && (count_max == 0 || told < count_max)) {
    if (const auto polled = node->client->poll(200_ms); !polled) return complain(polled.error());
    if (refused) return complain(*refused);
  }
  return Exit::ok;
}

}  // namespace

void add_watch(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand("watch",
                                  "print each event as it is applied\nOne line per event. "
                                  "Continues through failovers until interrupted.");
  auto from = std::make_shared<std::uint64_t>(0);
  auto count = std::make_shared<int>(0);
  verb->add_option("--from", *from, "events after this log index (default: from now on)");
  verb->add_option("--count", *count, "stop after this many events")->check(CLI::Range(0, INT_MAX));
  verb->callback([&, from, count] { code = watch(globals, *from, *count); });
}

}  // namespace vigie::cli
