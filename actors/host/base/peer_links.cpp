#include "actors/host/base/peer_links.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "actors/core/transport/channel.hpp"
#include "messages/codec/peer_codec.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

/// Empty Appends too: they must not overtake the entries before them.
bool is_in_log_lane(const replica::Message& message) {
  return std::holds_alternative<replica::Append>(message.body) ||
         std::holds_alternative<replica::SnapshotChunk>(message.body);
}

transport::Lane lane_of(std::string_view proposal) {
  return is_large_proposal(proposal) ? transport::Lane::large_proposals
                                     : transport::Lane::proposals;
}

void move_proposals(codec::PeerFrame& from, codec::PeerFrame& to, transport::Lane lane) {
  auto proposals = std::exchange(from.proposals, {});
  const auto checksums = std::exchange(from.proposal_checksums, {});
  for (std::size_t i = 0; i < proposals.size(); ++i) {
    codec::PeerFrame& frame = lane_of(proposals[i]) == lane ? to : from;
    frame.proposals.push_back(std::move(proposals[i]));
    if (i < checksums.size()) frame.proposal_checksums.push_back(checksums[i]);
  }
}

/// How much of the frame is bulk data, for each of the transport's lanes.
transport::LaneBytes lane_bytes(const codec::PeerFrame& frame) {
  transport::LaneBytes bytes{};
  const auto add = [&](transport::Lane lane, const auto& item) {
    bytes[static_cast<std::size_t>(lane)] += codec::peer_bytes(item);
  };
  for (const replica::Message& message : frame.raft) {
    if (is_in_log_lane(message)) add(transport::Lane::log, message);
  }
  for (const std::string_view proposal : frame.proposals) add(lane_of(proposal), proposal);
  if (frame.archive_chunk) add(transport::Lane::archive, *frame.archive_chunk);
  return bytes;
}

/// Moves the lane's data out of `frame`, into a frame with an empty header.
codec::PeerFrame take_lane(codec::PeerFrame& frame, transport::Lane lane) {
  codec::PeerFrame taken;
  if (lane == transport::Lane::log) {
    for (replica::Message& message : std::exchange(frame.raft, {})) {
      (is_in_log_lane(message) ? taken : frame).raft.push_back(std::move(message));
    }
  } else if (lane == transport::Lane::archive) {
    taken.archive_chunk = std::exchange(frame.archive_chunk, std::nullopt);
  } else {
    move_proposals(frame, taken, lane);
  }
  return taken;
}

/// The frame holds something other than Raft messages and its header.
bool has_more_than_raft(const codec::PeerFrame& frame) {
  return !frame.proposals.empty() || !frame.renewals.empty() || !frame.renewal_acks.empty() ||
         frame.status || frame.archive_wish || frame.archive_chunk || !frame.reads.empty() ||
         !frame.read_states.empty();
}

constexpr transport::Lane all_lanes[] = {transport::Lane::proposals, transport::Lane::log,
                                         transport::Lane::archive,
                                         transport::Lane::large_proposals};

/// Well below the election timeout, but above the scheduling delays of a busy machine.
Millis queueing_target(const replica::Config& raft) {
  return std::max(raft.election_min / 4, 150_ms);
}

bool is_heartbeat(const replica::Message& message) {
  return std::holds_alternative<replica::Heartbeat>(message.body);
}

}  // namespace

PeerLinks::Link::Link(const HostSettings& settings)
    : channel(settings.run, queueing_target(settings.raft)) {}

PeerLinks::PeerLinks(const HostSettings& settings, const replica::Replica& replica)
    : settings_(settings),
      replica_(replica),
      routes_(settings.raft.election_min, settings.raft.election_max),
      idle_(settings) {}

PeerLinks::Link& PeerLinks::link_to(SiteId site) {
  return links_.try_emplace(site, settings_).first->second;
}

const PeerLinks::Link& PeerLinks::find(SiteId site) const {
  const auto at = links_.find(site);
  return at == links_.end() ? idle_ : at->second;
}

// Sending.

/// Log data of a term in which this node no longer leads would only occupy the line.
void PeerLinks::follow_leadership() {
  if (replica_.leader()) leader_ = replica_.leader();
  const Term term = replica_.is_leader() ? replica_.term() : Term{};
  if (std::exchange(led_in_, term) == term) return;
  for (auto& [site, link] : links_) {
    link.channel.cancel(transport::Lane::log);
    link.heartbeat.reset();
  }
}

void PeerLinks::route(BootTime now, SiteId site, Link& link) {
  const bool has_heartbeats = replica_.is_leader()
                                  ? replica::find_member(replica_.members(), site) != nullptr
                                  : site == leader_;
  const SiteId via = routes_.choose(now, site, has_heartbeats);
  if (std::exchange(link.via, via) == via) return;
  link.routed_at = now;
  link.channel.restart();
}

void PeerLinks::send(BootTime now, SiteId site, codec::PeerFrame& frame) {
  follow_leadership();
  Link& link = link_to(site);
  route(now, site, link);
  const transport::LaneBytes bytes = lane_bytes(frame);
  const bool is_whole = bytes != transport::LaneBytes{} && link.channel.try_whole(now, bytes);
  if (is_whole) return emit(now, site, link, frame, true);
  for (const transport::Lane lane : all_lanes) {
    if (bytes[static_cast<std::size_t>(lane)] == 0) continue;
    link.channel.enqueue(now, lane, codec::encode_peer(take_lane(frame, lane)));
  }
  const bool is_done =
      !has_more_than_raft(frame) && (frame.raft.empty() || defers_heartbeat(now, link, frame));
  if (!is_done) emit(now, site, link, frame, false);
}

/// On a slow line, a frame for each heartbeat would take a tenth of the bandwidth. During a
/// transfer the newest heartbeat travels with the next piece instead.
bool PeerLinks::defers_heartbeat(BootTime now, Link& link, codec::PeerFrame& frame) const {
  const bool may_wait = now - link.heartbeat_at < settings_.raft.election_min / 3;
  if (!may_wait || !link.channel.has_unsent() || !std::ranges::all_of(frame.raft, is_heartbeat)) {
    return false;
  }
  link.heartbeat = std::move(frame.raft.back());
  return true;
}

void PeerLinks::emit(BootTime now, SiteId site, Link& link, codec::PeerFrame& frame,
                     bool has_data) {
  if (std::ranges::any_of(frame.raft, is_heartbeat)) {
    link.heartbeat_at = now;
    link.heartbeat.reset();
  }
  frame.flow = link.channel.flow(now, has_data);
  std::string bytes = codec::encode_peer(frame);
  if (!link.via) return ready_.push_back({site, std::move(bytes)});
  emit_relayed(link.via, frame.header, {settings_.self, site, std::move(bytes)});
}

/// Always directly: a frame passes through one relay at most.
void PeerLinks::emit_relayed(SiteId hop, const codec::PeerHeader& header,
                             transport::Relayed relayed) {
  codec::PeerFrame envelope;
  envelope.header = header;
  envelope.relayed = std::move(relayed);
  ready_.emplace_back(hop, codec::encode_peer(envelope));
}

void PeerLinks::send_due(BootTime now, SiteId site, Link& link, const codec::PeerHeader& header) {
  route(now, site, link);
  codec::PeerFrame frame;
  frame.header = header;
  if (std::exchange(link.is_probe_due, false)) ready_.emplace_back(site, codec::encode_peer(frame));
  while ((frame.piece = link.channel.next_piece(now))) {
    if (link.heartbeat) frame.raft.push_back(std::move(*link.heartbeat));
    emit(now, site, link, frame, true);
    frame.raft.clear();
  }
  if (link.channel.is_reply_due()) emit(now, site, link, frame, false);
}

PeerLinks::Frames PeerLinks::take(BootTime now, const codec::PeerHeader& header) {
  follow_leadership();
  for (transport::Relayed& relayed : forwarded_) {
    const SiteId destination = relayed.destination;
    emit_relayed(destination, header, std::move(relayed));
  }
  forwarded_.clear();
  for (auto& [site, link] : links_) {
    const bool is_due =
        link.channel.has_unsent() || link.channel.is_reply_due() || link.is_probe_due;
    if (is_due) send_due(now, site, link, header);
  }
  return std::exchange(ready_, {});
}

void PeerLinks::cancel(SiteId site, transport::Lane lane) {
  if (const auto at = links_.find(site); at != links_.end()) at->second.channel.cancel(lane);
}

void PeerLinks::tick(BootTime now) {
  for (auto& [site, link] : links_) {
    link.channel.tick(now);
    link.is_probe_due = link.via && !link.is_down;
    if (!link.via && now - link.acknowledged_at > settings_.site_unreachable) link.working_via = {};
  }
}

std::optional<BootTime> PeerLinks::next_deadline(BootTime now) const {
  std::optional<BootTime> next;
  for (const auto& [site, link] : links_) {
    const auto due = link.channel.next_deadline(now);
    if (due && (!next || *due < *next)) next = due;
  }
  return next;
}

// Receiving.

PeerLinks::Received PeerLinks::receive(BootTime now, const codec::PeerFrame& frame,
                                       bool is_direct) {
  const SiteId site = frame.header.site;
  Link& link = link_to(site);
  Received received;
  received.has_restarted = link.channel.on_run(frame.header.run);
  if (is_direct) routes_.on_direct_frame(now, site);
  if (frame.status) routes_.reported(now, site, frame.status->hears_you, frame.status->reaches);
  if (!frame.flow) return received;
  if (const auto at = link.channel.on_flow(now, *frame.flow)) acknowledged(now, site, link, *at);
  if (frame.piece) received.transfer = link.channel.on_piece(now, *frame.piece);
  return received;
}

/// A route is logged once it works: the frames to a dead peer also try a relay for a moment.
void PeerLinks::acknowledged(BootTime now, SiteId site, Link& link, BootTime at) {
  link.acknowledged_at = std::max(link.acknowledged_at, at);
  routes_.acknowledged(now, site, at, link.channel.window().round_trip());
  if (at <= link.routed_at || std::exchange(link.working_via, link.via) == link.via) return;
  if (!link.via) return telemetry::log_info("peer_direct", {{"peer", site}});
  telemetry::log_warning(
      "peer_relayed", {{"peer", site},
                       {"via", link.via},
                       {"advice", "check the network path from this centre to the peer's port"}});
}

void PeerLinks::link_changed(BootTime now, SiteId site, bool is_up) {
  Link& link = link_to(site);
  link.is_down = !is_up;
  routes_.link_changed(now, site, is_up);
  if (is_up) link.channel.restart();
}

bool PeerLinks::is_transferring(BootTime now, SiteId site) const {
  const transport::Channel& used = channel(site);
  const BootTime advanced = std::max(used.confirmed_at(), used.received_at());
  if (!advanced || now - advanced > 2_s + used.window().round_trip()) return false;
  return std::ranges::any_of(
      all_lanes, [&](transport::Lane lane) { return used.holds(lane) || used.is_receiving(lane); });
}

replica::LinkState PeerLinks::log_state(SiteId site) const {
  const Link& link = find(site);
  constexpr transport::Lane lane = transport::Lane::log;
  return {link.channel.credit(lane), link.channel.is_in_transit(lane), link.channel.holds(lane)};
}

}  // namespace vigie::actors
