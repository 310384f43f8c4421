// Checks that a centre's feeds and the directory agree on where reports go.
//
// The room owes a report to the `recipients` of its establishment and to nobody else. A feed with
// `results` that is not one of them gets nothing, while its exams count as delivered.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "config/settings/settings.hpp"
#include "messages/types/directory.hpp"

namespace vigie::settings {

/// What the directory says about the reports of one establishment, all by name.
struct ReportRoute {
  std::string establishment;
  std::vector<std::string> doors, recipients;
  bool operator==(const ReportRoute&) const = default;
};
using ReportRoutes = std::vector<ReportRoute>;
ReportRoutes routes_of(const Directory& directory);

/// A node copies the routes of the live directory into this file of its data folder, so that
/// offline checks need neither a key nor the journal.
inline constexpr std::string_view routes_file_name = "report-routes";
/// One line for each establishment: its name, doors and recipients, separated by tabs.
std::string write_routes(const ReportRoutes& routes);
/// The node's copy; before its first start, those of the site's founding directory.
/// @return nullopt if neither can be read.
std::optional<ReportRoutes> load_routes(const SiteSettings& site);

struct RecipientFault {
  std::string feed, establishment;
  std::string text;  ///< the consequence and the remedy
  /// False: this centre cannot send the reports, but another listed centre may.
  bool is_error = true;
};
/// Feeds in trial and establishments that the directory lacks are not judged.
/// @param site The centre's name.
std::vector<RecipientFault> recipient_faults(const std::vector<FeedSettings>& feeds,
                                             std::string_view site, const ReportRoutes& routes);

}  // namespace vigie::settings
