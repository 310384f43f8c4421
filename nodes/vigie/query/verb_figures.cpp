// vigie figures: counts of an area, for its health agency; never an exam.
#include <fmt/core.h>

#include "messages/replies/statistics.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/common/options.hpp"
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
  const auto node = open_connection(globals, options.who);
  if (!node) return complain(node.error());
  const Directory directory = node->place.directory.value_or(Directory{});
  const auto got =
      ask(globals, *node->client, QueryKind::aggregates, area_in(directory, options.area));
  if (!got && got.error().code == Errc::not_found && !options.area.empty()) {
    return no_such_area(directory, options.area);
  }
  if (!got) return complain(got.error());
  if (globals.json) return print_json(*got), Exit::ok;
  std::vector<std::vector<std::string>> rows = {{"URG", "REQUESTS", "OPEN", "REPORTED", "REFUSED",
                                                 "CANCELLED", "READ IN AREA", "MEAN MINUTES"}};
  const auto reply = replies::read<replies::AreaFigures>(*got);
  for (const auto& [urgency, row] : reply.classes) {
    rows.push_back({std::string(name_of(urgency)), text_of(row.requests), text_of(row.open),
                    text_of(row.reported), text_of(row.refused), text_of(row.cancelled),
                    text_of(row.read_in_area),
                    row.mean_minutes ? std::to_string(*row.mean_minutes) : ""});
  }
  print_line(fmt::format("{}, establishments: {}", reply.area.empty() ? "all areas" : reply.area,
                         reply.establishments));
  print_table(rows);
  return Exit::ok;
}

}  // namespace

void add_figures(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "figures",
      "count an area's exams by urgency, for its health agency\nCovers the exams in the waiting "
      "room. Counts from 1 to 4 are shown as \"<5\". An agency sees only its own area.");
  auto* options = set_handler(*verb, globals, code, figures);
  verb->add_option("AREA", options->area, "name or id of the area (default: all areas)");
  add_person_option(*verb, options->who);
}

}  // namespace vigie::cli
