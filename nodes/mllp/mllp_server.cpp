#include "nodes/mllp/mllp_server.hpp"

#include <sys/epoll.h>
#include <sys/socket.h>

#include <algorithm>
#include <utility>

#include "nodes/hospital/intake/refused_orders.hpp"
#include "ops/telemetry/exception_boundary.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::door {
namespace {

constexpr std::size_t turns_max = 32;                   // of one connection, side by side
constexpr std::size_t bytes_per_round = 16 * 1024;      // read from one connection
constexpr std::size_t unsent_bytes_max = 1024 * 1024;   // then we read no further
constexpr std::size_t skipped_bytes_max = 1024 * 1024;  // outside frames: it does not speak MLLP
constexpr Millis first_bytes_wait = 250_ms;             // for a refused address
constexpr std::size_t first_bytes_max = 256;            // enough for MSH-4
constexpr std::string_view frame_opening = "\x0BMSH", tls_opening = "\x16\x03";
constexpr std::uint64_t told_max = 20;  // lines a second about who was sent away

/// What is wrong with a frame whose end does not come.
Errc fault_of(const FrameReader& reader) {
  return reader.is_skipping() ? Errc::too_large : Errc::malformed;
}

EstablishmentId hospital_in(std::string_view bytes, const std::vector<hospital::LiveFeed*>& feeds) {
  if (bytes.starts_with(frame_opening)) bytes.remove_prefix(1);
  EstablishmentId id;
  (void)telemetry::completes("hl7_header", [&] {
    id = hospital::likely_hospital(bytes, hl7::read_header(bytes, {}), feeds);
  });
  return id;
}

}  // namespace

MllpServer::MllpServer(Loop& loop, const DoorTimes& times, hospital::FeedIntake& intake,
                       hospital::LinkMonitor& links, telemetry::DoorMetrics& metrics)
    : loop_(loop),
      times_(times),
      intake_(intake),
      metrics_(metrics),
      links_(links),
      shares_(times.connections_per_feed, times.connections_reserve),
      budgets_(
          loop, times, metrics, [this](ConnectionId id) { begin_turns(id); },
          [this](ConnectionId id) { close(id, Errc::timeout); }) {}

MllpServer::~MllpServer() {
  while (!connections_.empty()) close(connections_.begin()->first);
}

std::vector<EstablishmentId> MllpServer::backlogged_hospitals() {
  std::vector<EstablishmentId> hospitals;
  for (const auto& [id, one] : connections_) {
    if (one->next && one->next->facts.hospital && budgets_.has_backlog(one->next->feed))
      hospitals.push_back(one->next->facts.hospital);
  }
  return hospitals;
}

void MllpServer::note_fault(const Connection& connection, LinkFault fault, std::string_view bytes) {
  const auto& feeds = connection.candidates;
  links_.note_fault(*feeds.front(), fault, connection.peer(hospital_in(bytes, feeds)));
}

/// The first bytes tell a hospital at a new address from a health check or a port scan.
void MllpServer::turn_away(const std::vector<hospital::LiveFeed*>& feeds, int fd,
                           const SocketAddress& source) {
  metrics_.rejected_mllp.of(errc_name(Errc::unauthorised)).add();
  if (!may_tell()) return reset(fd);  // which also bounds the sockets that wait below
  telemetry::log_warning("mllp_connection_refused",
                         {{"listen", settings::text_of(feeds.front()->settings.listen)},
                          {"code", Errc::unauthorised},
                          {"from", source.host()}});
  const auto stream = std::make_shared<Stream>(fd, End::server, nullptr);
  loop_.after(first_bytes_wait, [this, feeds, stream] {
    std::string bytes;
    stream->read(bytes, first_bytes_max);
    if (bytes.starts_with(certificates_.contains(feeds.front()) ? tls_opening : frame_opening))
      links_.note_fault(*feeds.front(), LinkFault::address_refused, {hospital_in(bytes, feeds)});
  });
}

void MllpServer::admit(const std::vector<hospital::LiveFeed*>& feeds, int fd,
                       const SocketAddress& source) {
  std::vector<hospital::LiveFeed*> candidates;
  std::ranges::copy_if(feeds, std::back_inserter(candidates), [&](const auto* feed) {
    return is_allowed(feed->settings.allow_from, source);
  });
  if (candidates.empty()) return turn_away(feeds, fd, source);
  prepare(fd);
  const ConnectionId id = next_id_++;
  auto connection = std::make_unique<Connection>();
  const auto tls = certificates_.find(candidates.front());
  const bool encrypted = tls != certificates_.end();
  connection->last_active = id;
  connection->address = source.host();
  connection->sender = {candidates.front(), candidates.size()};
  shares_.add(connection->sender);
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
  while (const auto sender = shares_.over_limit()) close_one_of(*sender);
  metrics_.connections.of("mllp").set(connections_.size());
}

/// Some senders never close a connection, so the longest idle one goes, and first one that has not
/// shown its certificate. If there is none but the newest connection, that one goes.
void MllpServer::close_one_of(const Sender& sender) {
  std::map<std::pair<bool, std::uint64_t>, ConnectionId> idle;
  ConnectionId newest = 0;
  for (const auto& [id, one] : connections_) {
    if (one->sender != sender) continue;
    newest = id;
    if (one->is_idle() && !one->reader.in_frame())
      idle[{one->stream->is_ready(), one->last_active}] = id;
  }
  for (const auto& [rank, id] : idle) {
    // A sender that wants no acknowledgement would not repeat what is still unread.
    char byte = 0;
    if (id == newest || ::recv(find(id)->stream->fd(), &byte, 1, MSG_PEEK) > 0) continue;
    if (may_tell()) {
      telemetry::log_info("mllp_idle_connection_closed",
                          {{"feed", sender.first_feed->settings.name}});
    }
    return close(id);
  }
  close(newest, Errc::limit_reached);
}

MllpServer::Connection* MllpServer::find(ConnectionId id) {
  const auto at = connections_.find(id);
  return at == connections_.end() ? nullptr : at->second.get();
}

void MllpServer::ready(ConnectionId id, std::uint32_t events) {
  Connection& connection = *find(id);
  connection.last_active = next_id_++;
  if ((events & (EPOLLERR | EPOLLHUP)) != 0 || !connection.stream->flush()) {
    break_off(id);
  } else if ((events & EPOLLIN) != 0 || !connection.stream->is_ready()) {
    const std::size_t before = connection.frames.size();
    if (!take_bytes(connection, bytes_per_round)) {
      return connection.stream->is_ready() ? close(id, Errc::too_large) : end_handshake(id);
    }
    guard_frame(id, connection, connection.frames.size() > before);
  }
  begin_turns(id);
  relieve();
}

/// A health check or a port scan sends nothing, or neither TLS nor HL7, and is no link failure.
void MllpServer::end_handshake(ConnectionId id) {
  const Connection& connection = *find(id);
  const std::string& bytes = connection.first_bytes;
  if (bytes.starts_with(tls_opening[0]) || bytes.starts_with(frame_opening[0]) ||
      bytes.starts_with("MSH|"))
    note_fault(connection, connection.stream->fault(), bytes);
  connection.stream->failure().empty() ? close(id) : close(id, Errc::unauthorised);
}

/// A sender may write a few orders and close without reading an answer. Those that could have run
/// side by side must not be lost because their feed's budget made them wait. The rest is dropped.
void MllpServer::break_off(ConnectionId id) {
  Connection& connection = *find(id);
  if (!connection.ended) take_bytes(connection, Stream::bytes_per_call);
  if (!connection.stream->is_ready() && connection.is_idle()) return end_handshake(id);
  if (connection.frames.size() > turns_max) connection.frames.resize(turns_max);
  connection.ended = connection.is_broken = true;
  loop_.unwatch(connection.watch);
  loop_.cancel(std::exchange(connection.frame_deadline, 0));
}

std::size_t MllpServer::Connection::held_bytes() const {
  std::size_t bytes = reader.held_bytes() + stream->unsent() + (next ? next->bytes.size() : 0);
  for (const Waiting& waiting : frames) bytes += waiting.frame.content.size();
  return bytes;
}

void MllpServer::Connection::add(hospital::Frame frame) {
  if (frame.content == hl7::mllp_ack || frame.content == hl7::mllp_nak) return;
  auto batch = std::make_shared<hl7::Batch>();
  (void)telemetry::completes("hl7_batch", [&] { *batch = hl7::split_batch(frame.content); });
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

/// Bounds the memory of all connections together. The sender that is reset sends again.
void MllpServer::relieve() {
  while (held_bytes_ > times_.held_bytes_max) {
    std::map<Sender, std::size_t> by_sender;
    for (const auto& [id, one] : connections_) by_sender[one->sender] += one->counted_bytes;
    const auto heaviest = std::ranges::max_element(connections_, {}, [&](const auto& entry) {
      return std::pair(by_sender[entry.second->sender], entry.second->counted_bytes);
    });
    close(heaviest->first, Errc::limit_reached);
  }
}

/// @return false: what it sends is no MLLP, or no certificate was shown.
bool MllpServer::take_bytes(Connection& connection, std::size_t bytes_max) {
  if (!connection.stream->is_ready() && connection.first_bytes.empty()) {
    char first[first_bytes_max];
    const ssize_t count = ::recv(connection.stream->fd(), first, sizeof first, MSG_PEEK);
    if (count > 0) connection.first_bytes.assign(first, first + count);
  }
  std::string bytes;
  if (!connection.stream->read(bytes, bytes_max)) {
    if (!connection.stream->is_ready()) return false;
    connection.ended = true;
  }
  // A message without its start byte, or a new one before the last has ended.
  const bool in_frame = connection.reader.in_frame();
  if (bytes.starts_with(in_frame ? frame_opening : "MSH|"))
    note_fault(connection, LinkFault::bad_framing, bytes);
  if (!in_frame && bytes.starts_with(tls_opening))
    note_fault(connection, LinkFault::tls_failed, {});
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
      prepare_next(*connection);
    }
    const bool busy = !connection->turns.empty();
    if (busy && (connection->next->alone || connection->turns.back().alone)) {
      if (connection->is_broken) return close(id);
      break;
    }
    if (const auto* feed = connection->next->feed; feed && !budgets_.has_place(feed)) {
      budgets_.enqueue(feed, id);
      break;
    }
    hospital::Prepared prepared = std::move(*connection->next);
    connection->next.reset();
    begin(id, *connection, std::move(prepared));
  }
  settle(id);
}

void MllpServer::prepare_next(Connection& connection) {
  const Waiting& first = connection.frames.front();
  const bool is_empty_batch = first.framing.batch && first.frame.content.empty();
  connection.next =
      is_empty_batch ? hospital::Prepared{} : intake_.prepare(connection.candidates, first.frame);
  connection.next_framing = first.framing;
  connection.frames.pop_front();
  if (!connection.next->facts.hospital) return;
  links_.note_sender(*connection.next->feed, connection.peer(connection.next->facts.hospital));
  shares_.remove(std::exchange(connection.sender, {connection.next->feed}));
  shares_.add(connection.sender);
}

void MllpServer::begin(ConnectionId id, Connection& connection, hospital::Prepared prepared) {
  const std::uint64_t number = next_id_++;
  Turn& turn = connection.turns.emplace_back();
  turn.number = number;
  turn.alone = prepared.alone;
  turn.framing = std::move(connection.next_framing);
  if (prepared.feed == nullptr) return replied(id, number, {});
  const std::string* feed = &prepared.feed->settings.name;
  const hospital::LinkEvent failure{LinkFault::not_accepted, connection.stream->certificate_ends(),
                                    prepared.sender};
  const TimerId overdue =
      loop_.after(times_.answer_max, [=, this] { links_.note_inbound(*feed, failure); });
  const auto note = [=, this](const hospital::Reply& reply) {
    const bool is_counted = hospital::steady_now() - failure.at >= times_.answer_max;
    if (!is_counted) loop_.cancel(overdue);
    if (!is_counted && reply.reset) links_.note_inbound(*feed, failure);
    if (reply.reset) return;
    links_.note_inbound(*feed, {LinkFault::none, failure.certificate_ends,
                                reply.is_stored ? failure.sender : std::nullopt});
  };
  auto free_place = budgets_.take_place(prepared.feed, id);
  // May answer at once, and close: `connection` is not to be used after it.
  intake_.run(std::move(prepared),
              [this, id, number, note, free_place = std::move(free_place)](hospital::Reply reply) {
                free_place();
                note(reply);
                replied(id, number, std::move(reply));
              });
}

void MllpServer::replied(ConnectionId id, std::uint64_t number, hospital::Reply reply) {
  Connection* connection = find(id);
  if (connection == nullptr) return;  // it was closed: the hospital asks again
  const auto turn = std::find_if(connection->turns.begin(), connection->turns.end(),
                                 [&](const Turn& t) { return t.number == number; });
  turn->reply = std::move(reply);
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
  const bool has_failed = !out.empty() && !connection.is_broken && !connection.stream->write(out);
  if (last) return close(id);
  if (has_failed) break_off(id);
}

/// Says what to wait for next, and closes what is over.
void MllpServer::settle(ConnectionId id) {
  Connection* connection = find(id);
  if (connection == nullptr) return;
  held_bytes_ -= std::exchange(connection->counted_bytes, connection->held_bytes());
  held_bytes_ += connection->counted_bytes;
  if (connection->is_broken) {
    if (connection->frames.empty() && !connection->next) close(id);
    return;
  }
  if (connection->ended && connection->is_idle() && connection->stream->unsent() == 0) {
    if (connection->reader.in_frame()) return close(id, fault_of(connection->reader));
    connection->stream->all_is_answered();
    return close(id);
  }
  const bool reading = !connection->ended && connection->frames.empty() && !connection->next &&
                       connection->stream->unsent() < unsent_bytes_max;
  if (reading) {
    guard_frame(id, *connection, false);
  } else {
    loop_.cancel(std::exchange(connection->frame_deadline, 0));
  }
  loop_.change(connection->watch, connection->stream->wanted(reading));
}

void MllpServer::close(ConnectionId id, Errc reason) {
  Connection* connection = find(id);
  if (connection == nullptr) return;
  metrics_.rejected_mllp.of(errc_name(reason)).add();
  if (may_tell()) {
    const std::string& failure = connection->stream->failure();
    telemetry::log_warning("mllp_connection_closed",
                           {{"feed", connection->sender.first_feed->settings.name},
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
  if (const FrameReader& reader = at->second->reader;
      reader.in_frame() && reader.skipped_bytes() == 0 && at->second->is_idle())
    note_fault(*at->second, LinkFault::bad_framing, reader.beginning());
  loop_.unwatch(at->second->watch);
  loop_.cancel(at->second->frame_deadline);
  if (const auto& next = at->second->next) budgets_.dequeue(next->feed, id);
  held_bytes_ -= at->second->counted_bytes;
  shares_.remove(at->second->sender);
  connections_.erase(at);
  metrics_.connections.of("mllp").set(connections_.size());
}

}  // namespace vigie::door
