// Logs the points on which this centre's feeds and the directory disagree.
//
// A node that starts or catches up passes through old directories, which may lack a hospital that
// was added since. A disagreement is therefore logged only after a read barrier has confirmed that
// the directory is current, and only once while it lasts.
#pragma once

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "config/settings/feed_settings.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/node/exam_lookup.hpp"
#include "nodes/hospital/inbox.hpp"

namespace vigie::door {

struct FeedWarning {
  enum class Kind {
    inactive,           ///< feed_inactive: this centre is not one of the feed's `doors`
    incomplete,         ///< feed_incomplete: the directory lacks one of its hospitals
    routed_elsewhere,   ///< reports_not_routed, but another centre may send them
    reports_not_routed  ///< reports_not_routed
  };
  Kind kind;
  std::string feed, establishment, advice;
  auto operator<=>(const FeedWarning&) const = default;
};

/// @param site This centre's name.
std::set<FeedWarning> feed_warnings(const std::vector<settings::FeedSettings>& feeds,
                                    const std::string& site, const Directory& directory);

/// On the listener's thread. `lookup` must outlive it.
class FeedWarningLog {
 public:
  FeedWarningLog(ExamLookup& lookup, std::shared_ptr<hospital::Inbox> inbox)
      : lookup_(lookup), inbox_(std::move(inbox)) {}

  void set(std::set<FeedWarning> warnings, std::uint32_t directory_version);
  /// Starts the barrier if a warning is not logged yet. Call it each second, to repeat a failed
  /// one.
  void confirm();

 private:
  void log_new();

  ExamLookup& lookup_;
  std::shared_ptr<hospital::Inbox> inbox_;
  std::set<FeedWarning> logged_, unlogged_;
  std::uint32_t directory_version_ = 0;
  bool is_confirming_ = false;
};

}  // namespace vigie::door
