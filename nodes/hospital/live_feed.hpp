// A feed as the door's thread has it: its settings, and what the directory makes of them.
#pragma once

#include <chrono>
#include <deque>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "actors/core/delivery/local_clock.hpp"
#include "config/settings/feed_settings.hpp"
#include "messages/hl7/syntax/ack.hpp"
#include "messages/hl7/syntax/feed.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::hospital {

/// The monotonic clock of the MLLP listener, as a BootTime.
inline BootTime steady_now() {
  const auto since = std::chrono::steady_clock::now().time_since_epoch();
  return {std::chrono::duration_cast<std::chrono::milliseconds>(since).count()};
}

inline UtcTime utc_now() {
  const auto since = std::chrono::system_clock::now().time_since_epoch();
  return {std::chrono::duration_cast<std::chrono::milliseconds>(since).count()};
}

struct LiveFeed {
  settings::FeedSettings settings;
  /// None until a directory names this centre as one of its doors, and knows its hospitals.
  std::optional<hl7::Feed> feed;
  /// Why `feed` is empty. busy: there is no directory yet; unknown_establishment: it has none of
  /// the feed's hospitals; bad_configuration: it does not list this centre in their `doors`.
  Errc why_inactive = Errc::busy;
  delivery::LocalClock clock;            ///< of its first hospital
  BootTime last_message = steady_now();  ///< or the door's start
  std::set<std::string> new_names;       ///< of its hospital, told to support
  bool is_listening = true;
  std::set<std::string> hospitals;  ///< the names of those that the directory has
  /// The last cancels that were taken, and what was answered: one that comes again is of the order
  /// that it ended, not of what was asked for since.
  std::deque<std::pair<std::string, hl7::Taken>> cancels;
  std::function<void(const Exam&)> answer_directly;  ///< see OrderRun::Context

  /// Can it be told that an exam is refused, or not cancelled?
  bool can_tell() const {
    return settings.results.has_value() && settings.refusal == FeedRefusal::message;
  }
};

}  // namespace vigie::hospital
