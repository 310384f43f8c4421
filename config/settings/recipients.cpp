#include "config/settings/recipients.hpp"

#include <algorithm>
#include <fstream>
#include <map>
#include <sstream>

#include "config/settings/directory_file.hpp"
#include "messages/support/text.hpp"

namespace vigie::settings {
namespace {

std::vector<std::string> names_in(const std::string& text, char between) {
  std::vector<std::string> out;
  std::istringstream in(text);
  for (std::string name; std::getline(in, name, between);) out.push_back(name);
  return out;
}

RecipientFault not_a_recipient(const FeedSettings& feed, const ReportRoute& route) {
  std::vector<std::string> wanted = route.recipients;
  wanted.push_back(feed.name);
  return {feed.name, route.establishment,
          "feed " + feed.name + " has `results` but is not a recipient of " + route.establishment +
              ": it is sent no report, and exams are DELIVERED without it. Write recipients = [\"" +
              support::join(wanted, "\", \"") + "\"] in that [[establishment]] of the directory " +
              "and run `vigie directory apply`, or remove `results` from the feed"};
}

/// @param feed The feed of that name in this centre's settings; nullptr: it has none.
RecipientFault not_served(const std::string& recipient, const FeedSettings* feed,
                          const ReportRoute& route) {
  const bool has_no_address = feed != nullptr && !feed->results;
  const std::string cause = feed == nullptr  ? "this centre has no [[feed]] of that name"
                            : has_no_address ? "that [[feed]] has no `results`"
                                             : "that feed's `doors` leave out this centre";
  return {recipient, route.establishment,
          recipient + " is a recipient of " + route.establishment + ", but " + cause +
              ": this centre cannot send its reports. Give site.toml a feed of that name with " +
              "`results`, or correct `recipients` or `doors` in the directory",
          has_no_address || route.doors.size() == 1};
}

using FeedsByName = std::map<std::string_view, const FeedSettings*>;

void check_served(const FeedsByName& feeds, std::string_view site, const ReportRoute& route,
                  std::vector<RecipientFault>& out) {
  for (const std::string& recipient : route.recipients) {
    const auto at = feeds.find(recipient);
    const FeedSettings* feed = at == feeds.end() ? nullptr : at->second;
    const bool is_served =
        feed && feed->results && (feed->doors.empty() || std::ranges::count(feed->doors, site));
    if (!is_served) out.push_back(not_served(recipient, feed, route));
  }
}

}  // namespace

ReportRoutes routes_of(const Directory& directory) {
  ReportRoutes out;
  for (const Establishment& hospital : directory.establishments) {
    out.push_back({hospital.name, {}, hospital.recipients});
    for (const SiteId entry_node : hospital.doors) {
      if (const Site* site = directory.site(entry_node)) out.back().doors.push_back(site->name);
    }
  }
  return out;
}

std::string write_routes(const ReportRoutes& routes) {
  std::string out;
  for (const auto& [establishment, doors, recipients] : routes) {
    out += establishment + '\t' + support::join(doors, ",") + '\t' +
           support::join(recipients, ",") + '\n';
  }
  return out;
}

std::optional<ReportRoutes> load_routes(const SiteSettings& site) {
  std::ifstream in(site.data_dir / routes_file_name);
  ReportRoutes out;
  for (std::string line; std::getline(in, line);) {
    std::vector<std::string> cells = names_in(line, '\t');
    cells.resize(3);
    out.push_back({cells[0], names_in(cells[1], ','), names_in(cells[2], ',')});
  }
  if (!out.empty()) return out;
  if (site.directory_file.empty()) return std::nullopt;
  const auto directory = load_directory(site.directory_file);
  return directory ? std::optional(routes_of(*directory)) : std::nullopt;
}

std::vector<RecipientFault> recipient_faults(const std::vector<FeedSettings>& feeds,
                                             std::string_view site, const ReportRoutes& routes) {
  FeedsByName by_name;
  std::map<std::string_view, std::vector<const FeedSettings*>> expect_reports;  // by establishment
  for (const FeedSettings& feed : feeds) {
    by_name.emplace(feed.name, &feed);
    if (!feed.results || feed.trial) continue;
    for (const std::string& name : feed.establishments) expect_reports[name].push_back(&feed);
  }
  std::vector<RecipientFault> out;
  for (const ReportRoute& route : routes) {
    for (const FeedSettings* feed : expect_reports[route.establishment]) {
      if (!std::ranges::contains(route.recipients, feed->name))
        out.push_back(not_a_recipient(*feed, route));
    }
    if (std::ranges::count(route.doors, site)) check_served(by_name, site, route, out);
  }
  return out;
}

}  // namespace vigie::settings
