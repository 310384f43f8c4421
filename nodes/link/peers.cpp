#include "nodes/link/peers.hpp"

#include <algorithm>
#include <cerrno>
#include <utility>

#include "nodes/link/host_names.hpp"

namespace vigie::link {
namespace {
constexpr int failed_events = ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL |
                              ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL | ZMQ_EVENT_HANDSHAKE_FAILED_AUTH;
constexpr int contact_events =
    ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_DISCONNECTED | failed_events;
/// A node that stops or changes its key lets one or two fail.
constexpr int refusals_told = 3;

dns::NameResolver::Lookup lookup_by(Resolve resolve) {
  return [resolve = std::move(resolve)](const std::string& host) {
    const std::string address = resolve(host);
    return address.empty() ? dns::NameResolver::Addresses{} : std::vector{address};
  };
}
}  // namespace

Peers::Peers(zmq::context_t& context, const LinkSettings& settings, Stats& stats, Handler& handler,
             dns::NameResolver::Post post)
    : context_(context),
      settings_(settings),
      stats_(stats),
      handler_(handler),
      resolver_(std::move(post), lookup_by(settings.resolve)) {}

Peers::Peer::Peer(zmq::context_t& context, const LinkSettings& settings, const PeerAddress& to,
                  std::uint64_t number)
    : address(to),
      dealer(make_dealer(context, settings, kind_of_peers(settings), to)),
      monitor(context, dealer, "peer-" + std::to_string(number), contact_events) {}

Result<void> Peers::set(const std::vector<PeerAddress>& addresses) {
  for (auto at = peers_.begin(); at != peers_.end();) {
    if (std::ranges::contains(addresses, at->second->address)) {
      ++at;
      continue;
    }
    const auto leaving = std::move(at->second);
    at = peers_.erase(at);
    lose(*leaving);
  }
  const auto is_there = [this](const PeerAddress& address) {
    const auto [from, to] = peers_.equal_range(address.site);
    return std::any_of(from, to, [&](const auto& p) { return p.second->address == address; });
  };
  auto known = std::exchange(addresses_, {});
  for (const auto& address : addresses) {
    const std::string name = name_in(address.endpoint);
    if (name.empty()) continue;
    if (!known.contains(name)) next_lookup_ = {};
    addresses_[name] = known[name];
  }
  Result<void> result;
  for (const auto& address : addresses) {
    if (!is_there(address)) make(address);
    if (auto settled = settle(address.site); !settled) result = settled;
  }
  return result;
}

void Peers::make(const PeerAddress& address) {
  peers_.emplace(address.site, std::make_unique<Peer>(context_, settings_, address, ++made_));
}

Peers::Peer* Peers::find(SiteId site) {
  const auto [from, to] = peers_.equal_range(site);
  const auto up = std::find_if(from, to, [](const auto& p) { return p.second->up; });
  return up != to ? up->second.get() : from != to ? from->second.get() : nullptr;
}

Result<void> Peers::settle(SiteId site) {
  const Peer* found = find(site);
  const auto [from, to] = peers_.equal_range(site);
  Result<void> result;
  for (auto at = from; at != to; ++at) {
    Peer& peer = *at->second;
    if (found->up && &peer != found) {
      disconnect(peer);
    } else if (auto connected = peer.up ? Result<void>{} : connect(peer); !connected) {
      result = connected;
    }
  }
  return result;
}

void Peers::disconnect(Peer& peer) {
  if (!peer.connected.empty()) zmq_disconnect(peer.dealer.handle(), peer.connected.c_str());
  peer.connected.clear();
  peer.failed = 0;
}

/// To where it is by now; a name that is not known yet is waited for.
Result<void> Peers::connect(Peer& peer) {
  std::string endpoint = peer.address.endpoint;
  if (const std::string name = name_in(endpoint); !name.empty()) {
    const auto known = addresses_.find(name);
    if (known == addresses_.end() || known->second.empty()) return {};
    endpoint = with_address(endpoint, known->second);
  }
  if (endpoint == peer.connected) return {};
  disconnect(peer);
  set_family(peer.dealer, endpoint);
  if (zmq_connect(peer.dealer.handle(), endpoint.c_str()) != 0) {
    return Error{
        Errc::bad_configuration,
        peer.address.endpoint + ": cannot connect to this peer: " + zmq_strerror(zmq_errno())};
  }
  peer.connected = endpoint;
  return {};
}

std::optional<BootTime> Peers::next_lookup() const {
  return addresses_.empty() ? std::nullopt : std::optional(next_lookup_);
}

void Peers::look_up_names(BootTime now) {
  next_lookup_ = now + settings_.resolve_every;
  for (const auto& [name, known] : addresses_) {
    resolver_.resolve(name, this, [this, name](const dns::NameResolver::Addresses& found) {
      if (!found.empty()) set_address(name, found.front());
    });
  }
}

void Peers::set_address(const std::string& name, const std::string& address) {
  const auto known = addresses_.find(name);
  if (known == addresses_.end() || known->second == address) return;
  (void)watch();  // who has come up meanwhile stays where they are
  known->second = address;
  for (auto& [site, peer] : peers_) {
    // An endpoint that makes no sense leaves its peer down, which everybody sees.
    if (name_in(peer->address.endpoint) == name) (void)settle(site);
  }
}

void Peers::send(ToPeer&& frame) {
  Peer* const found = find(frame.site);
  if (!found) return stats_.dropped.peer_unknown.add();
  const auto size = frame.bytes.size();
  if (size > settings_.peer_frame_bytes) return stats_.dropped.too_large.add();
  Peer& peer = *found;
  auto message = to_message(std::move(frame.bytes));
  if (zmq_msg_send(message.handle(), peer.dealer.handle(), ZMQ_DONTWAIT) >= 0) {
    stats_.peers_out.frames.add();
    stats_.peers_out.bytes.add(size);
    return;
  }
  VIGIE_ASSERT(zmq_errno() == EAGAIN || zmq_errno() == EINTR);
  (peer.up ? stats_.dropped.peer_full : stats_.dropped.peer_down).add();
}

bool Peers::watch() {
  bool told = false;
  for (auto& [site, peer] : peers_) {
    while (const auto event = peer->monitor.next()) told |= take_event(*peer, *event);
  }
  return told;
}

bool Peers::take_event(Peer& peer, int event) {
  const bool was_up = peer.up;
  if (event == ZMQ_EVENT_DISCONNECTED) {
    lose(peer);
    (void)settle(peer.address.site);  // elsewhere, if its name says so by now
  } else if (event == ZMQ_EVENT_HANDSHAKE_SUCCEEDED && !was_up && !peer.connected.empty()) {
    peer.up = true;
    peer.failed = 0;
    (void)settle(peer.address.site);
    stats_.peers_up.add();
    handler_.on_peer_up(peer.address.site);
  }
  const bool is_refused = (event & failed_events) != 0 && ++peer.failed == refusals_told;
  if (is_refused) handler_.on_peer_refuses(peer.address.site);
  return was_up != peer.up || is_refused;
}

void Peers::lose(Peer& peer) {
  if (!std::exchange(peer.up, false)) return;
  stats_.peers_lost.add();
  handler_.on_peer_lost(peer.address.site);
}

std::vector<int> Peers::descriptors() {
  std::vector<int> all;
  for (auto& [site, peer] : peers_) all.push_back(descriptor(peer->monitor.socket()));
  return all;
}

}  // namespace vigie::link
