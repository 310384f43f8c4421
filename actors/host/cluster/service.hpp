// Whether a centre is in service: whether its own proposals commit and are applied there.
//
// An idle centre proposes nothing, so the node checks what a proposal would need. There is a leader
// that has committed in its term; that leader receives this node's frames; and this node has
// applied what the leader had committed a moment ago. Proposals that are under way must commit too.
// A follower passes these checks on the other centres' disks, so its own disk is checked as well.
//
// Each node reports its own finding in its status. The leader adds what only it can see and sends
// the list to all, so that every centre in service gives the same answer about the others.
#pragma once

#include <deque>
#include <vector>

#include "actors/host/base/halting.hpp"
#include "actors/host/base/proposals.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/cluster/peers.hpp"
#include "actors/host/cluster/service_problem.hpp"

namespace vigie::actors {

class Service : Part {
 public:
  Service(Shell& shell, const Peers& peers, const Halting& halting, const Proposals& proposals,
          Local local, Now now);

  ServiceProblem problem() const { return problem_; }
  ServiceProblem problem(SiteId site) const;
  NodeMode mode() const;
  /// The centre that relays between `site` and the leader; 0: none.
  SiteId relay_of(SiteId site) const;
  /// The leader, or most of the peers that are heard, do not listen to this node.
  bool is_refused() const { return is_refused_; }
  /// Out of service, except in the first moments after a start.
  bool is_cut_off() const { return is_cut_off_; }
  /// When this centre was last in service, or started.
  BootTime served_at() const { return served_at_; }
  /// Fills in what the peers are told about service.
  void report(codec::SiteStatus& status) const;

  /// A status of `site` has arrived, and the Raft messages of its frame are processed.
  void take_status(Now now, SiteId site);
  /// This node stood still: its peers had no chance to hear it or be heard.
  void excuse(Now now);
  /// Once a second.
  void housekeep(Now now);
  /// After each batch of inputs. @return true: a finding changed; send the status now.
  bool update(Now now);
  /// Logs the loss of the majority, with the missing centres, and its return.
  void log_majority(Now now);

 private:
  /// At time `at`, the leader had committed or appended up to `index`.
  struct Mark {
    BootTime at;
    LogIndex index;
  };
  Millis delay_max() const;
  void follow_leader(Now now);
  void add_mark(Now now, LogIndex index);
  const codec::SiteStatus* leader_status() const;
  codec::SiteService finding(SiteId site) const;
  ServiceProblem examine(Now now) const;
  bool reaches_leader(Now now) const;
  bool has_sound_quorum_elsewhere() const;
  ServiceProblem examine_peer(Now now, const PeerView& peer) const;
  bool examine_peers(Now now);
  void probe_stalled_disk(Now now);
  void note_cut_off(Now now);

  const Peers& peers_;
  const Halting& halting_;
  const Proposals& proposals_;
  Local local_;
  const BootTime started_at_;

  ServiceProblem problem_ = ServiceProblem::no_leader;
  bool is_refused_ = false;
  bool is_cut_off_ = false;
  bool is_loss_logged_ = false;
  BootTime served_at_;
  BootTime disk_probe_at_;

  SiteId leader_;  ///< the last one known
  Term term_;
  bool leads_ = false;
  BootTime led_at_;         ///< when a leader was last known
  BootTime trusted_from_;   ///< the leader gets a full timeout from then on to hear this node
  std::deque<Mark> marks_;  ///< not yet applied here
  BootTime current_at_;     ///< the time of the newest mark that is applied; 0: none counts

  std::vector<codec::SiteService> findings_;  ///< this node's own, about its peers
  bool are_findings_old_ = true;
};

}  // namespace vigie::actors
