#include "nodes/link/clients.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace vigie::link {
namespace {

/// What a waiting frame takes in memory, besides its bytes.
constexpr std::size_t frame_overhead_bytes = 64;

}  // namespace

Clients::Clients(const LinkSettings& settings, Handler& handler)
    : settings_(settings),
      handler_(handler),
      queue_({settings.budget_burst, settings.waiting_bytes_per_key, settings.waiting_bytes}) {}

/// A leaked socket that reconnects by itself sends nothing, so no key can be charged for it.
void Clients::on_accepted(int descriptor) {
  silent_.emplace_back(descriptor, port_);
  if (silent_.size() <= settings_.silent_connections) return;
  silent_.front().shut_down();
  silent_.pop_front();
}

void Clients::on_frame(BootTime now, ConnectionId connection, const PublicKey& key, int descriptor,
                       std::string bytes) {
  const std::size_t weight = bytes.size() + frame_overhead_bytes;
  queue_.push(now, {key, connection.value}, std::move(bytes), weight);
  if (const auto client = clients_.find(connection); client != clients_.end()) {
    client->second.last_frame = ++frame_count_;
  } else {
    const TcpSocket socket = claim_socket(connection, descriptor);
    make_room(now, key);
    clients_.emplace(connection, Client{key, socket, ++frame_count_});
  }
  if (queue_.is_slowed(now, key)) slowed_.insert(key);
  if (queue_.is_full(key)) close(ConnectionId{queue_.largest_backlog(key).connection});
}

/// A frame may be read after its connection has closed and a later one has got its descriptor.
/// ZeroMQ numbers connections in order, so the socket belongs to the one with the later number.
TcpSocket Clients::claim_socket(ConnectionId connection, int descriptor) {
  const TcpSocket socket(descriptor, port_);
  std::erase(silent_, socket);
  for (auto& [other, client] : clients_) {
    if (client.socket != socket) continue;
    if (static_cast<std::int32_t>(other.value - connection.value) > 0) return {};
    client.socket = {};
  }
  return socket;
}

/// A new connection is never refused: the one that has been idle longest gives way to it.
void Clients::make_room(BootTime now, const PublicKey& key) {
  const auto is_own = [&](const auto& client) { return client.second.key == key; };
  const auto is_at_limit = [&] {
    return std::cmp_greater_equal(std::ranges::count_if(clients_, is_own),
                                  settings_.connections_per_key);
  };
  if (is_at_limit()) forget_closed(now);
  if (!is_at_limit()) return;
  const auto idlest = std::ranges::min_element(clients_, {}, [&](const auto& client) {
    return is_own(client) ? client.second.last_frame : UINT64_MAX;
  });
  close(idlest->first);
}

void Clients::close(ConnectionId connection) {
  const Client& client = clients_.at(connection);
  client.socket.shut_down();
  slowed_.insert(client.key);
  forget(connection);
}

void Clients::forget(ConnectionId connection) {
  queue_.drop(connection.value);
  clients_.erase(connection);
  gone_.insert(connection);
}

/// A client may send a frame and disconnect, so its last frames are served as far as its budget
/// goes.
void Clients::forget_closed(BootTime now) {
  std::vector<ConnectionId> closed;
  for (const auto& [connection, client] : clients_) {
    const bool is_served = queue_.backlog({client.key, connection.value}).count > 0 &&
                           !queue_.is_slowed(now, client.key);
    if (!is_served && !client.socket.is_open()) closed.push_back(connection);
  }
  for (const ConnectionId connection : closed) forget(connection);
  std::erase_if(silent_, [](const TcpSocket& socket) { return !socket.is_open(); });
  check_at_ = now + 1_s;
}

void Clients::on_sent(ConnectionId connection) {
  const auto client = clients_.find(connection);
  if (client == clients_.end() || !client->second.frames_granted) return;
  if (--*client->second.frames_granted < 0) close(connection);
}

/// A client that sends receipts also keeps a window of queries, in which a lost reply would hold
/// its place for ever. After a reconnection it asks again.
void Clients::on_dropped(ConnectionId connection) {
  const auto client = clients_.find(connection);
  if (client != clients_.end() && client->second.frames_granted) close(connection);
}

void Clients::grant_frames(ConnectionId connection, std::int64_t frames) {
  const auto client = clients_.find(connection);
  if (client == clients_.end()) return;
  std::optional<std::int64_t>& granted = client->second.frames_granted;
  granted = granted ? *granted + frames : settings_.unread_frames;
}

std::optional<ClientFrame> Clients::take(BootTime now) {
  auto next = queue_.pop(now);
  if (!next) return std::nullopt;
  taken_ = std::move(next->second);
  return ClientFrame{ConnectionId{next->first.connection}, next->first.key, taken_};
}

void Clients::charge(BootTime now, const PublicKey& key, std::int64_t cost_us) {
  queue_.charge(now, key, cost_us);
  if (queue_.is_slowed(now, key)) slowed_.insert(key);
}

bool Clients::report(BootTime now) {
  if (now >= check_at_) forget_closed(now);
  const bool has_news = !gone_.empty() || !slowed_.empty();
  for (const ConnectionId connection : std::exchange(gone_, {}))
    handler_.on_client_gone(connection);
  for (const PublicKey& key : std::exchange(slowed_, {})) handler_.on_key_slowed(key);
  return has_news;
}

}  // namespace vigie::link
