#include "actors/host/peer_input.hpp"

#include <utility>

#include "actors/host/storage/chunk_compression.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {

PeerReceiver::PeerReceiver(Shell& shell, const NodeView& node, Peers& peers, Service& service,
                           Proposals& proposals, Leases& leases, Reads& reads, Archives& archives,
                           Scrubbing& scrubbing, const Snapshots& snapshots)
    : Part(shell),
      node_(node),
      peers_(peers),
      service_(service),
      proposals_(proposals),
      leases_(leases),
      reads_(reads),
      archives_(archives),
      scrubbing_(scrubbing),
      snapshots_(snapshots) {}

void PeerReceiver::on_frame(Now now, SiteId from, codec::PeerFrame frame) {
  if (frame.header.site == from) receive(now, frame, true);
}

void PeerReceiver::on_up(Now now, SiteId site) {
  shell_.links.link_changed(now.boot, site, true);
  resume_with(now, site);
}

void PeerReceiver::on_lost(Now now, SiteId site) {
  shell_.links.link_changed(now.boot, site, false);
  replica_.peer_lost(now.boot, site);
}

/// What was sent to `site` before, other than the transport's transfers, may be lost.
void PeerReceiver::resume_with(Now now, SiteId site) {
  report_link(now, site);
  replica_.peer_up(now.boot, site);
  if (site == replica_.leader()) proposals_.resend(now, true);
  if (peers_.find(site)) peers_.send_status(now, site, node_.own_status());
}

void PeerReceiver::report_link(Now now, SiteId site) {
  replica::LinkState link = shell_.links.log_state(site);
  link.is_in_transit |= snapshots_.is_reading_for(site);
  replica_.set_link(now.boot, site, link);
}

void PeerReceiver::report_links(Now now) {
  if (!replica_.is_leader()) return;
  for (const replica::Progress& peer : replica_.peers()) report_link(now, peer.member.site);
}

void PeerReceiver::reject(Errc code) { metrics_.door.rejected_peer.of(errc_name(code)).add(); }

/// A relayed frame passes the same admission as a direct one.
void PeerReceiver::receive(Now now, codec::PeerFrame& frame, bool is_direct) {
  const SiteId from = frame.header.site;
  PeerView* peer = peers_.find(from);
  if (!peer) return;
  const Errc code = peers_.admit(now, *peer, frame.header);
  Peers::note_reception(*peer, frame);
  if (code != Errc::ok && code != Errc::superseded) return reject(code);
  const PeerLinks::Received received = shell_.links.receive(now.boot, frame, is_direct);
  if (received.has_restarted) resume_with(now, from);
  if (frame.relayed) return is_direct ? relay(now, frame) : reject(Errc::malformed);
  const auto take = [&](codec::PeerFrame& contents) {
    code == Errc::ok ? on_peer_frame(now, *peer, contents) : on_log_frame(now, from, contents);
  };
  if (received.transfer) {
    auto whole = codec::decode_transfer(*received.transfer);
    if (!whole) return reject(whole.error().code);
    whole->header = frame.header;
    take(*whole);
  }
  take(frame);
}

void PeerReceiver::relay(Now now, codec::PeerFrame& envelope) {
  transport::Relayed& relayed = *envelope.relayed;
  if (envelope.header.mode == NodeMode::quarantined) return;
  if (relayed.destination != settings_.self) {
    const bool may = relayed.origin == envelope.header.site && peers_.find(relayed.destination);
    if (may && !settings_.is_quarantined()) shell_.links.forward(std::move(relayed));
    return;
  }
  auto frame = codec::decode_peer(relayed.frame);
  if (!frame) return reject(frame.error().code);
  if (frame->header.site != relayed.origin) return reject(Errc::unauthorised);
  receive(now, *frame, false);
}

void PeerReceiver::on_peer_frame(Now now, PeerView& peer, codec::PeerFrame& frame) {
  const SiteId from = frame.header.site;
  const bool has_status = frame.status.has_value();
  if (has_status) Peers::take_status(now, peer, std::move(*frame.status));
  // One of the two must not promise anything.
  if (settings_.is_quarantined() || frame.header.mode == NodeMode::quarantined) return;
  for (replica::Message& message : frame.raft) step(now, from, message);
  if (has_status) service_.take_status(now, from);
  if (frame.archive_wish) archives_.serve(from, *frame.archive_wish);
  if (frame.archive_chunk) take_archive(now, from, std::move(*frame.archive_chunk));
  if (replica_.is_leader() && !node_.halting.is_halted()) proposals_.forward(from, frame);
  for (const std::uint64_t number : frame.reads) reads_.ask_replica(now, from, number);
  for (const replica::ReadState& state : frame.read_states) reads_.serve(now, state);
  for (const codec::Renewal& r : frame.renewals) {
    if (r.site == from) leases_.renew(now, r, 0);
  }
  for (const RenewAck& ack : frame.renewal_acks) {
    const Connection connection = node_.presence.connection_of(ack.session);
    if (connection != 0) outbox_.to_client(connection, ack);
  }
}

/// `from` has rejoined, and this node has not applied that yet. If it leads, only its log can bring
/// that entry. So its log is accepted, and the archive records that its snapshot needs, which their
/// hash verifies. So are its requests for votes: it may be the only candidate with the newest
/// entry. Its votes and answers are not.
void PeerReceiver::on_log_frame(Now now, SiteId from, codec::PeerFrame& frame) {
  if (settings_.is_quarantined()) return;
  if (frame.archive_chunk) take_archive(now, from, std::move(*frame.archive_chunk));
  for (replica::Message& m : frame.raft) {
    const bool is_log = std::holds_alternative<replica::Append>(m.body) ||
                        std::holds_alternative<replica::Heartbeat>(m.body) ||
                        std::holds_alternative<replica::SnapshotChunk>(m.body);
    if (is_log || std::holds_alternative<replica::VoteRequest>(m.body)) step(now, from, m);
  }
}

void PeerReceiver::step(Now now, SiteId from, replica::Message& message) {
  auto* chunk = std::get_if<replica::SnapshotChunk>(&message.body);
  if (chunk && !expand_chunk(*chunk)) return reject(Errc::corrupt);
  if (!archives_.may_step(now, from, message)) return;
  const std::uint64_t absurd = replica_.absurd_messages(), damaged = replica_.damaged_appends();
  replica_.set_chunk_held(archives_.held_chunk_term());
  replica_.step(now.boot, from, std::move(message));
  if (replica_.absurd_messages() > absurd) reject(Errc::bad_value);
  if (replica_.damaged_appends() == damaged) return;
  reject(Errc::corrupt);
  telemetry::log_error("entry_refused", {{"peer", from}, {"advice", checksum_advice}});
}

void PeerReceiver::take_archive(Now now, SiteId from, codec::ArchiveChunk chunk) {
  if (scrubbing_.awaits(from, chunk)) return scrubbing_.take(now, std::move(chunk));
  archives_.take(now, from, std::move(chunk));
}

}  // namespace vigie::actors
