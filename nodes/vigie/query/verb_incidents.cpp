// vigie incidents: what support has to look after; nothing clinical.
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/query/incident_text.hpp"
#include "nodes/vigie/query/status_problems.hpp"
#include "nodes/vigie/query/status_source.hpp"

namespace vigie::cli {
namespace {

struct IncidentsOptions {
  std::string who, centre;
};

int incidents(const Globals& globals, const IncidentsOptions& options) {
  const auto place = options.who.empty() ? open_place(globals) : place_of(globals, options.who);
  auto source =
      place ? ask_status(globals, *place, options.centre, globals.patience_s) : place.error();
  const auto got = source ? add_problems(globals, *source) : source.error();
  if (!got && got.error().code == Errc::bad_value) return complain(got.error()), Exit::usage;
  if (!got) return complain(got.error());
  if (globals.json) return print_json(to_json(*got)), Exit::ok;
  std::vector<std::string> lines = incident_lines(*got, source->status);
  if (!got->complete) lines.emplace_back("LIST CUT: at most 1,000 of each kind");
  if (!*got->in_service) {
    const replies::Status& shared = source->freshest().status;
    lines.push_back("NO SERVICE at " + *got->served_by +
                    (shared.in_service ? ": the shared room's part is from " + shared.served_by
                                       : ": this list may be outdated"));
  }
  if (lines.empty()) lines.emplace_back("no incident");
  for (const std::string& line : lines) print_line(line);
  return Exit::ok;
}

}  // namespace

void add_incidents(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "incidents",
      "list current incidents, undelivered urgent reports first\nOne line each for undelivered "
      "reports, refused orders, overdue exams, due waits, missing images, open tasks and the "
      "problems of "
      "`vigie status`. It shows no clinical data.");
  auto* options = set_handler(*verb, globals, code, incidents);
  add_person_option(*verb, options->who);
  verb->add_option("--centre", options->centre,
                   "ask only this centre (default: all that are needed)");
}

}  // namespace vigie::cli
