// What the host does with the frames of its peers.
#include <utility>

#include "actors/host/host.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {

void Host::on_peer(Now now, SiteId from, codec::PeerFrame frame) {
  if (frame.header.site == from) receive(now, frame, true);
}

void Host::on_peer_up(Now now, SiteId site) {
  shell_.links.link_changed(now.boot, site, true);
  resume_with(now, site);
}

void Host::on_peer_lost(Now now, SiteId site) {
  shell_.links.link_changed(now.boot, site, false);
  shell_.replica.peer_lost(now.boot, site);
}

/// What was sent to `site` before, other than the transport's transfers, may be lost.
void Host::resume_with(Now now, SiteId site) {
  report_link(now, site);
  shell_.replica.peer_up(now.boot, site);
  if (site == shell_.replica.leader()) proposals_.resend(now, true);
  if (peers_.find(site)) peers_.tell_status(now, site, own_status());
}

void Host::report_link(Now now, SiteId site) {
  replica::LinkState link = shell_.links.log_state(site);
  link.is_in_transit |= snapshots_.is_reading_for(site);
  shell_.replica.set_link(now.boot, site, link);
}

void Host::report_links(Now now) {
  if (!shell_.replica.is_leader()) return;
  for (const replica::Progress& peer : shell_.replica.peers()) report_link(now, peer.member.site);
}

void Host::reject(Errc code) { shell_.metrics.door.rejected_peer.of(errc_name(code)).add(); }

/// A relayed frame passes the same admission as a direct one.
void Host::receive(Now now, codec::PeerFrame& frame, bool is_direct) {
  const SiteId from = frame.header.site;
  PeerView* peer = peers_.find(from);
  if (!peer) return;
  const Errc code = peers_.admit(now, *peer, frame.header);
  if (code != Errc::ok && code != Errc::superseded) return reject(code);
  const PeerLinks::Received received = shell_.links.receive(now.boot, frame, is_direct);
  if (received.has_restarted) resume_with(now, from);
  if (frame.relayed) return is_direct ? relay(now, frame) : reject(Errc::malformed);
  const auto take = [&](codec::PeerFrame& contents) {
    code == Errc::ok ? hear(now, *peer, contents) : hear_log(now, from, contents);
  };
  if (received.transfer) {
    auto whole = codec::decode_transfer(*received.transfer);
    if (!whole) return reject(whole.error().code);
    whole->header = frame.header;
    take(*whole);
  }
  take(frame);
}

void Host::relay(Now now, codec::PeerFrame& envelope) {
  transport::Relayed& relayed = *envelope.relayed;
  if (envelope.header.mode == NodeMode::quarantined) return;
  if (relayed.destination != settings().self) {
    const bool may = relayed.origin == envelope.header.site && peers_.find(relayed.destination);
    if (may && !is_quarantined()) shell_.links.forward(std::move(relayed));
    return;
  }
  auto frame = codec::decode_peer(relayed.frame);
  if (!frame) return reject(frame.error().code);
  if (frame->header.site != relayed.origin) return reject(Errc::unauthorised);
  receive(now, *frame, false);
}

void Host::hear(Now now, PeerView& peer, codec::PeerFrame& frame) {
  const SiteId from = frame.header.site;
  const bool has_status = frame.status.has_value();
  if (has_status) Peers::take_status(now, peer, std::move(*frame.status));
  // One of the two must not promise anything.
  if (is_quarantined() || frame.header.mode == NodeMode::quarantined) return;
  for (replica::Message& message : frame.raft) step(now, from, message);
  if (has_status) service_.take_status(now, from);
  if (frame.archive_wish) archives_.serve(from, *frame.archive_wish);
  if (frame.archive_chunk) take_archive(now, from, std::move(*frame.archive_chunk));
  if (shell_.replica.is_leader() && !is_halted()) proposals_.forward(from, frame);
  for (const std::uint64_t number : frame.reads) reads_.ask_replica(now, from, number);
  for (const replica::ReadState& state : frame.read_states) reads_.serve(now, state);
  for (const codec::Renewal& r : frame.renewals) {
    if (r.site == from) leases_.renew(now, r, 0);
  }
  for (const RenewAck& ack : frame.renewal_acks) {
    const Connection connection = presence_.connection_of(ack.session);
    if (connection != 0) shell_.outbox.tell(connection, ack);
  }
}

/// `from` has rejoined, and this node has not applied that yet. If it leads, only its log can bring
/// that entry. So its log is accepted, and the archive records that its snapshot needs, which their
/// hash verifies. Its votes and answers are not.
void Host::hear_log(Now now, SiteId from, codec::PeerFrame& frame) {
  if (is_quarantined()) return;
  if (frame.archive_chunk) take_archive(now, from, std::move(*frame.archive_chunk));
  for (replica::Message& m : frame.raft) {
    const bool is_log = std::holds_alternative<replica::Append>(m.body) ||
                        std::holds_alternative<replica::Heartbeat>(m.body) ||
                        std::holds_alternative<replica::SnapshotChunk>(m.body);
    if (is_log) step(now, from, m);
  }
}

void Host::step(Now now, SiteId from, replica::Message& message) {
  replica::Replica& replica = shell_.replica;
  if (!archives_.may_step(now, from, message)) return;
  const std::uint64_t absurd = replica.absurd_messages(), damaged = replica.damaged_appends();
  replica.set_chunk_held(archives_.held_chunk_term());
  replica.step(now.boot, from, std::move(message));
  if (replica.absurd_messages() > absurd) reject(Errc::bad_value);
  if (replica.damaged_appends() == damaged) return;
  reject(Errc::corrupt);
  telemetry::log_error("entry_refused", {{"peer", from}, {"advice", checksum_advice}});
}

void Host::take_archive(Now now, SiteId from, codec::ArchiveChunk chunk) {
  if (scrubbing_.awaits(from, chunk)) return scrubbing_.take(now, std::move(chunk));
  archives_.take(now, from, std::move(chunk));
}

}  // namespace vigie::actors
