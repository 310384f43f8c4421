#include "nodes/mllp/feed_files.hpp"

#include <fstream>
#include <utility>

#include "ops/telemetry/log.hpp"
#include "storage/files/files.hpp"

namespace vigie::door {
namespace {

/// One line for each feed: its name, a tab, and the set as MSH-18 names it.
constexpr std::string_view charsets_file_name = "feed-charsets";

}  // namespace

FeedFiles::FeedFiles(std::filesystem::path folder) : folder_(std::move(folder)) {
  if (folder_.empty()) return;
  std::ifstream in(folder_ / charsets_file_name);
  for (std::string feed, name; std::getline(in, feed, '\t') && std::getline(in, name);) {
    if (const auto charset = hl7::charset_of(name)) learned_[feed] = *charset;
  }
}

std::optional<hl7::Charset> FeedFiles::learned(const std::string& feed) const {
  const auto at = learned_.find(feed);
  return at == learned_.end() ? std::nullopt : std::optional(at->second);
}

void FeedFiles::learn(const std::string& feed, hl7::Charset charset) {
  if (learned(feed) == charset) return;
  learned_[feed] = charset;
  has_unstored_ = true;
}

void FeedFiles::store_learned() {
  if (!std::exchange(has_unstored_, false)) return;
  std::string text;
  for (const auto& [name, set] : learned_) {
    text += name + '\t' + std::string(hl7::name_of(set)) + '\n';
  }
  replace(charsets_file_name, text);
}

void FeedFiles::keep(const settings::ReportRoutes& routes) {
  if (std::exchange(routes_, routes) == routes) return;
  replace(settings::routes_file_name, settings::write_routes(routes));
}

/// Not synced: the listener must not wait for a slow disk, and both files are written again.
void FeedFiles::replace(std::string_view name, const std::string& text) const {
  if (folder_.empty()) return;
  const std::filesystem::path file = folder_ / name;
  if (!files::replace(file, text, {.permissions = std::nullopt, .is_synced = false})) {
    telemetry::log_warning("file_not_written", {{"file", file.string()}});
  }
}

}  // namespace vigie::door
