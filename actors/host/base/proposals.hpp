// From a command to the log: stamped by the leader, sent on by everyone else, asked again when the
// leader changes. Asking twice is harmless: every command is idempotent (design D6).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "actors/host/base/halting.hpp"
#include "actors/host/base/shell.hpp"

namespace vigie::actors {

/// A command on its way, and who waits for its answer.
struct Pending {
  Connection connection = 0;  ///< 0: from this node itself
  SessionId session;
  Incarnation incarnation;
  RequestNo request;
  std::string proposal;
  std::uint32_t checksum = 0;      ///< of `proposal`
  std::uint64_t content_hash = 0;  ///< the client's
  BootTime since;
  BootTime sent;
  SiteId sent_to;
  Term sent_in;
  std::function<void(const Answer&)> done;  ///< local ones
  bool founding = false;                    ///< may go before the federation has a directory
  bool may_precede_service = false;         ///< see Proposals::must_wait()
  bool of_leader = false;                   ///< ends with this node's leadership
  bool is_promised = false;                 ///< and not before: a lease counts on it
  bool is_report = false;                   ///< is kept here when nobody applies it
  bool is_gone = false;                     ///< its connection is lost
  Error unreadable;  ///< what could not be taken of it; it only uses its number
  std::uint64_t stored_reports_write_no = 0;  ///< it is, once that write of them is synced
  ReportId report{};                          ///< the one that is kept here
};

/// Whether the command is accepted while the room is below level_min: only what raises the level,
/// and what an administrator may need to restore a quorum.
bool may_precede_service(const Command& command);

class Proposals : Part {
 public:
  /// Hears what became of what came over a connection.
  using Answered = std::function<void(Pending& pending, const Answer& answer)>;

  Proposals(Shell& shell, const Halting& halting, Answered answered);

  void propose(Now now, Proposal proposal, Pending pending);
  /// As this node.
  void propose_own(Now now, Command command);
  /// The same, before whatever waits.
  void propose_first(Now now, Command command);
  /// Takes the proposals that another node forwarded, to be stamped here.
  void forward(SiteId from, codec::PeerFrame& frame);
  void resend(Now now, bool all);
  void send(Now now);

  void answer(std::uint64_t correlation, const Answer& answer);
  /// An entry that this node proposed was applied, perhaps after it had timed out.
  void committed(std::uint64_t correlation, const Answer& answer);
  void answer_all(const Answer& answer);
  /// Answers who has waited too long. @param idle Why nothing is decided here; ok: it is.
  void expire(Now now, Errc idle);
  /// Asked again, over this connection or another: each of them would take the session from the one
  /// before. @return since when it has been asked for; 0: it was not.
  BootTime forget_attaches(const Attach& again);
  void lose(Connection connection);
  /// `watcher` is called with each command that times out after it was sent: it may yet commit.
  void watch_timeouts(std::function<void(const Command&)> watcher) {
    watcher_ = std::move(watcher);
  }
  /// Answers no_leader to the selected commands that were never sent. @return The selected others.
  std::vector<Command> withdraw_unsent(const std::function<bool(const Command&)>& selects);
  /// What a leader found late or lost is the next one's to judge: it must not be sent on to it.
  void end_leadership();

  /// By correlation, so in order of arrival: proposed here, not yet applied here.
  std::map<std::uint64_t, Pending>& all() { return pending_; }
  std::size_t count() const { return pending_.size(); }
  /// The first directory is on its way.
  bool is_founding() const;
  /// Since when the present leader has had a proposal of this node without any being applied;
  /// 0: there is none. Large proposals do not count.
  BootTime waiting_since() const { return waiting_since_; }

 private:
  struct Forwarded {
    SiteId from;
    std::string proposal;
    std::uint32_t checksum = 0;
  };
  bool must_wait(const Pending& pending) const;
  Errc unfit(const Pending& pending, const Command& command) const;
  bool joins_earlier(const Pending& again);
  bool is_due(Now now, const Pending& pending, bool all) const;
  void mark_sent(Now now, Pending& pending);
  void follow_leader(Now now);
  void stamp_and_propose(Now now);

  const Halting& halting_;
  Answered answered_;
  std::function<void(const Command&)> watcher_;
  std::map<std::uint64_t, Pending> pending_;
  std::uint64_t next_correlation_;
  std::vector<std::uint64_t> to_send_;
  std::vector<Forwarded> forwarded_;
  SiteId sent_to_;  ///< whom pending_ was last sent to, and in which term
  Term sent_in_;
  SiteId last_leader_;  ///< stays while no leader is known
  BootTime waiting_since_;
};

}  // namespace vigie::actors
