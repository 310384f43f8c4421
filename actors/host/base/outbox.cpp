#include "actors/host/base/outbox.hpp"

#include "messages/types/limits.hpp"
#include "messages/types/node/failpoint.hpp"

namespace vigie::actors {

Outbox::Outbox(const HostSettings& settings, const replica::Replica& replica,
               const replica::LogPosition& held)
    : settings_(settings),
      replica_(replica),
      held_(held),
      federation_hash_(codec::federation_hash(settings.federation)) {}

/// It is ready to go; another one begins.
void Outbox::close(SiteId site, Outgoing& outgoing) {
  const Member* self = replica::find_member(replica_.members(), settings_.self);
  outgoing.frame.header = {federation_hash_ ^ settings_.generation.value,
                           settings_.instance,
                           settings_.boot,
                           settings_.is_quarantined() ? NodeMode::quarantined : NodeMode::connected,
                           protocol_version,
                           level_max,
                           settings_.self,
                           settings_.run,
                           held_,
                           self ? self->generation : std::uint16_t{0}};
  frames_.emplace_back(site, codec::encode_peer(outgoing.frame));
  outgoing = {};
}

codec::PeerFrame& Outbox::to(SiteId site, std::size_t bytes) {
  Outgoing& outgoing = outgoing_[site];
  const bool is_full = outgoing.bytes + bytes + codec::peer_fixed_bytes > limits::peer_frame_bytes;
  if (is_full && outgoing.bytes > 0) close(site, outgoing);
  outgoing.bytes += bytes;
  return outgoing.frame;
}

void Outbox::tell(Connection connection, NodeMessage message) {
  to_clients_.emplace_back(connection, std::move(message));
}

void Outbox::flush_peers(Ports& ports) {
  for (auto& [site, outgoing] : outgoing_) {
    if (outgoing.bytes > 0) close(site, outgoing);
  }
  if (!frames_.empty()) ports.send_peers(std::move(frames_));
  failpoint(Failpoint::promises_sent);
  frames_.clear();
}

void Outbox::flush_clients(Ports& ports) {
  if (!to_clients_.empty()) ports.send_clients(std::move(to_clients_));
  to_clients_.clear();
}

}  // namespace vigie::actors
