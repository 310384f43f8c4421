// During a cut, the same exam can be read in a local room and in the shared one. LocalClaims
// prevents the second reading where there is still time, and LateReopenings reports those that took
// place.
#pragma once

#include <map>
#include <set>
#include <utility>
#include <vector>

#include "actors/core/room/rules/local_room.hpp"
#include "actors/host/host.hpp"

namespace vigie::actors {

/// From a centre's first contact until its hand-over, tells the shared room which exams need no
/// reading there, and renews these claims before they expire.
class LocalClaims {
 public:
  static constexpr Millis renew_after = 10_s;
  static constexpr std::size_t claims_per_entry = 256;

  /// @param shared Proposes to the shared room, which may answer after the local one has closed.
  explicit LocalClaims(Local shared) : shared_(std::move(shared)) {}
  LocalClaims(const LocalClaims&) = delete;
  LocalClaims& operator=(const LocalClaims&) = delete;

  /// @return true if it has proposed something.
  bool work(Now now, const room::Room& local, const Host& shared);

 private:
  void propose(Now now, const std::vector<room::LocalClaim>& claims);

  Local shared_;
  std::pair<std::uint64_t, LogIndex> scanned_;  ///< the local room and its index
  std::set<std::pair<ExamId, PersonId>> sent_;
  BootTime renew_at_, scan_at_;
  std::size_t in_flight_ = 0;
};

/// Only the archive knows who read a closed exam. When a cut has brought it a second report, the
/// leader reopens it, and the room then notifies both readers as for any late report.
class LateReopenings {
 public:
  /// After a failure, as when this node's archive lacks the exam.
  static constexpr Millis retry_after = 15_s;
  static constexpr std::size_t per_second_max = 16;

  explicit LateReopenings(Local propose) : propose_(std::move(propose)) {}
  LateReopenings(const LateReopenings&) = delete;
  LateReopenings& operator=(const LateReopenings&) = delete;

  /// At the leader only. @return true if it has proposed something.
  bool work(Now now, const room::State& shared);

 private:
  Local propose_;
  BootTime scan_at_;
  std::map<ExamId, BootTime> retry_at_;
};

}  // namespace vigie::actors
