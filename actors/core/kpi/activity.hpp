// Which centre reads which centre's exams, now and in the last hour, for the federation view.
// Counts only: nothing here identifies an exam, a hospital or a person. Child exams are in no flow.
#pragma once

#include <cstdint>
#include <deque>
#include <map>

#include "actors/core/kpi/figures.hpp"
#include "actors/core/room/state/state.hpp"

namespace vigie::kpi {

/// The readers who are logged in at one centre's posts.
struct ReaderCounts {
  std::uint32_t busy = 0;  ///< an exam is offered to them or held by them
  std::uint32_t free = 0;
  std::uint32_t paused = 0;  ///< away, resting or not yet available
  bool operator==(const ReaderCounts&) const = default;
};

struct CurrentReads {
  std::uint32_t count = 0;
  Urgency urgency = Urgency::p3;  ///< of the most urgent
  bool operator==(const CurrentReads&) const = default;
};

struct Activity {
  std::map<SiteId, ReaderCounts> readers;
  std::map<Flow, CurrentReads> reads;
};

/// Cost: linear in the sessions, however many exams wait.
Activity activity_of(const room::State& state);

/// Memory: one count for each minute and pair of centres.
class RecentReads {
 public:
  static constexpr std::int64_t retention_minutes = 60;
  static constexpr std::size_t latest_max = 12;

  struct Step {
    FedTime at;
    Flow flow;
    Urgency urgency = Urgency::p2;
    bool is_signed = false;  ///< false: the reading began
    bool operator==(const Step&) const = default;
  };

  /// Steps must come in the order of their times.
  void add(const Step& step);
  /// The exams signed in the current minute and the `retention_minutes - 1` before it.
  std::map<Flow, std::uint32_t> signed_exams(FedTime now) const;
  /// Newest first, whatever their age.
  const std::deque<Step>& latest() const { return latest_; }

 private:
  std::map<std::int64_t, std::map<Flow, std::uint32_t>> signed_by_minute_;
  std::deque<Step> latest_;
};

}  // namespace vigie::kpi
