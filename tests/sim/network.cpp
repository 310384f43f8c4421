#include "tests/sim/network.hpp"

#include <algorithm>
#include <utility>

namespace vigie::sim {
namespace {

constexpr Time client_silence = 8 * second;
/// Longer than a client lets pass between two renewals of its lease.
constexpr Time mute_after = 12 * second;

std::uint64_t two(SiteId a, SiteId b) { return (std::uint64_t{a.value} << 16) | b.value; }

}  // namespace

Network::Network(World& world, const Profile& profile, int founding, Chance chance, int spare)
    : world_(world),
      profile_(profile),
      founding_(founding),
      sites_(founding + spare),
      chance_(chance),
      nodes_(static_cast<std::size_t>(founding + spare + 1)),
      uplink_(world, *this, profile.ping_timeout),
      downlink_(world, *this, profile.ping_timeout) {
  const int sites = sites_;
  world.join(*this);
  const auto squared = static_cast<std::size_t>((sites + 1) * (sites + 1));
  paths_.resize(squared);
  links_.resize(squared);
  told_.resize(squared);
  const auto far = static_cast<std::uint16_t>(profile.overseas_delay > 0 ? founding : 0);
  for (std::uint16_t a = 1; a <= sites; ++a) {
    for (std::uint16_t b = 1; b <= sites; ++b) {
      const bool overseas = (a == far) != (b == far);
      path({a}, {b}).delay = a == b ? 150 * us : overseas ? profile.overseas_delay : profile.delay;
    }
  }
}

// Parcels.

std::uint32_t Network::pack(Parcel parcel) {
  if (free_.empty()) {
    parcels_.push_back(std::move(parcel));
    return static_cast<std::uint32_t>(parcels_.size() - 1);
  }
  const std::uint32_t slot = free_.back();
  free_.pop_back();
  parcels_[slot] = std::move(parcel);
  return slot;
}

Network::Parcel Network::unpack(std::uint32_t slot) {
  free_.push_back(slot);
  return std::move(parcels_[slot]);
}

Time Network::travel(const Parcel& parcel) {
  const Path& way = path(parcel.from, parcel.to);
  const bool is_thin = parcel.way == Way::peer && line(parcel.from, parcel.to);
  return std::max(way.delay, is_thin ? thin_delay_ : 0) + way.clog +
         static_cast<Time>(chance_.below(static_cast<std::uint64_t>(profile_.jitter) + 1));
}

/// @param last Of the connection: what was sent before arrives before (TCP).
void Network::dispatch(Parcel parcel, Time not_before, Time& last) {
  ++frames_;
  Path& way = path(parcel.from, parcel.to);
  const Time start = std::max(world_.now(), not_before);
  const std::uint32_t loss = extra_loss_ + (calm_ ? 0 : profile_.loss);
  const bool hit = loss > 0 && chance_.below(1'000'000) < loss;
  if (profile_.tcp) {
    if (way.cuts > 0) return way.stuck.push_back(pack(std::move(parcel)));
    Time when = start + travel(parcel);
    if (hit) ++lost_, when += 200 * ms + 2 * way.delay;  // sent again by TCP
    when = std::max(when, last + 1);
    last = when;
    return world_.at(when, *this, Kind::parcel_due, pack(std::move(parcel)));
  }
  if (hit || way.cuts > 0) return void(++lost_);
  Time when = start + travel(parcel);
  if (!calm_ && chance_.below(1'000'000) < profile_.duplicated) {
    ++doubled_;
    const Time later = when + chance_.around(chance_.percent(10) ? 5 * second : 50 * ms);
    world_.at(later, *this, Kind::parcel_due, pack(parcel));
  }
  if (!calm_ && chance_.below(1'000'000) < profile_.reordered) {
    ++overtaken_;
    when += chance_.around(chance_.percent(5) ? 3 * second : 60 * ms);
  } else {
    when = last = std::max(when, last + 1);
  }
  world_.at(when, *this, Kind::parcel_due, pack(std::move(parcel)));
}

void Network::arrive(std::uint32_t slot) {
  Parcel parcel = unpack(slot);
  world_.hash_bytes(parcel.bytes);
  arrive(parcel);
}

void Network::arrive(Parcel& p) {
  if (p.way == Way::peer) {
    const bool stale = profile_.tcp && p.generation != link(p.from, p.to).generation;
    if (!stale && node(p.to).is_running()) {
      node(p.to).peer_frame(p.from, std::move(p.bytes), p.promise);
    }
    return;
  }
  const auto at = connections_.find(p.connection);
  if (at == connections_.end()) return;
  Open& open = at->second;
  if (p.way == Way::to_client) {
    ClientSide* const client = open.client;
    if (!client) return;
    client->node_frame(p.connection, p.bytes);
    for (const std::string& frame : p.following) client->node_frame(p.connection, frame);
    return;
  }
  NodeSide& server = node(p.to);
  const bool fresh = open.life == 0 && server.is_running();
  if (fresh) open.life = server.life();
  if (!server.is_running() || open.life != server.life()) {  // nobody there: refused
    if (is_open(p.to, p.from)) {
      world_.at(world_.now() + path(p.to, p.from).delay, *this, broken_notice, p.connection);
    }
    return;
  }
  server.client_frame(p.connection, open.key, std::move(p.bytes));
}

// Between nodes.

void Network::send_peer(SiteId from, SiteId to, std::string bytes, const Promise& promise) {
  const Link& between = link(from, to);
  if (!between.up) return;
  if (path(from, to).blocks > 0) return void(++lost_);
  if (lost_if_ && lost_if_(from, to, bytes)) return void(++lost_);
  const std::size_t size = bytes.size();
  Parcel parcel{Way::peer, from, to, 0, between.generation, std::move(bytes), promise};
  if (ThinLine* thin = line(from, to)) return thin->send(from, to, pack(std::move(parcel)), size);
  dispatch(std::move(parcel), 0, path(from, to).last);
}

void Network::tell(SiteId to, SiteId about, bool up) {
  if (!node(to).is_running()) return;
  bool& known = told(to, about);
  if (known && up) node(to).peer_link(about, false);
  if (known != up || up) node(to).peer_link(about, up);
  known = up;
}

void Network::refresh(SiteId site) {
  for (std::uint16_t other = 1; other <= sites_; ++other) {
    if (other != site.value) refresh(site, {other});
  }
}

void Network::refresh(SiteId a, SiteId b) {
  ++changes_;
  const bool run =
      node(a).is_running() && node(b).is_running() && !node(a).is_paused() && !node(b).is_paused();
  const bool there = is_open(a, b), back = is_open(b, a);
  const bool is_connected = run && (profile_.tcp ? there && back : there || back);
  Time reconnect = 0;
  for (const auto& [from, to] : {std::pair(a, b), std::pair(b, a)}) {
    const bool wanted = is_connected && path(from, to).blocks == 0;
    if (std::exchange(link(from, to).wanted, wanted) == wanted) continue;
    if (wanted && reconnect == 0) reconnect = reconnection(from, to);
    check_link_in(wanted ? reconnect : profile_.ping_every + profile_.ping_timeout, from, to);
  }
}

/// On a long line the four round trips of TCP, ZMTP and CURVE dominate.
Time Network::reconnection(SiteId from, SiteId to) {
  const Time handshake = line(from, to) ? 8 * thin_delay_ : 0;
  return std::max(2 * path(from, to).delay, handshake) + chance_.between(20 * ms, 600 * ms);
}

void Network::check_link_in(Time span, SiteId from, SiteId to) {
  const std::uint64_t epoch = ++link(from, to).epoch;
  world_.at(world_.now() + span, *this, link_check, (epoch << 32) | two(from, to));
}

/// Whatever was queued or in flight on the previous connection is lost.
void Network::set_link(SiteId from, SiteId to, bool up) {
  Link& l = link(from, to);
  l.up = up;
  ++l.generation;
  if (ThinLine* thin = line(from, to)) thin->close(from, to);
}

void Network::tell_again(SiteId site) {
  for (std::uint16_t i = 1; i <= sites_; ++i) {
    // No handshake succeeds on a broken path, even before its connection has timed out.
    const Link& own = link(site, {i});
    if (i != site.value && own.up && own.wanted) tell(site, {i}, true);
  }
}

void Network::process_started(SiteId site) {
  for (std::uint16_t other = 1; other <= sites_; ++other) told(site, {other}) = false;
  refresh(site);
}

/// The kernel says so to whoever was connected; where it cannot be heard, silence does.
void Network::process_ended(SiteId site, std::uint64_t life) {
  for (std::uint16_t i = 1; i <= sites_; ++i) {
    const SiteId other{i};
    if (other == site) continue;
    set_link(site, other, false);
    if (link(other, site).up) {
      set_link(other, site, false);
      const Time after = is_open(site, other) ? path(site, other).delay
                                              : profile_.ping_every + profile_.ping_timeout;
      world_.at(world_.now() + after, *this, lost_notice, two(other, site));
    }
    refresh(site, other);
  }
  for (auto& [number, open] : connections_) {
    if (open.to != site || open.life != life || !open.client || !is_open(site, open.place))
      continue;
    world_.at(world_.now() + path(site, open.place).delay, *this, broken_notice, number);
  }
}

// Between clients and nodes.

Connection Network::open(ClientSide& client, SiteId place, SiteId to, const PublicKey& key) {
  Open open;
  open.client = &client;
  open.place = place;
  open.to = to;
  open.key = key;
  open.ready = world_.now() + 2 * (path(place, to).delay + path(to, place).delay);
  connections_.emplace(++last_connection_, open);
  return last_connection_;
}

void Network::send_node(Connection connection, std::string bytes) {
  const auto at = connections_.find(connection);
  if (at == connections_.end()) return;
  Open& open = at->second;
  if (world_.now() >= open.mute_from) return;
  dispatch({Way::to_node, open.place, open.to, connection, 0, std::move(bytes), {}}, open.ready,
           open.last_up);
}

void Network::send_client(SiteId from, Connection connection, std::string bytes,
                          std::vector<std::string> following) {
  const auto at = connections_.find(connection);
  if (at == connections_.end() || at->second.to != from) return;
  Open& open = at->second;
  dispatch(
      {Way::to_client, from, open.place, connection, 0, std::move(bytes), {}, std::move(following)},
      world_.now() + open.late, open.last_down);
}

void Network::calm() {
  calm_ = true;
  lose(0);
  for (auto& [connection, open] : connections_) open.mute_from = INT64_MAX, open.late = 0;
}

void Network::spoil(Connection connection, Time late) {
  const auto at = connections_.find(connection);
  if (at == connections_.end()) return;
  at->second.mute_from = world_.now() + mute_after;
  at->second.late = late;
}

void Network::close(Connection connection) {
  const auto at = connections_.find(connection);
  if (at == connections_.end()) return;
  Open& open = at->second;
  open.client = nullptr;
  const Time after = is_open(open.place, open.to) ? std::max(open.last_up - world_.now(), Time{0}) +
                                                        path(open.place, open.to).delay
                                                  : client_silence;
  world_.at(world_.now() + after, *this, gone_notice, connection);
}

// Cuts.

void Network::cut(SiteId from, SiteId to, bool on) {
  Path& way = path(from, to);
  way.cuts += on ? 1 : -1;
  if (way.cuts == 0) {
    Time when = world_.now() + way.delay;
    for (const std::uint32_t slot : way.stuck) world_.at(++when, *this, Kind::parcel_due, slot);
    way.last = std::max(way.last, when);
    way.stuck.clear();
  }
  if (from != to) refresh(from, to);
}

void Network::block(SiteId from, SiteId to, bool on) {
  path(from, to).blocks += on ? 1 : -1;
  refresh(from, to);
}

void Network::clog(SiteId from, SiteId to, Time extra) {
  changes_ += std::exchange(path(from, to).clog, extra) != extra;
}

void Network::lose(std::uint32_t of_a_million) {
  changes_ += std::exchange(extra_loss_, of_a_million) != of_a_million;
}

/// A TCP connection needs the way back for its acknowledgements.
bool Network::can_send(SiteId from, SiteId to) const {
  return is_open(from, to) && path(from, to).blocks == 0 && (!profile_.tcp || is_open(to, from));
}

bool Network::is_degraded(SiteId from, SiteId to) const {
  return extra_loss_ > 0 || path(from, to).clog > 0;
}

// The thin line.

void Network::throttle(SiteId site, std::int64_t bits_per_second, Time delay) {
  ++changes_;
  uplink_.set_rate(0);
  downlink_.set_rate(0);
  thin_site_ = site;
  thin_delay_ = delay;
  if (!site) return;
  // Pings are not simulated one by one, but they take their share. In each direction, each of the
  // two connections to a peer carries a ping and a pong per interval.
  const std::int64_t ping_bytes =
      4 * (founding_ - 1) * (frame_overhead_bytes + segment_header_bytes);
  const std::int64_t pings =
      profile_.ping_every > 0 ? ping_bytes * second / profile_.ping_every : 0;
  const std::int64_t rate = std::max(bits_per_second / 8 - pings, bits_per_second / 80);
  uplink_.set_rate(rate);
  downlink_.set_rate(rate);
}

ThinLine* Network::line(SiteId from, SiteId to) {
  return from == thin_site_ ? &uplink_ : to == thin_site_ ? &downlink_ : nullptr;
}

void Network::transmitted(std::uint32_t frame) {
  Parcel parcel = unpack(frame);
  Time& last = path(parcel.from, parcel.to).last;
  dispatch(std::move(parcel), 0, last);
}

void Network::discarded(std::uint32_t frame) {
  ++lost_;
  unpack(frame);
}

void Network::timed_out(SiteId from, SiteId to) {
  world_.note("heartbeat timed out behind data", from.value, to.value);
  set_link(from, to, false);
  tell(from, to, false);
  check_link_in(reconnection(from, to), from, to);
}

void Network::on_event(std::uint32_t kind, std::uint64_t value) {
  const SiteId a{static_cast<std::uint16_t>((value >> 16) & 0xffff)};
  const SiteId b{static_cast<std::uint16_t>(value & 0xffff)};
  switch (kind) {
    case Kind::parcel_due:
      return arrive(static_cast<std::uint32_t>(value));
    case Kind::link_check: {
      Link& l = link(a, b);
      if (l.epoch != value >> 32 || l.up == l.wanted) return;
      set_link(a, b, l.wanted);
      world_.note(l.up ? "link up" : "link lost", a.value, b.value);
      tell(a, b, l.up);
      return;
    }
    case Kind::lost_notice:
      if (!link(a, b).up && told(a, b)) tell(a, b, false);
      return;
    case Kind::broken_notice: {
      const auto at = connections_.find(value);
      if (at == connections_.end() || !at->second.client) return;
      ClientSide* client = at->second.client;
      connections_.erase(at);
      return client->broken(value);
    }
    case Kind::gone_notice: {
      const auto at = connections_.find(value);
      if (at == connections_.end()) return;
      const Open open = at->second;
      connections_.erase(at);
      NodeSide& server = node(open.to);
      if (server.is_running() && open.life == server.life()) server.client_gone(value);
      return;
    }
    default:
      return;
  }
}

}  // namespace vigie::sim
