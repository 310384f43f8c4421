#include "nodes/mllp/feed_warnings.hpp"

#include "config/settings/recipients.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::door {
namespace {

void add_feed_warnings(const settings::FeedSettings& feed, const std::string& site,
                       const Directory& directory, std::set<FeedWarning>& out) {
  bool has_hospital = false;
  for (const std::string& name : feed.establishments) {
    if (directory.establishment_named(name)) {
      has_hospital = true;
      continue;
    }
    out.insert(
        {FeedWarning::Kind::incomplete, feed.name, name,
         "the directory has no such [[establishment]], so its messages are not accepted: add "
         "it, or correct the feed's `establishments`"});
  }
  if (feed.engine && directory.engine(feed.engine->name) == nullptr) {
    out.insert({FeedWarning::Kind::incomplete, feed.name, feed.establishments.front(),
                "the directory has no [[engine]] named " + feed.engine->name +
                    ", so its results are refused: add it, or correct the feed's `engine`"});
  }
  if (!has_hospital || hospital::is_door(feed, directory, site)) return;
  out.insert({FeedWarning::Kind::inactive, feed.name, feed.establishments.front(),
              "the directory does not list " + site +
                  " in this hospital's `doors`, so this node refuses the feed's connections"});
}

void log_feed_warning(const FeedWarning& warning, std::uint32_t directory_version) {
  using Kind = FeedWarning::Kind;
  const auto level = warning.kind == Kind::inactive             ? telemetry::log_info
                     : warning.kind == Kind::reports_not_routed ? telemetry::log_error
                                                                : telemetry::log_warning;
  level(warning.kind == Kind::inactive     ? "feed_inactive"
        : warning.kind == Kind::incomplete ? "feed_incomplete"
                                           : "reports_not_routed",
        {{"feed", warning.feed},
         {"establishment", warning.establishment},
         {"directory", directory_version},
         {"advice", warning.advice}});
}

}  // namespace

std::set<FeedWarning> feed_warnings(const std::vector<settings::FeedSettings>& feeds,
                                    const std::string& site, const Directory& directory) {
  std::set<FeedWarning> out;
  if (directory.sites.empty()) return out;  // the node has no directory yet
  for (const settings::FeedSettings& feed : feeds) {
    if (hospital::may_listen(feed, site)) add_feed_warnings(feed, site, directory, out);
  }
  for (const auto& fault :
       settings::recipient_faults(feeds, site, settings::routes_of(directory))) {
    out.insert({fault.is_error ? FeedWarning::Kind::reports_not_routed
                               : FeedWarning::Kind::routed_elsewhere,
                fault.feed, fault.establishment, fault.text});
  }
  return out;
}

void FeedWarningLog::set(std::set<FeedWarning> warnings, std::uint32_t directory_version) {
  std::erase_if(logged_, [&](const FeedWarning& old) { return warnings.erase(old) == 0; });
  unlogged_ = std::move(warnings);
  directory_version_ = directory_version;
  confirm();
}

void FeedWarningLog::confirm() {
  if (unlogged_.empty() || std::exchange(is_confirming_, true)) return;
  lookup_.catch_up([this, inbox = inbox_](Errc code) {
    inbox->post([this, code] {  // behind every directory that the node applied before the barrier
      is_confirming_ = false;
      if (code == Errc::ok) log_new();
    });
  });
}

void FeedWarningLog::log_new() {
  for (const FeedWarning& warning : unlogged_) log_feed_warning(warning, directory_version_);
  logged_.merge(unlogged_);
}

}  // namespace vigie::door
