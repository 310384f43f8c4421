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
    std::cout << "look at: " << field(r, "agreement") << " asks for " << field(r, "readers_min")
              << " readers, on the roster: " << field(r, "readers") << '\n';
  }
  std::cout << (got->value("binds", false)
                    ? "now: who is not on it is offered nothing"
                    : "now: nobody is on the roster, whoever sits down is offered exams")
            << '\n';
  return Exit::ok;
}

}  // namespace

void add_roster(CLI::App& app, Globals& globals, int& code) {
  auto* verb =
      app.add_subcommand("roster",
                         "who is on guard when, and who did not come\nA row for each shift that is "
                         "under way or begins soon. `vigie duty` and `vigie lead` change them.");
  auto who = std::make_shared<std::string>();
  verb->add_option("--person", *who, "as whom: id or name (default: the client file's own)");
  auto days = std::make_shared<unsigned>(1);
  verb->add_option("--days", *days, "those that begin within so many days (default: 1)")
      ->check(CLI::Range(1, 366));
  verb->callback([&, who, days] { code = roster(globals, *who, *days); });
}

}  // namespace vigie::cli
