// The listener's two small files in the node's data folder: the character set that each feed was
// seen to write, and a copy of the directory's report routes for offline checks.
//
// Neither is replicated or backed up, and a node works without them. Listener thread only.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "config/settings/recipients.hpp"
#include "messages/hl7/text/charset.hpp"

namespace vigie::door {

class FeedFiles {
 public:
  /// Reads what an earlier process stored. @param folder Empty: nothing is stored.
  explicit FeedFiles(std::filesystem::path folder);

  std::optional<hl7::Charset> learned(const std::string& feed) const;
  void learn(const std::string& feed, hl7::Charset charset);
  /// Writes the file if anything was learned since the last time. A failure is logged.
  void store_learned();
  /// Writes the file unless this process has already stored the same routes.
  void keep(const settings::ReportRoutes& routes);

 private:
  void replace(std::string_view name, const std::string& text) const;

  std::filesystem::path folder_;
  std::map<std::string, hl7::Charset> learned_;
  bool has_unstored_ = false;
  std::optional<settings::ReportRoutes> routes_;  ///< as last written
};

}  // namespace vigie::door
