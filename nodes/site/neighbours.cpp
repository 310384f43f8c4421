#include "nodes/site/neighbours.hpp"

#include <algorithm>

namespace vigie::site {

std::vector<link::PeerAddress> founding_peers(const settings::SiteSettings& s) {
  std::vector<link::PeerAddress> peers;
  for (const settings::Peer& p : s.peers) {
    peers.push_back({p.id, "tcp://" + settings::text_of(p.address), p.key});
  }
  return peers;
}

std::vector<link::PeerAddress> peers_of(const actors::Host& host, const settings::SiteSettings& s) {
  const auto listed = founding_peers(s);
  std::vector<link::PeerAddress> peers;
  for (const auto& [id, view] : host.peers()) {
    const ::vigie::Site* site = host.directory().site(id);
    const auto own = std::ranges::find(listed, id, &link::PeerAddress::site);
    const bool is_told = site && !site->address.empty();
    if (!is_told && own == listed.end()) continue;
    const std::string endpoint = is_told ? "tcp://" + site->address : own->endpoint;
    auto keys = host.directory().node_keys(id);
    if (keys.empty()) keys = {is_told ? site->node_key : own->key};
    for (const PublicKey& key : keys) peers.push_back({id, endpoint, key});
  }
  return peers;
}

void add_configured_peers(std::vector<link::PeerAddress>& peers,
                          const std::vector<link::PeerAddress>& configured,
                          const Directory& directory) {
  for (const link::PeerAddress& peer : configured) {
    const Key* known = directory.key_with(peer.key);
    const bool may_use = !known || (!known->revoked && known->node == peer.site);
    const bool is_peer = std::ranges::contains(peers, peer.site, &link::PeerAddress::site);
    if (may_use && is_peer && !std::ranges::contains(peers, peer)) peers.push_back(peer);
  }
}

std::shared_ptr<const link::AllowList> allow_list(const std::vector<link::PeerAddress>& nodes,
                                                  const Directory& directory, UtcTime now,
                                                  const actors::Shell* shell) {
  std::vector<PublicKey> clients, revoked, administrators, concentrators;
  for (const Key& key : directory.keys) {
    const UtcTime at = shell ? shell->key_time(&key, now) : now;
    if (!key.revoked && !key.has_begun(at)) continue;  // its client goes on trying
    (key.is_good(at) ? clients : revoked).push_back(key.key);
    if (key.concentrator) concentrators.push_back(key.key);
    const Person* owner = directory.person(key.person);
    if (owner && owner->roles.contains(Role::administrator)) administrators.push_back(key.key);
  }
  std::vector<link::AllowList::Peer> peers;
  for (const link::PeerAddress& p : nodes) peers.push_back({p.key, p.site});
  return std::make_shared<const link::AllowList>(std::move(clients), std::move(peers),
                                                 std::move(revoked), std::move(administrators),
                                                 std::move(concentrators));
}

}  // namespace vigie::site
