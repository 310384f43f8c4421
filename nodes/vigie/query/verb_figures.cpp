// vigie figures: counts of an area, for its health agency; never an exam.
#include <CLI/CLI.hpp>
#include <iostream>
#include <nlohmann/json.hpp>

#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/common/text_input.hpp"

namespace vigie::cli {
namespace {

struct FiguresWish {
  std::string area, who;
};

/// The area of that name, however it is written; what the directory does not know stays.
std::string area_in(const Directory& directory, const std::string& typed) {
  for (const Area& area : directory.areas) {
    if (slug(area.name) == slug(typed)) return area.name;
  }
  return typed;
}

int no_such_area(const Directory& directory, const std::string& typed) {
  std::string all;
  for (const Area& area : directory.areas) all += (all.empty() ? "" : ", ") + area.name;
  complain({Errc::bad_value, '"' + typed + "\" is not an area; the areas are: " + all});
  return Exit::usage;
}

int figures(const Globals& globals, const FiguresWish& options) {
  const auto place = open_place(globals);
  if (!place) return complain(place.error());
  const Directory directory = place->directory.value_or(Directory{});
  const auto got =
      look(globals, options.who, QueryKind::aggregates, area_in(directory, options.area));
  if (!got && got.error().code == Errc::not_found && !options.area.empty()) {
    return no_such_area(directory, options.area);
  }
  if (!got) return complain(got.error());
  if (globals.json) return std::cout << got->dump(2) << '\n', Exit::ok;
  std::vector<std::vector<std::string>> rows = {{"URG", "REQUESTS", "OPEN", "REPORTED", "REFUSED",
                                                 "CANCELLED", "READ IN AREA", "MEAN MINUTES"}};
  const Json classes = got->value("classes", Json::object());
  for (const auto& [urgency, r] : classes.items()) {
    rows.push_back({urgency, field(r, "requests"), field(r, "open"), field(r, "reported"),
                    field(r, "refused"), field(r, "cancelled"), field(r, "read_in_area"),
                    field(r, "mean_minutes")});
  }
  const std::string area = field(*got, "area");
  std::cout << (area.empty() ? "all areas" : area)
            << ", establishments: " << field(*got, "establishments") << '\n';
  print_table(rows);
  return Exit::ok;
}

}  // namespace

void add_figures(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "figures",
      "count an area's exams by urgency, for its health agency\nCovers the exams in the waiting "
      "room. Counts from 1 to 4 are shown as \"<5\". An agency sees only its own area.");
  auto options = std::make_shared<FiguresWish>();
  verb->add_option("AREA", options->area, "name or id of the area (default: all areas)");
  verb->add_option("--person", options->who,
                   "act as this person: id or name (default: the client file's owner)");
  verb->callback([&, options] { code = figures(globals, *options); });
}

}  // namespace vigie::cli
