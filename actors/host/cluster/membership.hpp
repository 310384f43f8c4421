// Members follow the directory: an administrator orders a site to come, to vote or to go
// (ChangeSite), apply() writes that down, and whoever leads proposes the configuration entries that
// are still missing, one at a time (design D2, D14). An order is never lost with a leader, and to
// give it twice is harmless.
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
  /// On a leader: changes that are ordered and would leave no majority that is up, in words; they
  /// are made once that is over. Empty: none.
  const std::string& waits() const { return waits_; }
  /// Who is to vote and has not this leader's log.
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
