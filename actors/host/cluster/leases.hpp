// The leases of sessions (design D8): a leader grants them, confirms each renewal by a majority,
// and ends who was silent for too long; every other node passes renewals on, and notes what may
// have been promised.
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

  /// @param connection Ours, or 0: it came from renewal.site.
  void renew(Now now, const codec::Renewal& renewal, Connection connection);

  /// What the leader of the time may have acknowledged by the state before these entries; and, on a
  /// leader, who has a session now.
  void applied(Now now, const room::Effects& effects);
  /// A photograph does not tell what its sessions held before it was taken.
  void note_unknown(Now now);

  void begin_leadership(Now now);
  void end_leadership();
  /// By a leader: what a majority has confirmed, and whose time is over.
  void work(Now now);
  void stalled(Now now, Millis late) { table_.stalled(now.boot, late); }
  /// Once a second.
  void tidy(Now now) { table_.forget_promises(now.boot); }
  std::optional<BootTime> next_deadline() const { return table_.next_deadline(); }

 private:
  struct WaitingRenewal {
    std::uint64_t round = 0;
    codec::Renewal renewal;
    Connection connection = 0;  ///< ours, or 0: goes to renewal.site
    Millis grant;               ///< as counted when it came: what the leader holds to
    LogIndex commit_bound;      ///< when it came
  };
  Millis safe_grant(const WaitingRenewal& waiting) const;
  Millis lease_of(SessionId session) const;
  void settle(const codec::Renewal& renewal, Connection connection, Millis grant, Errc code);

  Proposals& proposals_;
  replica::LeaseTable table_;
  std::deque<WaitingRenewal> renewals_;
};

}  // namespace vigie::actors
