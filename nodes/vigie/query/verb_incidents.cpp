// vigie incidents: what support has to look after; nothing clinical.
#include <CLI/CLI.hpp>

#include "nodes/vigie/query/incident_text.hpp"
#include "nodes/vigie/query/status_problems.hpp"
#include "nodes/vigie/query/status_source.hpp"

namespace vigie::cli {
namespace {

struct IncidentsOptions {
  std::string who, centre;
};

/// Reports signed at a centre that is out of service are known only there, so those centres are
/// asked too.
void add_stored_reports(const Globals& globals, const Place& place, const replies::Status& status,
                        replies::Incidents& incidents) {
  std::vector<std::string> centres;
  for (const replies::CentreStatus& row : status.sites) {
    const bool may_store = !is_in_service(status) || !is_in_service(row);
    if (may_store && row.site != status.served_by) {
      centres.push_back(row.site);
    }
  }
  for (const CentreReply& reply : ask_each(globals, place, centres, QueryKind::incidents)) {
    auto other = replies::read<replies::Incidents>(reply.json);
    for (replies::StoredIncident& row : other.kept) {
      row.site = reply.client->welcome().site_name;
      incidents.kept.push_back(std::move(row));
    }
  }
}

Result<replies::Incidents> ask_for_incidents(const Globals& globals,
                                             const IncidentsOptions& options) {
  const auto place = options.who.empty() ? open_place(globals) : place_of(globals, options.who);
  if (!place) return place.error();
  const auto source = ask_status(globals, *place, options.centre);
  if (!source) return source.error();
  auto got = ask<replies::Incidents>(globals, *source->client, QueryKind::incidents);
  if (!got) return got;
  replies::Incidents& incidents = *got;
  incidents.served_by = source->status.served_by;
  incidents.in_service = is_in_service(source->status);
  for (replies::StoredIncident& row : incidents.kept) row.site = source->status.served_by;
  if (options.centre.empty()) add_stored_reports(globals, *place, source->status, incidents);
  return got;
}

int incidents(const Globals& globals, const IncidentsOptions& options) {
  const auto got = ask_for_incidents(globals, options);
  if (!got && got.error().code == Errc::bad_value) return complain(got.error()), Exit::usage;
  if (!got) return complain(got.error());
  if (globals.json) return print_json(to_json(*got)), Exit::ok;
  std::vector<std::string> lines = incident_lines(*got);
  if (!got->complete) lines.emplace_back("LIST CUT: at most 1,000 of each kind");
  if (!*got->in_service) {
    lines.push_back("NO SERVICE at " + *got->served_by + ": this list may be outdated");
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
      "reports, refused orders, centres that are out of service, overdue exams, missing images and "
      "open tasks. It "
      "shows no clinical data.");
  auto options = std::make_shared<IncidentsOptions>();
  verb->add_option("--person", options->who,
                   "act as this person: id or name (default: the client file's owner)");
  verb->add_option("--centre", options->centre,
                   "ask only this centre (default: the first that is in service)");
  verb->callback([&, options] { code = incidents(globals, *options); });
}

}  // namespace vigie::cli
