// Session leases (D8). The leader grants them, confirms each renewal with a quorum, and proposes
// the expiry of a session that has not renewed. A follower forwards renewals. It also records the
// longest lease that the leader may have granted, and honours it if it is elected.
#pragma once

#include <deque>
#include <optional>

#include "actors/core/replica/leases.hpp"
#include "actors/host/base/proposals.hpp"
#include "actors/host/base/shell.hpp"

namespace vigie::actors {

class Leases : Part {
 public:
  Leases(Shell& shell, Proposals& proposals);

  /// @param connection The client's; 0: renewal.site has forwarded the renewal.
  void renew(Now now, const codec::Renewal& renewal, Connection connection);

  /// When an entry shortens a lease, the longer one may already be granted, so it is recorded. A
  /// leader also starts and stops timing the sessions that these entries attach and end.
  void applied(Now now, const room::Effects& effects);
  /// After a snapshot the earlier leases are unknown, so every session is assumed to have the
  /// longest.
  void note_unknown(Now now);

  void begin_leadership(Now now);
  void end_leadership();
  /// On the leader: answers the renewals that a quorum has confirmed, and proposes the expiries.
  void work(Now now);
  void stalled(Now now, Millis late) { table_.stalled(now.boot, late); }
  /// Once a second.
  void tidy(Now now) { table_.forget_promises(now.boot); }
  std::optional<BootTime> next_deadline() const { return table_.next_deadline(); }

 private:
  struct WaitingRenewal {
    std::uint64_t round = 0;
    codec::Renewal renewal;
    Connection connection = 0;  ///< 0: the answer goes to renewal.site
    Millis grant;               ///< at its arrival; the leader honours this length
    LogIndex commit_bound;      ///< at its arrival
  };
  Millis safe_grant(const WaitingRenewal& waiting) const;
  Millis lease_of(SessionId session) const;
  void settle(const codec::Renewal& renewal, Connection connection, Millis grant, Errc code);

  Proposals& proposals_;
  replica::LeaseTable table_;
  std::deque<WaitingRenewal> renewals_;
};

}  // namespace vigie::actors
