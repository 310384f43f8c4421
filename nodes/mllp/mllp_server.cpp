#include "nodes/mllp/mllp_server.hpp"

#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "ops/telemetry/log.hpp"

namespace vigie::door {
namespace {

constexpr std::size_t turns_max = 32;                   // of one connection, side by side
constexpr std::size_t frames_waiting_max = 32;          // then we read no further
constexpr std::size_t unsent_bytes_max = 1024 * 1024;   // likewise
constexpr std::size_t skipped_bytes_max = 1024 * 1024;  // outside frames: it does not speak MLLP
constexpr Millis accept_pause = 1_s;                    // when out of descriptors
constexpr std::uint64_t told_max = 20;                  // lines a second about who was sent away

/// What is wrong with a frame whose end does not come.
Errc fault_of(const FrameReader& reader) {
  return reader.is_skipping() ? Errc::too_large : Errc::malformed;
}

}  // namespace

MllpServer::MllpServer(Loop& loop, const DoorTimes& times, hospital::FeedIntake& intake,
                       std::vector<hospital::LiveFeed*> feeds, Certificates certificates,
                       telemetry::DoorMetrics& metrics)
    : loop_(loop),
      times_(times),
      intake_(intake),
      metrics_(metrics),
      feeds_(std::move(feeds)),
      certificates_(std::move(certificates)) {}

MllpServer::~MllpServer() {
  while (!connections_.empty()) close(connections_.begin()->first);
  for (const auto& listener : listeners_) {
    loop_.unwatch(listener->watch);
    ::close(listener->fd);
  }
}

Result<void> MllpServer::listen() {
  std::map<settings::Endpoint, Listener*> bound;
  for (hospital::LiveFeed* feed : feeds_) {
    if (const auto shared = bound.find(feed->settings.listen); shared != bound.end()) {
      if (shared->second->feeds.front()->settings.transport != feed->settings.transport) {
        return Error{Errc::bad_configuration,
                     "feed " + feed->settings.name +
                         ": another feed has the same `listen` address but another `transport`"};
      }
      shared->second->feeds.push_back(feed);
      continue;
    }
    const auto fd = listen_on(feed->settings.listen);
    if (!fd) return fd.error();
    auto listener = std::make_unique<Listener>();
    listener->endpoint = feed->settings.listen;
    listener->fd = *fd;
    listener->feeds = {feed};
    Listener* raw = bound[listener->endpoint] = listener.get();
    listener->watch = loop_.watch(*fd, EPOLLIN, [this, raw](std::uint32_t) { accept_all(*raw); });
    listeners_.push_back(std::move(listener));
  }
  return {};
}

std::uint16_t MllpServer::port_of(std::string_view feed) const {
  for (const auto& listener : listeners_) {
    for (const hospital::LiveFeed* one : listener->feeds) {
      if (one->settings.name == feed) return door::port_of(listener->fd);
    }
  }
  return 0;
}

void MllpServer::accept_all(Listener& listener) {
  while (true) {
    SocketAddress from;
    const int fd = ::accept4(listener.fd, from.get(), &from.size, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (fd >= 0) {
      admit(listener, fd, from);
    } else if (errno == EMFILE || errno == ENFILE) {
      telemetry::log_error("mllp_accept_failed", {{"why", "too many open files"}});
      loop_.change(listener.watch, 0);
      loop_.after(accept_pause, [this, &listener] { loop_.change(listener.watch, EPOLLIN); });
      return;
    } else if (errno != EINTR && errno != ECONNABORTED) {
      return;
    }
  }
}

void MllpServer::admit(Listener& listener, int fd, const SocketAddress& source) {
  std::vector<hospital::LiveFeed*> candidates;
  std::copy_if(listener.feeds.begin(), listener.feeds.end(), std::back_inserter(candidates),
               [&](const auto* feed) { return is_allowed(feed->settings.allow_from, source); });
  const auto places = candidates.size() * static_cast<std::size_t>(times_.connections_per_feed);
  if (candidates.empty() || (connection_counts_[candidates.front()] >= places &&
                             !close_longest_idle(candidates.front()))) {
    const Errc reason = candidates.empty() ? Errc::unauthorised : Errc::limit_reached;
    metrics_.rejected_mllp.of(errc_name(reason)).add();
    if (may_tell()) {
      telemetry::log_warning("mllp_connection_refused",
                             {{"listen", settings::text_of(listener.endpoint)},
                              {"code", reason},
                              {"from", source.host()}});
    }
    reset(fd);
    return;
  }
  ++connection_counts_[candidates.front()];
  prepare(fd);
  const ConnectionId id = next_id_++;
  auto connection = std::make_unique<Connection>();
  const auto tls = certificates_.find(candidates.front());
  const bool encrypted = tls != certificates_.end();
  connection->last_active = id;
  connection->candidates = std::move(candidates);
  connection->stream = std::make_unique<Stream>(fd, End::server, encrypted ? tls->second : nullptr);
  connection->watch = loop_.watch(fd, connection->stream->wanted(),
                                  [this, id](std::uint32_t events) { ready(id, events); });
  if (encrypted) {  // who shows no certificate in time is not a hospital
    connection->frame_deadline = loop_.after(times_.frame_max, [this, id] {
      if (Connection* c = find(id)) {
        c->frame_deadline = 0;
        if (!c->stream->is_ready()) return close(id, Errc::timeout);
        guard_frame(id, *c, false);
      }
    });
  }
  connections_[id] = std::move(connection);
  metrics_.connections.of("mllp").set(connections_.size());
}

/// Some senders never close a connection. One that has not shown its certificate goes first.
/// @return false: each of the feed's connections has a message under way.
bool MllpServer::close_longest_idle(const hospital::LiveFeed* feed) {
  std::map<std::pair<bool, std::uint64_t>, ConnectionId> idle;
  for (const auto& [id, one] : connections_) {
    if (one->candidates.front() != feed || !one->is_idle() || one->reader.in_frame()) continue;
    // A sender that wants no acknowledgement would not repeat what is still unread.
    char byte = 0;
    if (::recv(one->stream->fd(), &byte, 1, MSG_PEEK) > 0) continue;
    idle[{one->stream->is_ready(), one->last_active}] = id;
  }
  if (idle.empty()) return false;
  if (may_tell())
    telemetry::log_info("mllp_idle_connection_closed", {{"feed", feed->settings.name}});
  close(idle.begin()->second);
  return true;
}

MllpServer::Connection* MllpServer::find(ConnectionId id) {
  const auto at = connections_.find(id);
  return at == connections_.end() ? nullptr : at->second.get();
}

void MllpServer::ready(ConnectionId id, std::uint32_t events) {
  Connection& connection = *find(id);
  connection.last_active = next_id_++;
  if ((events & (EPOLLERR | EPOLLHUP)) != 0) return close(id);
  if (!connection.stream->flush()) return close(id);
  if ((events & EPOLLIN) != 0 || !connection.stream->is_ready()) {
    const std::size_t before = connection.frames.size();
    if (!take_bytes(connection)) {
      return close(id, connection.stream->is_ready() ? Errc::too_large : Errc::unauthorised);
    }
    guard_frame(id, connection, connection.frames.size() > before);
  }
  begin_turns(id);
  relieve();
}

std::size_t MllpServer::Connection::held_bytes() const {
  std::size_t bytes = reader.held_bytes();
  for (const Waiting& waiting : frames) bytes += waiting.frame.content.size();
  return bytes;
}

void MllpServer::Connection::add(hospital::Frame frame) {
  if (frame.content == hl7::mllp_ack || frame.content == hl7::mllp_nak) return;
  auto batch = std::make_shared<hl7::Batch>(hl7::split_batch(frame.content));
  if (!batch->is_batch()) return frames.push_back({std::move(frame), {}});
  std::vector<std::string> messages = std::exchange(batch->messages, {});
  if (frame.too_long || messages.size() > hl7::batch_messages_max) {
    // None of it is taken. The refusal names the first message.
    return frames.push_back({{messages.empty() ? frame.content : messages.front(), true}, {}});
  }
  if (messages.empty()) messages.emplace_back();  // an empty batch is answered by an empty one
  for (std::string& message : messages) {
    frames.push_back({{std::move(message), false}, {batch, &message == &messages.back()}});
  }
}

std::string MllpServer::Connection::answer(const Turn& turn) {
  const std::vector<std::string>& messages = turn.reply->messages;
  const hl7::Batch* batch = turn.framing.batch.get();
  std::string out;
  if (batch == nullptr) {
    for (const std::string& message : messages) out += hl7::frame(message);
    return out;
  }
  batch_answers.insert(batch_answers.end(), messages.begin(), messages.end());
  if (!turn.framing.is_last || turn.reply->reset) return out;
  out = hl7::answer_opening(*batch);
  for (const std::string& message : batch_answers) out += message;
  out += hl7::answer_closing(*batch, std::exchange(batch_answers, {}).size());
  return out.empty() ? out : hl7::frame(out);
}

/// Keeps what all senders together have us hold within bounds: who holds most goes, and sends
/// again.
void MllpServer::relieve() {
  while (held_bytes_ > times_.held_bytes_max) {
    const auto heaviest = std::ranges::max_element(
        connections_, {}, [](const auto& entry) { return entry.second->counted_bytes; });
    close(heaviest->first, Errc::limit_reached);
  }
}

/// @return false: what it sends is no MLLP, or no certificate was shown.
bool MllpServer::take_bytes(Connection& connection) {
  std::string bytes;
  if (!connection.stream->read(bytes)) {
    if (!connection.stream->is_ready()) return false;
    connection.ended = true;
  }
  std::vector<hospital::Frame> frames;
  connection.reader.feed(bytes, frames);
  for (hospital::Frame& frame : frames) connection.add(std::move(frame));
  return connection.reader.skipped_bytes() <= skipped_bytes_max;
}

/// Runs the clock of an unfinished frame; there is none for a connection that is just idle.
void MllpServer::guard_frame(ConnectionId id, Connection& connection, bool finished_some) {
  if (!connection.stream->is_ready()) return;
  const bool unfinished = connection.reader.in_frame();
  // What is skipped costs nothing: however long it is, it only has to go on.
  if (!unfinished || finished_some || connection.reader.is_skipping()) {
    loop_.cancel(std::exchange(connection.frame_deadline, 0));
  }
  if (!unfinished || connection.frame_deadline != 0) return;
  connection.frame_deadline = loop_.after(times_.frame_max, [this, id] {
    if (Connection* c = find(id)) {
      c->frame_deadline = 0;
      close(id, fault_of(c->reader));
    }
  });
}

void MllpServer::begin_turns(ConnectionId id) {
  while (Connection* connection = find(id)) {
    if (!connection->next) {
      if (connection->frames.empty() || connection->turns.size() >= turns_max) break;
      const Waiting& first = connection->frames.front();
      const bool is_empty_batch = first.framing.batch && first.frame.content.empty();
      connection->next = is_empty_batch ? hospital::Prepared{}
                                        : intake_.prepare(connection->candidates, first.frame);
      connection->next_framing = first.framing;
      connection->frames.pop_front();
    }
    const bool busy = !connection->turns.empty();
    if (busy && (connection->next->alone || connection->turns.back().alone)) break;
    hospital::Prepared prepared = std::move(*connection->next);
    connection->next.reset();
    begin(id, *connection, std::move(prepared));
  }
  settle(id);
}

void MllpServer::begin(ConnectionId id, Connection& connection, hospital::Prepared prepared) {
  const std::uint64_t number = next_id_++;
  Turn& turn = connection.turns.emplace_back();
  turn.number = number;
  turn.alone = prepared.alone;
  turn.framing = std::move(connection.next_framing);
  if (prepared.feed == nullptr) return replied(id, number, {});
  turn.deadline = loop_.after(times_.answer_max, [this, id] { close(id, Errc::timeout); });
  // May answer at once, and close: `connection` is not to be used after it.
  intake_.run(std::move(prepared),
              [this, id, number](hospital::Reply reply) { replied(id, number, std::move(reply)); });
}

void MllpServer::replied(ConnectionId id, std::uint64_t number, hospital::Reply reply) {
  Connection* connection = find(id);
  if (connection == nullptr) return;  // it was closed: the hospital asks again
  const auto turn = std::find_if(connection->turns.begin(), connection->turns.end(),
                                 [&](const Turn& t) { return t.number == number; });
  turn->reply = std::move(reply);
  loop_.cancel(std::exchange(turn->deadline, 0));
  answer_in_order(id);
  // Outside of whatever loop began this turn.
  if (find(id) != nullptr) {
    loop_.inbox()->post([this, id] {
      if (find(id) != nullptr) begin_turns(id);
    });
  }
}

void MllpServer::answer_in_order(ConnectionId id) {
  Connection& connection = *find(id);
  std::string out;
  bool last = false;
  while (!connection.turns.empty() && connection.turns.front().reply && !last) {
    out += connection.answer(connection.turns.front());
    last = connection.turns.front().reply->reset;
    connection.turns.pop_front();
  }
  const bool written = out.empty() || connection.stream->write(out);
  if (last || !written) close(id);
}

/// Says what to wait for next, and closes what is over.
void MllpServer::settle(ConnectionId id) {
  Connection* connection = find(id);
  if (connection == nullptr) return;
  held_bytes_ -= std::exchange(connection->counted_bytes, connection->held_bytes());
  held_bytes_ += connection->counted_bytes;
  if (connection->ended && connection->is_idle() && connection->stream->unsent() == 0) {
    if (connection->reader.in_frame()) return close(id, fault_of(connection->reader));
    connection->stream->all_is_answered();
    return close(id);
  }
  const bool reading = !connection->ended && connection->frames.size() < frames_waiting_max &&
                       connection->stream->unsent() < unsent_bytes_max;
  if (!reading) loop_.cancel(std::exchange(connection->frame_deadline, 0));
  loop_.change(connection->watch, connection->stream->wanted(reading));
}

void MllpServer::close(ConnectionId id, Errc reason) {
  Connection* connection = find(id);
  if (connection == nullptr) return;
  metrics_.rejected_mllp.of(errc_name(reason)).add();
  if (may_tell()) {
    const std::string& failure = connection->stream->failure();
    telemetry::log_warning("mllp_connection_closed",
                           {{"feed", connection->candidates.front()->settings.name},
                            {"code", reason},
                            {"why", failure.empty() ? std::string_view("-") : failure},
                            {"unanswered", connection->turns.size()}});
  }
  close(id);
}

/// Who comes back at once, and again, must not fill the log: some lines a second, then their
/// number.
bool MllpServer::may_tell() {
  if (told_ == 0) {
    loop_.after(1_s, [this] {
      const std::uint64_t untold = told_ - std::min(told_, told_max);
      told_ = 0;
      if (untold > 0) telemetry::log_warning("mllp_refusals_not_told", {{"count", untold}});
    });
  }
  return ++told_ <= told_max;
}

void MllpServer::close(ConnectionId id) {
  const auto at = connections_.find(id);
  if (at == connections_.end()) return;
  loop_.unwatch(at->second->watch);
  loop_.cancel(at->second->frame_deadline);
  for (const Turn& turn : at->second->turns) loop_.cancel(turn.deadline);
  held_bytes_ -= at->second->counted_bytes;
  --connection_counts_[at->second->candidates.front()];
  connections_.erase(at);
  metrics_.connections.of("mllp").set(connections_.size());
}

}  // namespace vigie::door
