#include "nodes/vigie/query/audit_sources.hpp"

#include <algorithm>
#include <iostream>
#include <map>
#include <memory>
#include <optional>

#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/query/status_source.hpp"

namespace vigie::cli {
namespace {

using SharedClients = std::map<std::string, std::shared_ptr<client::Client>>;

Result<audit::Page> ask_for_page(const Globals& globals, client::Client& client,
                                 const audit::PageRequest& request) {
  const auto got = std::make_shared<std::optional<QueryReply>>();  // the reply may come too late
  client.query(QueryKind::audit, audit::to_json(request),
               [got](const QueryReply& reply) { *got = reply; });
  if (!client.poll_until([&] { return got->has_value(); }, 1_s * globals.patience_s)) {
    return Error{Errc::timeout, "no reply in " + std::to_string(globals.patience_s) + " s"};
  }
  const QueryReply& reply = **got;
  if (reply.code == Errc::ok) return audit::parse_page(reply.json);
  if (reply.code == Errc::unknown_command) {
    return Error{reply.code, "its node is of a release without an audit trail"};
  }
  const Json details = Json::parse(reply.json, nullptr, false);
  const bool has_text = details.contains("error") && details["error"].is_string();
  return Error{reply.code, has_text ? details["error"].get<std::string>()
                                    : std::string(errc_info(reply.code).text)};
}

audit::Source node_source(const Globals& globals, const Place& place, const Site& site,
                          const SharedClients& clients) {
  if (const auto at = clients.find(site.name); at != clients.end()) {
    return {site.id, site.name, [&globals, client = at->second](const audit::PageRequest& request) {
              return ask_for_page(globals, *client, request);
            }};
  }
  const bool is_listed = std::ranges::any_of(
      place.client.centres, [&](const settings::Centre& c) { return c.site == site.name; });
  const Error why{Errc::unreachable,
                  is_listed ? "it does not answer" : "it is not in " + place.file.string()};
  return {site.id, site.name,
          [why](const audit::PageRequest&) { return Result<audit::Page>(why); }};
}

/// The newest, since a centre that is cut off may not know of a later centre or person.
Result<Directory> newest_directory(const Globals& globals, const SharedClients& clients) {
  Result<Directory> newest = Error{Errc::unreachable, "no centre answers"};
  for (const auto& [name, client] : clients) {
    auto directory = fetch_directory(globals, *client, false);
    if (!newest || (directory && directory->version > newest->version))
      newest = std::move(directory);
  }
  return newest;
}

}  // namespace

Result<AuditSources> open_audit_sources(const Globals& globals,
                                        const std::vector<std::string>& folders) {
  const auto place = open_place(globals);
  if (!place) return place.error();
  std::vector<std::string> names;
  for (const settings::Centre& centre : place->client.centres) names.push_back(centre.site);
  SharedClients clients;
  for (CentreReply& reply : ask_each(globals, *place, names, QueryKind::status)) {
    const std::string name = reply.client->welcome().site_name;
    clients[name] = std::move(reply.client);
  }
  if (clients.empty()) {  // this attempt explains why
    auto client = connect(globals, *place);
    if (!client) return client.error();
    const std::string name = (*client)->welcome().site_name;
    clients[name] = std::move(*client);
  }
  auto directory = newest_directory(globals, clients);
  if (!directory) return directory.error();

  std::map<std::string, std::filesystem::path> copies;
  for (const std::string& folder : folders) {
    const std::size_t equals = folder.find('=');
    if (equals == std::string::npos || !directory->site_named(folder.substr(0, equals))) {
      return bad_value("--files takes CENTRE=FOLDER with a centre of the directory, not \"" +
                       folder + '"');
    }
    copies[folder.substr(0, equals)] = folder.substr(equals + 1);
  }
  AuditSources sources{place->client.federation, std::move(*directory), {}};
  for (const Site& site : sources.directory.sites) {
    if (const auto copy = copies.find(site.name); copy != copies.end()) {
      sources.trails.push_back(
          {site.id, site.name, [folder = copy->second](const audit::PageRequest& request) {
             return audit::read_page(folder, request, 0);
           }});
    } else if (site.membership != Membership::removed) {
      sources.trails.push_back(node_source(globals, *place, site, clients));
    } else {
      std::cerr << "vigie: " << site.name
                << " has left the federation. To include its trail, pass --files " << site.name
                << "=FOLDER\n";
    }
  }
  return sources;
}

}  // namespace vigie::cli
