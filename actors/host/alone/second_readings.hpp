// From a centre's first contact until its hand-over, tells the shared room which exams need no
// reading there, and renews these claims before they expire.
#pragma once

#include <set>
#include <utility>
#include <vector>

#include "actors/core/room/local_room.hpp"
#include "actors/host/base/shell.hpp"

namespace vigie::actors {

class LocalClaims {
 public:
  /// Also how soon an order is claimed that reaches the shared room only afterwards.
  static constexpr Millis renew_after = 10_s;
  static constexpr std::size_t claims_per_entry = 256;

  /// @param shared Proposes to the shared room, which may answer after the local one has closed.
  explicit LocalClaims(Local shared) : shared_(std::move(shared)) {}
  LocalClaims(const LocalClaims&) = delete;
  LocalClaims& operator=(const LocalClaims&) = delete;

  /// @return true if it has proposed something.
  bool work(Now now, const room::Room& local, bool has_leader);

 private:
  void propose(Now now, const std::vector<room::LocalClaim>& claims);

  Local shared_;
  std::pair<std::uint64_t, LogIndex> scanned_;  ///< the local room and its index
  std::set<std::pair<ExamId, PersonId>> sent_;
  BootTime renew_at_;
  std::size_t in_flight_ = 0;
};

}  // namespace vigie::actors
