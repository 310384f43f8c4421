// Raft's membership follows the directory. An administrator adds, promotes or removes a site
// (ChangeSite), apply() records it, and the leader proposes the missing configuration entries one
// at a time (D2, D14). A change therefore survives a change of leader, and can be repeated safely.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/core/replica/members.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/cluster/leadership_transfer.hpp"
#include "actors/host/cluster/peers.hpp"

namespace vigie::actors {

class MembershipChanges : Part {
 public:
  MembershipChanges(Shell& shell, const Peers& peers, LeadershipTransfer& leadership_transfer)
      : Part(shell), peers_(peers), leadership_transfer_(leadership_transfer) {}

  /// By a leader.
  void order(Now now);
  void end_leadership() { waits_.clear(); }
  /// On the leader: a description of the changes that wait because they would leave no live quorum.
  /// Empty: none.
  const std::string& waits() const { return waits_; }
  /// The intended voters that lack this leader's log.
  std::vector<SiteId> missing_voters() const;

 private:
  std::optional<replica::MemberChange> pending_change_for(const Site& site) const;
  std::vector<replica::MemberChange> pending_changes() const;
  bool is_known_to_all(const replica::MemberChange& change) const;
  bool leaves_enough(Now now, const replica::MemberChange& change) const;
  bool may_vote(SiteId site) const;
  void make(Now now, const replica::MemberChange& change);
  std::string describe_change(const replica::MemberChange& change) const;

  const Peers& peers_;
  LeadershipTransfer& leadership_transfer_;
  std::string waits_;
};

}  // namespace vigie::actors
