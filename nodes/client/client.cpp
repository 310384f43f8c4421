#include "nodes/client/client.hpp"

#include <time.h>

#include <algorithm>
#include <random>
#include <utility>

#include "messages/codec/client_codec.hpp"
#include "messages/codec/read_receipt.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/client/local_link.hpp"

namespace vigie::client {
namespace {

constexpr std::size_t messages_per_frame = 256;
constexpr std::size_t queries_in_flight_max = 32;
/// A burst of any size is accepted. Only a backlog that is both long and old refuses a query.
constexpr std::size_t query_backlog_max = 10'000;
constexpr Millis query_backlog_age_max{2000};
constexpr Millis watch_retry{500};
constexpr Millis watch_again{100};
constexpr Millis local_pause_max{100};  // see Wires::local_frames

Error lost(Why why, std::vector<std::string> about = {}) {
  return error_of(Errc::unreachable, why, std::move(about));
}

std::string endpoint_of(const settings::Endpoint& address) {
  return "tcp://" + settings::text_of(address);
}

}  // namespace

BootTime boot_now() {
  timespec t{};
  clock_gettime(CLOCK_BOOTTIME, &t);
  return {t.tv_sec * 1000 + t.tv_nsec / 1'000'000};
}

Result<ClientOptions> options_from(const settings::ClientSettings& settings) {
  auto keys = link::read_key_file(settings.key_file.string());
  if (!keys) return keys.error();
  ClientOptions options;
  options.federation = settings.federation;
  options.keys = *keys;
  options.person = settings.person;
  options.home = settings.site;
  for (const settings::Centre& centre : settings.centres) {
    options.endpoints.push_back({centre.site, endpoint_of(centre.address), centre.key});
  }
  return options;
}

Millis pause_after(std::size_t rounds, const ClientOptions& options) {
  Millis pause = options.backoff_min;
  for (; rounds > 1 && pause < options.backoff_max; --rounds) pause.value += pause.value / 8 + 1;
  return std::min(pause, options.backoff_max);
}

Client::Client(ClientOptions options)
    : options_(std::move(options)),
      connection_(options_.keys, options_.carrier),
      tried_(options_.endpoints.size()),
      trouble_(options_.endpoints.size(), error_of(Errc::unreachable, Why::not_tried)),
      told_at_(options_.endpoints.size()),
      local_(std::make_unique<LocalLink>(*this)) {
  connect_at_ = options_.now();
}

Client::~Client() = default;

Result<std::unique_ptr<Client>> Client::make(ClientOptions options) {
  if (options.endpoints.empty()) return Error{Errc::bad_configuration, "no centre to connect to"};
  std::unique_ptr<Client> client(new Client(std::move(options)));
  if (!client->options_.history.empty()) {
    auto history = History::open(client->options_.history, client->options_.name);
    if (!history) return history.error();
    client->history_ = std::move(*history);
  }
  return client;
}

std::string Client::trouble(Language language) const {
  std::string all;
  if (welcomed_) return all;
  for (std::size_t i = 0; i < trouble_.size(); ++i) {
    const Endpoint& e = options_.endpoints[i];
    all += (all.empty() ? "" : "\n") + e.site + " (" + e.address +
           "): " + text_of(trouble_[i], language);
  }
  return all;
}

// Connecting.

/// Failed attempts take turns with a centre's keys, of which it has two during a rotation, and then
/// with the address families of its host name.
Endpoint Client::next_endpoint() const {
  Endpoint endpoint = options_.endpoints[endpoint_];
  const auto told = centre_keys_.find(endpoint.site);
  const std::size_t keys = told == centre_keys_.end() ? 1 : told->second.size();
  if (told != centre_keys_.end()) endpoint.key = told->second[tried_[endpoint_] % keys];
  endpoint.prefers_ipv6 ^= tried_[endpoint_] / keys % 2 == 1;
  return endpoint;
}

std::vector<Endpoint> Client::changed_keys() const {
  std::vector<Endpoint> changed;
  for (Endpoint endpoint : options_.endpoints) {
    const auto told = centre_keys_.find(endpoint.site);
    if (told == centre_keys_.end()) continue;
    const bool is_here = welcomed_ && connected_.site == endpoint.site;
    const bool is_over = !std::ranges::contains(told->second, endpoint.key);
    const PublicKey key = is_here ? connected_.key : is_over ? told->second.back() : endpoint.key;
    if (std::exchange(endpoint.key, key) != key) changed.push_back(std::move(endpoint));
  }
  return changed;
}

void Client::connect() {
  const Endpoint& endpoint = connected_ = next_endpoint();
  if (const auto begun = connection_.connect(endpoint); !begun) return leave(begun.error());
  connecting_ = true;
  heard_at_ = probed_at_ = now();
  outbox_.insert(outbox_.begin(), hello());
}

Hello Client::hello() const {
  Hello hello{options_.federation, protocol_version_min, protocol_version,
              "vigie-sdk " + options_.name};
  hello.room = room_;
  return hello;
}

void Client::leave(const Error& why) {
  const Endpoint& endpoint = options_.endpoints[endpoint_];
  const bool was_up = welcomed_;
  const std::string text = text_of(why, Language::english);
  if (was_up) history_.disconnected(now(), endpoint.site, text);
  const bool is_news = was_up || text != text_of(trouble_[endpoint_], Language::english) ||
                       now() - told_at_[endpoint_] >= options_.backoff_max;
  if (is_news) told_at_[endpoint_] = now();
  trouble_[endpoint_] = why;
  if (!was_up) ++tried_[endpoint_];
  connection_.close();
  connecting_ = welcomed_ = false;
  leaderless_since_ = {};
  outbox_.clear();
  frames_.clear();
  for (auto& [id, uploading] : uploads_) uploading.upload.pause();
  for (auto& [number, asked] : queries_) asked.json.clear();
  last_query_sent_ = queries_in_flight_ = 0;
  for (const auto& s : sessions_) s->on_disconnected();
  endpoint_ = (endpoint_ + 1) % options_.endpoints.size();
  const std::size_t rounds = ++failures_ / options_.endpoints.size();
  connect_at_ = now();
  if (failures_ % options_.endpoints.size() == 0)
    connect_at_ = connect_at_ + pause_after(rounds, options_);
  if (is_news && on_connection) on_connection({endpoint.site, false, text, why});
}

bool Client::is_owed() const {
  if (connecting_ || !queries_.empty()) return true;
  return std::any_of(sessions_.begin(), sessions_.end(),
                     [](const auto& s) { return s->awaits_node(); });
}

void Client::run_timers() {
  const BootTime at = now();
  if (!connection_.is_open()) {
    if (at >= connect_at_) connect();
    for (const auto& s : sessions_) {  // their leases end all the same
      if (s->next_time() <= at) s->on_time();
    }
    return;
  }
  const bool owed = is_owed();
  if (!std::exchange(was_owed_, owed) || !owed) heard_at_ = at;  // silence was no sign so far
  if (owed) {
    if (at - heard_at_ >= options_.silence && at - probed_at_ >= options_.probe_after) {
      return leave(lost(connecting_ ? Why::no_answer : Why::node_silent));
    }
    if (welcomed_ && at - heard_at_ >= options_.probe_after && probed_at_ <= heard_at_) {
      probed_at_ = at;  // a Hello is answered at once, whatever else the node is waiting for
      push(hello());
    }
  }
  for (const auto& s : sessions_) {
    if (s->next_time() <= at) s->on_time();
  }
  if (!welcomed_) return;
  for (auto& [number, watch] : watches_) {
    if (watch.cursor.is_waiting() && at >= watch.again_at) subscribe(number, watch);
  }
}

Millis Client::time_left(Millis timeout) const {
  const BootTime at = now();
  if (!refused_queries_.empty()) return 0_ms;
  if (!connection_.is_open()) return std::clamp(connect_at_ - at, 0_ms, timeout);
  BootTime next = at + timeout;
  for (const auto& s : sessions_) next = std::min(next, s->next_time());
  if (is_owed()) {
    const bool probed = connecting_ || probed_at_ > heard_at_;
    next = std::min(next, heard_at_ + (probed ? options_.silence : options_.probe_after));
    if (probed) next = std::max(next, probed_at_ + options_.probe_after);
  }
  for (const auto& [number, watch] : watches_) {
    if (watch.cursor.is_waiting()) next = std::min(next, watch.again_at);
  }
  return std::clamp(next - at, 0_ms, timeout);
}

// Sending.

void Client::pack(std::vector<ClientMessage>& batch) {
  if (batch.empty()) return;
  frames_.push_back(codec::encode_client(batch));
  batch.clear();
}

Result<void> Client::flush() {
  std::vector<ClientMessage> batch;
  std::size_t bytes = 0;
  for (ClientMessage& message : outbox_) {
    std::size_t more = frame_bytes(message);
    const auto* request = std::get_if<ClientRequest>(&message);
    if (request && more > limits::client_frame_bytes) {
      message = resume_upload(*request);
      more = frame_bytes(message);
    }
    if (bytes + more > limits::client_frame_bytes || batch.size() == messages_per_frame) {
      pack(batch);
      bytes = 0;
    }
    bytes += more;
    batch.push_back(std::move(message));
  }
  outbox_.clear();
  pack(batch);
  pack_uploads();
  if (const auto kept = history_.flush(); !kept) return kept.error();
  while (!frames_.empty() && connection_.send(frames_.front())) frames_.pop_front();
  return {};
}

Result<void> Client::send_due() {
  report_refused_queries();
  run_timers();
  return flush();
}

Result<void> Client::send_due_on_both() {
  if (const auto sent = send_due(); !sent) return sent.error();
  return local_->client() ? local_->client()->send_due() : Result<void>();
}

Result<void> Client::poll(Millis timeout) {
  if (const auto sent = send_due_on_both(); !sent) return sent.error();
  if (Client* second = local_->client()) {
    connection_.wait_with(second->connection_, std::min(pause(), timeout));
    receive(0_ms);
    second->receive(0_ms);
  } else {
    receive(pause_here(timeout));
  }
  if (const auto stepped = local_->step(); !stepped) return stepped.error();
  return send_due_on_both();
}

bool Client::has_more() const {
  const bool has_local = local_->client() && local_->client()->has_more();
  return connection_.has_more() || has_local;
}

Wires Client::wires() const {
  Wires wires = connection_.wires();
  wires.number += local_->wires_number() << 32;
  if (const Client* second = local_->client()) {
    const Wires local = second->wires();
    wires.local_frames = local.frames;
    wires.local_news = local.news;
  }
  return wires;
}

Millis Client::pause() const {
  const Client* second = local_->client();
  return pause_here(second ? second->pause_here(local_pause_max) : forever);
}

const LocalStatus& Client::local() const { return local_->choice().status; }
const std::string& Client::local_site() const { return local_->site(); }
bool Client::works_alone() const { return local_->choice().active() == RoomKind::local; }

const std::string& Client::site_of(ExamId exam) const {
  const bool is_local = exam ? is_local_exam(exam) && local_->choice().has_room() : works_alone();
  return is_local ? local_site() : welcome_.site_name;
}

bool ConnectionNews::is_silent() const {
  const Why cause = reason.reason.why;
  return !up && cause != Why::node_leaderless && cause != Why::node_stuck &&
         cause != Why::node_halted;
}

void Client::receive(Millis timeout) {
  const Wire wire = connection_.wait(timeout, [&](std::string_view frame) { take(frame); });
  forgotten_.clear();
  if (std::exchange(has_fresh_news_, false)) local_->on_shared_news(connected_, news_);
  if (leaving_) {
    leave(*std::exchange(leaving_, std::nullopt));
  } else if (connection_.is_open() && wire != Wire::up) {
    static constexpr Why why[] = {Why::none, Why::nobody_listens, Why::key_revoked,
                                  Why::connection_lost};
    leave(lost(why[static_cast<std::size_t>(wire)]));
  }
}

bool Client::poll_until(const std::function<bool()>& done, Millis patience) {
  const BootTime end = now() + patience;
  while (!done()) {
    const Millis left = end - now();
    if (left <= 0_ms || !poll(std::min(left, forever))) return done();
  }
  return true;
}

// Sessions, subscriptions, queries.

Session& Client::open(SessionWish wish, SessionHandler handler) {
  return local_->open(wish, std::move(handler));
}

Session& Client::open_here(SessionWish wish, SessionHandler handler) {
  sessions_.push_back(
      std::make_unique<Session>(static_cast<Lane&>(*this), std::move(wish), std::move(handler)));
  Session& opened = *sessions_.back();
  opened.set_subscription(next_subscription_++);
  by_id_[opened.id()] = &opened;
  by_subscription_[opened.subscription()] = &opened;
  if (welcomed_) opened.on_connected();
  return opened;
}

void Client::forget(Session& gone) {
  local_->forget(gone);
  gone.on_forgotten();
  by_subscription_.erase(gone.subscription());
  uploads_.erase(gone.id());
  std::erase_if(by_id_, [&](const auto& entry) { return entry.second == &gone; });
  const auto at = std::find_if(sessions_.begin(), sessions_.end(),
                               [&](const auto& s) { return s.get() == &gone; });
  if (at == sessions_.end()) return;
  forgotten_.push_back(std::move(*at));  // its own callback may be running
  sessions_.erase(at);
}

void Client::renew(Session& session) { local_->renew(session); }

void Client::renamed(SessionId, Session& session) { by_id_[session.id()] = &session; }

Session* Client::session(SessionId id) const {
  const auto at = by_id_.find(id);
  return at == by_id_.end() ? nullptr : at->second;
}

std::uint32_t Client::subscribe(Desk desk, LogIndex from, OnEvents on_events, SessionId session) {
  const std::uint32_t number = next_subscription_++;
  local_->subscribe(number, desk, from, std::move(on_events), session);
  return number;
}

void Client::subscribe_here(std::uint32_t number, Desk desk, LogIndex from, OnEvents on_events,
                            SessionId session) {
  Watch& watch = watches_[number];
  watch = {desk, Cursor(from), std::move(on_events), {}, session ? session : SessionId{draw_id()}};
  if (welcomed_) subscribe(number, watch);
}

void Client::refresh_view(std::uint32_t number) {
  const auto at = watches_.find(number);
  if (at == watches_.end()) return;
  at->second.cursor = Cursor();
  if (welcomed_) subscribe(number, at->second);
}

LogIndex Client::cursor_of(std::uint32_t number) const {
  const auto at = watches_.find(number);
  return at == watches_.end() ? LogIndex{} : at->second.cursor.index();
}

void Client::unsubscribe(std::uint32_t number) { local_->unsubscribe(number); }

void Client::unsubscribe_here(std::uint32_t number) {
  if (watches_.erase(number) > 0 && welcomed_) push(Subscribe{number, Desk::none, {}, {}});
}

void Client::subscribe(std::uint32_t number, Watch& watch) {
  watch.cursor.subscribed();
  watch.again_at = now() + options_.silence;
  push(Subscribe{number, watch.desk, watch.session, watch.cursor.index(), options_.person});
}

void Client::query(QueryKind kind, std::string argument,
                   std::function<void(const QueryReply&)> done, bool linearizable) {
  send_query({0, kind, std::move(argument), {}, linearizable}, std::move(done));
}

void Client::send_query(Query query, std::function<void(const QueryReply&)> done) {
  local_->send_query(std::move(query), std::move(done));
}

void Client::send_query_to(RoomKind room, Query query,
                           std::function<void(const QueryReply&)> done) {
  local_->send_query(room, std::move(query), std::move(done));
}

void Client::query_here(Query query, std::function<void(const QueryReply&)> done) {
  // Stored reports and the audit trail are on the node's disk, however far behind its room is.
  const bool is_local = query.kind == QueryKind::kept || query.kind == QueryKind::audit ||
                        query.kind == QueryKind::record || query.kind == QueryKind::local;
  query.query = next_query_++;
  query.seen = is_local ? LogIndex{} : seen_;
  if (!query.person) query.person = options_.person;
  const bool is_overloaded = queries_.size() >= query_backlog_max &&
                             now() - queries_.begin()->second.since >= query_backlog_age_max;
  // A node does not answer a frame that is too long, and the query would keep its place for ever.
  const bool is_too_large = frame_bytes(query) > limits::client_frame_bytes;
  if (is_overloaded || is_too_large) {
    refused_queries_.emplace_back(is_too_large ? Errc::too_large : Errc::busy, std::move(done));
    return;
  }
  const std::uint64_t number = query.query;
  queries_.emplace(number, Asked{std::move(query), {}, std::move(done), now()});
  ask_waiting();
}

void Client::ask_waiting() {
  while (welcomed_ && queries_in_flight_ < queries_in_flight_max) {
    const auto next = queries_.upper_bound(last_query_sent_);
    if (next == queries_.end()) return;
    last_query_sent_ = next->first;
    ++queries_in_flight_;
    history_.query(now(), next->second.query);
    push(next->second.query);
  }
}

void Client::report_refused_queries() {
  for (const auto& [code, done] : std::exchange(refused_queries_, {})) {
    if (done) done({0, code, {}, true, {}});
  }
}

// Receiving.

void Client::take(std::string_view frame) {
  auto messages = codec::decode_node(frame);
  heard_at_ = now();
  if (welcomed_ && ++frames_read_ == codec::frames_per_read_receipt) {
    frames_read_ = 0;
    push(codec::read_receipt);
  }
  if (!messages) {
    leaving_ = lost(Why::node_garbled, {messages.error().what});
    return;
  }
  for (NodeMessage& message : *messages) {
    if (leaving_ && leaving_->reason.why == Why::node_too_old) return;
    std::visit([&](auto& m) { handle(m); }, message);
  }
}

void Client::handle(Welcome& welcome) {
  // Welcome::level cannot decide this, because it is low while a node replays an old log.
  if (welcome.node_level < level_min) {
    leaving_ = error_of(Errc::wrong_version, Why::node_too_old);
    return;
  }
  const bool fresh = !welcomed_;
  welcome_ = std::move(welcome);
  for (const CentreKeys& centre : welcome_.centres) {
    if (!centre.keys.empty()) centre_keys_[centre.site] = centre.keys;
  }
  if (welcome_.mode == NodeMode::quarantined || welcome_.mode == NodeMode::stopping) {
    leaving_ =
        lost(welcome_.mode == NodeMode::stopping ? Why::node_stopping : Why::node_quarantined);
    return;
  }
  if (!fresh) return;
  connecting_ = false;
  welcomed_ = true;
  news_ = {true, {}};
  has_fresh_news_ = true;
  failures_ = 0;
  const Endpoint& endpoint = options_.endpoints[endpoint_];
  history_.connected(now(), endpoint.site, welcome_.boot);
  if (on_connection) on_connection({endpoint.site, true, {}});
  for (std::size_t i = 0; i < sessions_.size(); ++i) sessions_[i]->on_connected();
  for (auto& [number, watch] : watches_) subscribe(number, watch);
  ask_waiting();
  frames_read_ = 0;
  push(codec::read_receipt);
}

bool Client::may_leave() const {
  return options_.endpoints.size() > 1 && !local_->holds_shared_connection();
}

/// The query is repeated at the next centre, once. Only this node has its audit trail.
bool Client::moves_from_stalled_disk(Asked& asked) {
  if (!may_leave() || asked.has_moved || asked.query.kind == QueryKind::audit) return false;
  asked.has_moved = true;
  local_->on_shared_leaves(connected_);
  leaving_ = lost(Why::node_stuck);
  return true;
}

/// A node cut off from the others goes on saying so, and so does one that applies nothing more;
/// another centre may be with the majority.
void Client::note_leader(Errc code) {
  const bool is_halted = code == Errc::apply_halted;
  if (code == Errc::timeout && may_leave()) {
    local_->on_shared_leaves(connected_);
    // Its peers may not listen to it; the request goes on under its number.
    leaving_ = lost(Why::node_stuck);
    return;
  }
  if (code != Errc::no_leader && code != Errc::kept && !is_halted) {
    leaderless_since_ = {};
    return;
  }
  if (!leaderless_since_) leaderless_since_ = now();
  if (now() - leaderless_since_ < options_.leaderless || !may_leave()) return;
  local_->on_shared_leaves(connected_);
  leaving_ = lost(is_halted ? Why::node_halted : Why::node_leaderless);
}

void Client::handle(ClientAnswer& answer) {
  seen_ = std::max(seen_, answer.answer.index);
  note_leader(answer.answer.code);
  if (answer.answer.code == Errc::stopping) {
    leaving_ = lost(Why::node_stopping);
  }
  end_upload(answer);
  Answer& result = answer.answer;
  if (!result.text.empty() && result.text == stored_text_of(result.reason)) {
    result.text = text_of(result.reason, Language::english);
  }
  if (Session* s = session(answer.session)) s->on_answer(answer);
}

void Client::handle(RenewAck& ack) {
  note_leader(ack.code);
  if (Session* s = session(ack.session)) s->on_renewed(ack);
}

void Client::handle(Cover& cover) {
  seen_ = std::max(seen_, cover.to);
  const auto at = by_subscription_.find(cover.subscription);
  if (at != by_subscription_.end()) return at->second->on_cover(cover);
  const auto watch = watches_.find(cover.subscription);
  if (watch == watches_.end()) return;
  std::vector<Event> events;
  const auto verdict = watch->second.cursor.take(cover, events);
  tell(watch->first, watch->second, verdict, events);
}

void Client::handle(Gap& gap) {
  const auto at = by_subscription_.find(gap.subscription);
  if (at != by_subscription_.end()) return at->second->on_gap(gap);
  const auto watch = watches_.find(gap.subscription);
  if (watch == watches_.end()) return;
  std::vector<Event> events;
  const LogIndex before = watch->second.cursor.index();
  const auto verdict = watch->second.cursor.take(gap, events);
  if (verdict == Cursor::Verdict::view) history_.gap(now(), {}, gap.from, gap.to);
  if (verdict == Cursor::Verdict::view && gap.to < before) begin_anew(gap.to);
  tell(watch->first, watch->second, verdict, events);
}

void Client::tell(std::uint32_t number, Watch& watch, Cursor::Verdict verdict,
                  const std::vector<Event>& events) {
  if (verdict == Cursor::Verdict::subscribe) return subscribe(number, watch);
  if (verdict == Cursor::Verdict::behind) watch.again_at = now() + watch_retry;
  const bool gap = verdict == Cursor::Verdict::view;
  if (!gap && verdict != Cursor::Verdict::events) return;
  for (const Event& event : events) history_.event(now(), {}, event);
  if (watch.on_events) watch.on_events(gap, watch.cursor.index(), events);
}

void Client::handle(QueryReply& reply) {
  const auto at = queries_.find(reply.query);
  if (at == queries_.end() || reply.query > last_query_sent_) return;
  if (reply.code == Errc::disk_stalled && moves_from_stalled_disk(at->second)) return;
  at->second.json += reply.json;
  if (!reply.last) return;
  Asked asked = std::move(at->second);
  queries_.erase(at);
  --queries_in_flight_;
  ask_waiting();
  seen_ = std::max(seen_, reply.as_of);
  reply.json = std::move(asked.json);
  history_.reply(now(), asked.query, reply);
  if (asked.done) asked.done(reply);
}

void Client::handle(Complaint& complaint) {
  if (complaint.code == Errc::unknown_key && welcomed_) {
    leaving_ = error_of(complaint.code, Why::key_revoked);
    return;
  }
  if (!welcomed_) {
    leaving_ = Error{complaint.code, complaint.what};
    return;
  }
  if (complaint.what == "subscribe") {
    for (const auto& s : sessions_) s->on_complaint();
    // After a reconnection whose desk it is may have to attach first.
    for (auto& [number, watch] : watches_)
      watch.again_at = std::min(watch.again_at, now() + watch_again);
  }
  if (on_complaint) on_complaint(complaint);
}

void Client::handle(CentreNews& news) {
  const bool is_new = news_ != news;
  news_ = news;
  has_fresh_news_ = true;
  if (is_new && on_news) on_news(news_);
}

// Sizes and ids.

namespace {

std::size_t padded(std::string_view text) { return text.size() + 9; }

std::size_t padded(const std::vector<std::string>& texts) {
  std::size_t sum = 8;
  for (const std::string& t : texts) sum += 8 + padded(t);
  return sum;
}

std::size_t request_bytes(const Request& r) {
  return 160 + padded(r.key.authority) + padded(r.key.number) + padded(r.procedure) +
         padded(r.accessions) + padded(r.studies) + padded(r.priors) + padded(r.callback_phone) +
         padded(r.sealed) + padded(r.protocol);
}

/// The most frequent commands are estimated. The others are encoded, so that no field is missed.
std::size_t command_bytes(const Command& command) {
  const auto* submit = std::get_if<Submit>(&command);
  if (submit && submit->assessments.empty() && submit->as_sent.empty() && submit->twins.empty()) {
    std::size_t sum = 64 + padded(submit->message_id) + sizeof(ExamId) * submit->seen.size();
    for (const Request& r : submit->requests) sum += request_bytes(r);
    return sum;
  }
  if (const auto* sign = std::get_if<Sign>(&command)) {
    return 128 + padded(sign->text) + sign->critical.size();
  }
  if (std::holds_alternative<AcceptOffer>(command)) return 128;
  return codec::encode_client({ClientRequest{{}, {}, {}, {}, command}}).size();
}

}  // namespace

std::size_t frame_bytes(const ClientMessage& message) {
  constexpr std::size_t fixed = 128;
  if (const auto* r = std::get_if<ClientRequest>(&message)) {
    return fixed + command_bytes(r->command);
  }
  if (const auto* q = std::get_if<Query>(&message)) {
    return fixed + padded(q->argument) + padded(q->reason);
  }
  if (const auto* p = std::get_if<UploadPart>(&message)) return fixed + padded(p->bytes);
  if (const auto* h = std::get_if<Hello>(&message)) {
    return fixed + padded(h->federation) + padded(h->program);
  }
  return fixed;
}

std::uint64_t draw_id() {
  static std::random_device device;
  std::uint64_t id = 0;
  while (id == 0) id = (std::uint64_t{device()} << 32) | device();
  return id;
}

}  // namespace vigie::client
