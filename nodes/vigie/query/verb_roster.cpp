// vigie roster: who is on guard when, as it stands, and who did not come.
#include <CLI/CLI.hpp>
#include <iostream>
#include <nlohmann/json.hpp>

#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/text/shifts.hpp"

namespace vigie::cli {
namespace {

int roster(const Globals& globals, const std::string& who, unsigned days) {
  const auto got = look(globals, who, QueryKind::roster, std::to_string(days));
  if (!got) return complain(got.error());
  if (globals.json) return std::cout << got->dump(2) << '\n', Exit::ok;
  std::vector<std::vector<std::string>> rows = {{"READER", "SITE", "FROM", "UNTIL", "STATE"}};
  for (const Json& r : got->value("shifts", Json::array())) {
    const Shift shift = shift_in(r);
    const auto shown = [](UtcTime at) { return clock_text(at) + ' ' + zone_text(at); };
    rows.push_back({field(r, "reader"), field(r, "site"), shown(shift.from), shown(shift.until),
                    field(r, "state")});
  }
  if (rows.size() > 1) print_table(rows);
  for (const Json& r : got->value("understaffed", Json::array())) {
    std::cout << "problem: " << field(r, "agreement") << " requires " << field(r, "readers_min")
              << " readers; the roster has " << field(r, "readers") << '\n';
  }
  std::cout << (got->value("binds", false)
                    ? "the roster applies now: only readers on it are offered exams"
                    : "the roster is empty now: every logged-in reader is offered exams")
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
  verb->add_option("--person", *who,
                   "act as this person: id or name (default: the client file's owner)");
  auto days = std::make_shared<unsigned>(1);
  verb->add_option("--days", *days, "include shifts that start within this many days (default: 1)")
      ->check(CLI::Range(1, 366));
  verb->callback([&, who, days] { code = roster(globals, *who, *days); });
}

}  // namespace vigie::cli
