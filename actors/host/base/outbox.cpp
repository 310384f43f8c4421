#include "actors/host/base/outbox.hpp"

#include "messages/types/base/limits.hpp"
#include "messages/types/node/failpoint.hpp"

namespace vigie::actors {

Outbox::Outbox(const HostSettings& settings, const replica::Replica& replica,
               const replica::LogPosition& held, PeerLinks& links)
    : settings_(settings),
      replica_(replica),
      held_(held),
      links_(links),
      federation_hash_(codec::federation_hash(settings.federation)) {}

codec::PeerHeader Outbox::header() const {
  const Member* self = replica::find_member(replica_.members(), settings_.self);
  return {federation_hash_ ^ settings_.generation.value,
          settings_.instance,
          settings_.boot,
          settings_.is_quarantined() ? NodeMode::quarantined : NodeMode::connected,
          protocol_version,
          level_max,
          settings_.self,
          settings_.run,
          held_,
          self ? self->generation : std::uint16_t{0},
          transport::version};
}

codec::PeerFrame& Outbox::to(SiteId site, std::size_t bytes) {
  Outgoing& outgoing = outgoing_[site];
  constexpr std::size_t reserved =
      3 * codec::peer_fixed_bytes;  // its header and a relay's envelope
  const bool is_full = outgoing.bytes + bytes + reserved > limits::peer_frame_bytes;
  if (is_full && outgoing.bytes > 0) full_.emplace_back(site, std::exchange(outgoing, {}).frame);
  outgoing.bytes += bytes;
  return outgoing.frame;
}

void Outbox::to_client(Connection connection, NodeMessage message) {
  to_clients_.emplace_back(connection, std::move(message));
}

void Outbox::flush_peers(BootTime now, Ports& ports) {
  const codec::PeerHeader own = header();
  const auto send = [&](SiteId site, codec::PeerFrame& frame) {
    frame.header = own;
    links_.send(now, site, frame);
  };
  for (auto& [site, frame] : full_) send(site, frame);
  full_.clear();
  for (auto& [site, outgoing] : outgoing_) {
    if (outgoing.bytes == 0) continue;
    send(site, outgoing.frame);
    outgoing = {};
  }
  if (auto frames = links_.take(now, own); !frames.empty()) ports.send_peers(std::move(frames));
  failpoint(Failpoint::promises_sent);
}

void Outbox::flush_clients(Ports& ports) {
  if (!to_clients_.empty()) ports.send_clients(std::move(to_clients_));
  to_clients_.clear();
}

}  // namespace vigie::actors
