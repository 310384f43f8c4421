// vigie roster: who is on guard when, as it stands, and who did not come.
#include <fmt/core.h>

#include <iostream>

#include "config/settings/centre_zones.hpp"
#include "messages/replies/roster.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/text/shifts.hpp"

namespace vigie::cli {
namespace {

void print_shifts(const Directory& directory, const std::vector<replies::ShiftRow>& shifts) {
  auto zones = settings::centre_zones(directory);
  std::vector<std::vector<std::string>> rows = {
      {"READER", "SITE", "FROM", "UNTIL", "ZONE", "STATE"}};
  for (const replies::ShiftRow& r : shifts) {
    const std::string& zone = zones[r.site_id];
    rows.push_back({r.reader, r.site, clock_text(r.from, zone), clock_text(r.until, zone), zone,
                    r.extras.name("state", r.state)});
  }
  if (rows.size() > 1) print_table(rows);
}

std::string nobody_on_shift_text(const Directory& directory) {
  const std::string text = "nobody is on shift now, so every logged-in reader is offered exams; ";
  const Shift* next = next_shift(directory, utc_now());
  if (!next) return text + "no later shift is published";
  const std::string zone = zone_of_centre(directory, next->site);
  return text + "the next shift begins " + clock_text(next->from, zone) + " (" + zone +
         "), and --days lists more";
}

int roster(const Globals& globals, const std::string& who, unsigned days) {
  const auto node = open_connection(globals, who);
  if (!node) return complain(node.error());
  const auto got =
      ask<replies::ShiftList>(globals, *node->client, QueryKind::roster, std::to_string(days));
  if (!got) return complain(got.error());
  if (globals.json) return print_json(to_json(*got)), Exit::ok;
  const auto directory = fetch_directory(globals, *node->client, false);
  if (!directory) return complain(directory.error());
  print_shifts(*directory, got->shifts);
  for (const replies::UnderstaffedAgreement& row : got->understaffed) {
    print_line(fmt::format("problem: {} requires {} {}; the roster has {}", row.agreement,
                           row.readers_min, row.readers_min == 1 ? "reader" : "readers",
                           row.readers));
  }
  std::cout << (got->binds ? "the roster applies now: only readers on it are offered exams"
                           : nobody_on_shift_text(*directory))
            << '\n';
  return Exit::ok;
}

}  // namespace

void add_roster(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "roster",
      "show the readers' shifts and absences\nOne row for each current or "
      "upcoming shift. Change shifts with `vigie duty` or `vigie lead`, or import them.");
  auto who = std::make_shared<std::string>();
  add_person_option(*verb, *who);
  auto days = std::make_shared<unsigned>(1);
  verb->add_option("--days", *days, "include shifts that start within this many days (default: 1)")
      ->check(CLI::Range(1, 366));
  verb->callback([&, who, days] { code = roster(globals, *who, *days); });
}

}  // namespace vigie::cli
