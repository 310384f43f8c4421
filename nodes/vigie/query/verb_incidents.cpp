// vigie incidents: what support has to look after; nothing clinical.
#include <CLI/CLI.hpp>
#include <iostream>
#include <nlohmann/json.hpp>

#include "nodes/vigie/common/look.hpp"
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
void add_stored_reports(const Globals& globals, const Place& place, const Json& status,
                        Json& incidents) {
  std::vector<std::string> centres;
  for (const Json& row : status.value("sites", Json::array())) {
    const bool may_store = !is_in_service(status) || !service_problem(row).empty();
    if (may_store && field(row, "site") != field(status, "served_by")) {
      centres.push_back(field(row, "site"));
    }
  }
  for (const CentreReply& reply : ask_each(globals, place, centres, QueryKind::incidents)) {
    for (Json row : reply.json.value("kept", Json::array())) {
      row["site"] = reply.client->welcome().site_name;
      incidents["kept"].push_back(std::move(row));
    }
  }
}

Result<Json> ask_for_incidents(const Globals& globals, const IncidentsOptions& options) {
  const auto place = options.who.empty() ? open_place(globals) : place_of(globals, options.who);
  if (!place) return place.error();
  const auto source = ask_status(globals, *place, options.centre);
  if (!source) return source.error();
  auto got = ask(globals, *source->client, QueryKind::incidents, {});
  if (!got) return got;
  Json& incidents = *got;
  incidents["served_by"] = field(source->json, "served_by");
  incidents["in_service"] = is_in_service(source->json);
  for (Json& row : incidents["kept"]) row["site"] = field(source->json, "served_by");
  if (options.centre.empty()) add_stored_reports(globals, *place, source->json, incidents);
  return got;
}

int incidents(const Globals& globals, const IncidentsOptions& options) {
  const auto got = ask_for_incidents(globals, options);
  if (!got && got.error().code == Errc::bad_value) return complain(got.error()), Exit::usage;
  if (!got) return complain(got.error());
  if (globals.json) return std::cout << got->dump(2) << '\n', Exit::ok;
  std::vector<std::string> lines = incident_lines(*got);
  if (!got->value("complete", true)) lines.emplace_back("LIST CUT: at most 1,000 of each kind");
  if (!got->value("in_service", true)) {
    lines.push_back("NO SERVICE at " + field(*got, "served_by") + ": this list may be outdated");
  }
  if (lines.empty()) lines.emplace_back("no incident");
  for (const std::string& line : lines) std::cout << line << '\n';
  return Exit::ok;
}

}  // namespace

void add_incidents(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "incidents",
      "list current incidents, undelivered urgent reports first\nOne line each for undelivered "
      "reports, centres that are out of service, overdue exams, missing images and open tasks. It "
      "shows no clinical data.");
  auto options = std::make_shared<IncidentsOptions>();
  verb->add_option("--person", options->who,
                   "act as this person: id or name (default: the client file's owner)");
  verb->add_option("--centre", options->centre,
                   "ask only this centre (default: the first that is in service)");
  verb->callback([&, options] { code = incidents(globals, *options); });
}

}  // namespace vigie::cli
