#include "actors/host/cluster/leases.hpp"

#include <algorithm>

#include "actors/core/room/reader_sessions.hpp"

namespace vigie::actors {

static_assert(room::lease_for(Urgency::p3) == replica::lease_longest);

Leases::Leases(Shell& shell, Proposals& proposals) : Part(shell), proposals_(proposals) {}

Millis Leases::lease_of(SessionId id) const { return room::lease_of(room_.state(), id); }

void Leases::applied(Now now, const room::Effects& effects) {
  for (const room::ShorterLease& s : effects.shorter_leases) {
    if (room::lease_for(s.before) > lease_of(s.session)) {
      table_.shortened(s.session, room::lease_for(s.before), now.boot);
    }
  }
  for (const Event& event : effects.events) {
    if (!shell_.leads) break;
    if (event.kind == EventKind::session_attached) {
      const room::Session* s = room_.state().sessions().find(event.session);
      if (s) table_.put(s->id, s->incarnation, lease_of(s->id), now.boot);
    } else if (event.kind == EventKind::session_ended) {
      table_.remove(event.session);
    }
  }
}

void Leases::note_unknown(Now now) {
  for (const auto& [id, slot] : room_.state().sessions().slots()) {
    if (slot.record.live) table_.shortened(id, replica::lease_longest, now.boot);
  }
}

void Leases::begin_leadership(Now now) {
  table_.clear();  // sessions may have ended while another led
  for (const auto& [id, slot] : room_.state().sessions().slots()) {
    if (slot.record.live) table_.put(id, slot.record.incarnation, lease_of(id), now.boot);
  }
  table_.became_leader(now.boot);
}

void Leases::end_leadership() {
  for (const WaitingRenewal& w : renewals_) {
    settle(w.renewal, w.connection, w.grant, Errc::no_leader);
  }
  renewals_.clear();
}

void Leases::renew(Now now, const codec::Renewal& renewal, Connection connection) {
  const SiteId leader = replica_.leader();
  if (leader && leader != settings_.self) {
    if (renewal.site != settings_.self) return;  // it asked the wrong node; its client asks again
    outbox_.to(leader, codec::peer_renewal_bytes).renewals.push_back(renewal);
    return;
  }
  const Millis grant = lease_of(renewal.session);
  const auto round = replica_.begin_round(now.boot);
  if (!shell_.leads || !round) return settle(renewal, connection, grant, Errc::no_leader);
  if (!table_.renew(renewal.session, renewal.incarnation, grant, now.boot)) {
    const room::Session* session = room_.state().sessions().find(renewal.session);
    const bool older = session && renewal.incarnation < session->incarnation;
    return settle(renewal, connection, grant, older ? Errc::superseded : Errc::no_session);
  }
  renewals_.push_back({*round, renewal, connection, grant, replica_.commit_bound()});
}

/// A follower may have applied an entry that shortens the lease before the renewal came, and would
/// not honour the old length as leader. Until this node has caught up, only the shortest is safe.
Millis Leases::safe_grant(const WaitingRenewal& waiting) const {
  if (room_.applied() < waiting.commit_bound) return room::lease_for(Urgency::p0);
  return std::min(waiting.grant, lease_of(waiting.renewal.session));
}

void Leases::work(Now now) {
  const std::uint64_t confirmed = replica_.rounds_confirmed();
  while (!renewals_.empty() && renewals_.front().round <= confirmed) {
    const WaitingRenewal w = renewals_.front();
    renewals_.pop_front();
    const bool may = table_.is_acknowledgeable(w.renewal.session, w.renewal.incarnation);
    settle(w.renewal, w.connection, safe_grant(w), may ? Errc::ok : Errc::no_session);
  }
  for (const replica::Expiry& over : table_.expired(now.boot)) {
    table_.proposed(over);
    proposals_.propose_own(now, ExpireSession{over.session, over.incarnation});
  }
}

void Leases::settle(const codec::Renewal& renewal, Connection connection, Millis grant, Errc code) {
  const RenewAck ack{renewal.session, renewal.incarnation, renewal.mark, grant, code};
  if (connection != 0) return outbox_.to_client(connection, ack);
  if (renewal.site == settings_.self) return;
  outbox_.to(renewal.site, codec::peer_renewal_bytes).renewal_acks.push_back(ack);
}

}  // namespace vigie::actors
