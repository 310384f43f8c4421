#include "nodes/board/connection/user_connection.hpp"

#include <algorithm>
#include <utility>

#include "messages/replies/fault.hpp"
#include "messages/types/base/holds.hpp"
#include "nodes/board/exams/annotations.hpp"
#include "nodes/board/json/timestamps.hpp"

namespace vigie::board {
namespace {

/// Which events a role's screen lives on.
Desk desk_of(Role role) {
  switch (role) {
    case Role::reader:
      return Desk::reader;
    case Role::regulator:
    case Role::assistant:
      return Desk::regulator;
    default:
      return Desk::all;
  }
}

/// A node sends every open exam in the view of Desk::all, which would hold up the board's thread.
std::vector<Event> most_urgent(std::vector<Event> view) {
  constexpr std::size_t view_exams_max = 10'000;
  if (view.size() <= view_exams_max) return view;
  std::ranges::stable_sort(view, {}, &Event::urgency);
  view.resize(view_exams_max);
  return view;
}

bool holds_exam(const ReaderState& state) {
  return state.card && !state.is_offered() && !state.is_submitted;
}

constexpr const char* mode_names[] = {"off", "free", "away", "rest"};
constexpr Millis session_grace{5'000};  ///< a page that is loaded again takes less
constexpr Millis reader_grace{4'000};   ///< the node adds a second
constexpr Millis mode_lasts = 1_h;      ///< out of contact, as in the room
/// Any later, the attempt could take over a session that the reader has opened elsewhere.
constexpr Millis leaving_timeout{5'000};
/// From when a socket opens. Any later, the other login may be the more recent one.
constexpr Millis takeover_check_timeout{2'000};
constexpr Millis pump_time_max{5};  ///< then other users have their turn

}  // namespace

UserConnection::UserConnection(Loop& loop, const SchemaJson& schema, client::ClientOptions options)
    : loop_(loop), schema_(schema), options_(std::move(options)) {}

void UserConnection::open() {
  if (client_) return;
  client_ = std::move(client::Client::make(options_).value());
  client_->on_connection = [this](const client::ConnectionNews& news) {
    broadcast({{"op", "centre"},
               {"site", news.site},
               {"up", news.up},
               {"text", news.up ? std::string() : vigie::text_of(news.reason, Language::french)}});
    const bool is_silent = !news.up && cut_off_since_ &&
                           (is_silent_ || (news.site == cut_off_site_ && news.is_silent()));
    if (std::exchange(is_silent_, is_silent) != is_silent) broadcast(service_message());
    if (news.up) finish_connect(person_ = client_->welcome().person);
    if (news.reason.reason.why != Why::key_revoked) return;
    if (on_key_refused) on_key_refused();
    finish_connect(news.reason);
  };
  client_->on_news = [this](const CentreNews& news) {
    cut_off_since_ = news.has_leader ? std::nullopt : std::optional(news.since);
    cut_off_site_ = client_->welcome().site_name;
    broadcast(service_message());
  };
  client_->on_local = [this](const LocalStatus&) { broadcast(service_message()); };
  soon();
}

bool UserConnection::has_local_room() const {
  const LocalState state = client_ ? client_->local().state : LocalState::closed;
  return state == LocalState::open || state == LocalState::returning;
}

Json UserConnection::service_message() const {
  const bool has_since = cut_off_since_ && *cut_off_since_;
  Json message = {{"op", "majority"},
                  {"has_leader", !cut_off_since_},
                  {"since", has_since ? Json(cut_off_since_->value) : Json()}};
  if (is_silent_) message["is_silent"] = true;
  if (!client_ || client_->local().state == LocalState::closed) return message;
  const LocalStatus& local = client_->local();
  message["local"] = {{"site", client_->local_site()},
                      {"state", name_of(local.state)},
                      {"is_active", client_->works_alone()},
                      {"since", local.since.value},
                      {"shared_as_of", local.shared_as_of.value}};
  return message;
}

void UserConnection::connect(Millis timeout, std::function<void(Result<PersonId>)> then) {
  open();
  if (client_->is_connected()) return then(client_->welcome().person);
  waiting_.push_back(std::move(then));
  connect_timer_ = loop_.after(timeout, [this] {
    finish_connect(Error{Errc::unreachable, client_ ? client_->trouble(Language::french) : ""});
  });
}

void UserConnection::finish_connect(const Result<PersonId>& who) {
  for (const auto& then : std::exchange(waiting_, {})) then(who);
}

/// The SDK's sockets signal an edge: they are asked until they have nothing more.
void UserConnection::pump() {
  if (!client_) return;
  const BootTime end = client::boot_now() + pump_time_max;
  bool has_more = false;
  do {
    (void)client_->poll(0_ms);  // its only fault is a history that cannot be written: there is none
    has_more = client_->has_more();
  } while (has_more && client::boot_now() < end);
  resolve_withheld_losses();
  close_absent_sessions();
  const client::Wires wires = client_->wires();
  if (wires.number != wires_ || wires.frames < 0) {
    wires_ = wires.number;
    const auto watch = [&](int fd) {
      return fd < 0 ? Waiting() : loop_.watch(fd, [this] { pump(); });
    };
    frames_ = watch(wires.frames);
    news_ = watch(wires.news);
    local_frames_ = watch(wires.local_frames);
    local_news_ = watch(wires.local_news);
  }
  const Millis pause = has_more ? 0_ms : client_->pause();
  timer_ = loop_.after(pause, [this] { pump(); });
}

/// After this round: what is asked for together goes out together.
void UserConnection::soon() {
  pumping_ = loop_.after(0_ms, [this] { pump(); });
}

void UserConnection::ask(QueryKind kind, const std::string& argument,
                         std::function<void(const QueryReply&)> then) {
  ask(Query{0, kind, argument, {}}, std::move(then));
}

void UserConnection::ask(Query query, std::function<void(const QueryReply&)> then,
                         std::optional<client::RoomKind> room, Turn turn) {
  open();
  const auto send = [this, query = std::move(query), room](PendingQueries::OnReply on_reply) {
    if (room) {
      client_->send_query_to(*room, query, std::move(on_reply));
    } else {
      client_->send_query(query, std::move(on_reply));
    }
    soon();
  };
  queries_.add(send, std::move(then), std::move(turn));
}

void UserConnection::report_slowed() {
  const BootTime now = client::boot_now();
  if (!is_up() || now < slowed_report_due_) return;
  slowed_report_due_ = now + 1_s;
  ask(QueryKind::fault, replies::json_text(replies::FaultReport{.slowed = true}),
      [](const QueryReply&) {});
}

void UserConnection::send(Role role, Command command, client::Done done,
                          std::function<void()> kept) {
  open();
  const ReportId report = is_report(command) ? report_in(command) : ReportId{};
  // A program may work without a socket, but a late signature does not ask for more work.
  if (!holds_any<Sign, ReviseReport>(command)) role_sessions_[role].is_absent = false;
  client::Session& mine = session(role);
  if (report && kept) role_sessions_[role].kept[report] = std::move(kept);
  mine.send(std::move(command), [this, role, report, done = std::move(done)](const Answer& answer) {
    role_sessions_[role].kept.erase(report);
    done(answer);
  });
  soon();
}

std::pair<ExamId, Epoch> UserConnection::in_hand(Role role) const {
  const auto at = role_sessions_.find(role);
  if (at == role_sessions_.end() || !at->second.session) return {};
  return {at->second.session->exam(), at->second.session->epoch()};
}

client::Session* UserConnection::find_session(Role role) const {
  const auto at = role_sessions_.find(role);
  client::Session* found = at == role_sessions_.end() ? nullptr : at->second.session;
  return found && found->state() != client::Session::State::lost ? found : nullptr;
}

void UserConnection::forget(client::Session*& session) {
  if (!session) return;
  client_->forget(*std::exchange(session, nullptr));
  soon();  // sends the report of lost contact
}

client::Session& UserConnection::session(Role role, bool resumes) {
  if (role == Role::reader) duty_ = Duty::on;
  if (client::Session* found = find_session(role)) return *found;
  RoleSession& role_session = role_sessions_[role];
  forget(role_session.session);
  client::SessionWish wish;
  wish.role = role;
  wish.post = post_;
  wish.is_local_only = is_local_role && is_local_role(role);
  if (role == Role::reader) {
    forget(leaving_);
    if (!is_up())
      wish.site = centre_of_reader(schema_.known_directory(), person_, post_, utc_now());
    if (client::boot_now() < automatic_.until) {
      wish.accept = AcceptMode::automatic;
      if (resumes) wish.id = automatic_.session;
      if (resumes) wish.incarnation = automatic_.incarnation;
    }
    wish.reports_contact = true;
    wish.desk = vigie::Desk::reader;  // it follows by itself what is in hand, for the lease
  }
  role_session.session = &client_->open(wish, handler(role));
  return *role_session.session;
}

client::SessionHandler UserConnection::handler(Role role) {
  client::SessionHandler handler;
  handler.attached = [this, role](client::Session& session, const Answer&) {
    // A centre that is in service sends no notice when the client moves to it.
    if (!client_->works_alone() && std::exchange(cut_off_since_, std::nullopt)) {
      broadcast(service_message());
    }
    notify(role, {{"op", "attached"}, {"site", client_->site_of()}});
    for (auto& [number, watch] : listeners_) {
      if (watch.listener.role == role) follow(watch, session);
    }
  };
  handler.lost = [this, role](client::Session& lost, const Answer& answer) {
    on_lost(role, lost, answer);
  };
  handler.lease_over = [this, role](client::Session&) { notify(role, {{"op", "lease_over"}}); };
  handler.kept = [this, role](client::Session&, const Command& command) {
    const auto at = role_sessions_[role].kept.find(report_in(command));
    if (at != role_sessions_[role].kept.end() && at->second) std::exchange(at->second, {})();
  };
  handler.lease = [this, role](client::Session& session) {
    for (auto& [number, watch] : listeners_) {
      if (watch.listener.role != role) continue;
      watch.checks_until = {};
      if (watch.listener.on_renewal) watch.listener.on_renewal();
    }
    note_accept_mode(session);
  };
  if (role != Role::reader) return handler;
  handler.reader = [this](client::Session& reader, const ReaderState& state) {
    note_accept_mode(reader);
    if (std::exchange(state_at_, state.at) != state.at) state_received_ = client::boot_now();
    for (const auto& [number, watch] : std::map(listeners_)) send_state(watch.listener, state);
  };
  return handler;
}

void UserConnection::on_lost(Role role, const client::Session& lost, const Answer& answer) {
  const bool cannot_resume = lost.wish().id && lost.incarnation() == lost.wish().incarnation;
  if (cannot_resume) return void(session(role));
  if (role == Role::reader) {
    automatic_ = {};
    duty_ = Duty::off;
  }
  const Error error{answer.code, answer.text, answer.reason};
  const Json message = {{"op", "lost"},
                        {"code", errc_name(answer.code)},
                        {"text", vigie::text_of(error, Language::french)}};
  for (auto& [number, watch] : listeners_) {
    if (watch.listener.role != role) continue;
    // The node would refuse each renewal of the subscription.
    if (watch.subscription != 0) client_->unsubscribe(std::exchange(watch.subscription, 0));
    const bool is_new = answer.code == Errc::superseded && client::boot_now() < watch.checks_until;
    watch.withheld_loss = is_new ? message : Json();
  }
  for (const auto& [number, watch] : std::map(listeners_)) {
    if (watch.listener.role != role || !watch.withheld_loss.is_null()) continue;
    watch.listener.on_message(message);
  }
}

/// Runs after the poll, in which the SDK answers the lost session's commands to a local room.
void UserConnection::resolve_withheld_losses() {
  std::vector<std::pair<Listener, Json>> too_late;
  for (auto& [number, watch] : listeners_) {
    if (!watch.has_heartbeat || watch.withheld_loss.is_null()) continue;
    Json loss = std::exchange(watch.withheld_loss, {});
    if (client::boot_now() < std::exchange(watch.checks_until, {})) {
      open_session(watch.listener.role);
    } else {
      too_late.emplace_back(watch.listener, std::move(loss));
    }
  }
  for (const auto& [listener, loss] : too_late) {
    if (!find_session(listener.role)) listener.on_message(loss);
  }
}

void UserConnection::note_accept_mode(const client::Session& reader) {
  const auto state = reader.reader_state();
  if (!state || &reader != find_session(Role::reader)) return;
  automatic_ = {};
  if (state->mode != ReaderMode::free || state->accept != AcceptMode::automatic) return;
  automatic_ = {reader.id(), reader.incarnation(), client::boot_now() + mode_lasts};
}

/// `at` moves on to the present, because clients count an offer's remaining time from it.
void UserConnection::send_state(const Listener& listener, ReaderState state) const {
  if (!listener.wants_state) return;
  if (state.at) state.at = state.at + (client::boot_now() - state_received_);
  listener.on_message({{"op", "reader"}, {"reader", reader_json(schema_, state)}});
}

/// Events of a desk are its session's, which may have another number since.
void UserConnection::follow(Watch& watch, const client::Session& session) {
  if (watch.subscription != 0 && watch.session == session.id()) return;
  if (watch.subscription != 0) client_->unsubscribe(watch.subscription);
  watch.session = session.id();
  const auto on_message = watch.listener.on_message;
  const client::Session* mine = &session;
  const auto annotator =
      std::make_shared<EventAnnotator>(watch.listener.role, client_->welcome().person);
  watch.subscription = client_->subscribe(
      desk_of(watch.listener.role), watch.cursor,
      [this, on_message, mine, annotator, role = watch.listener.role](
          bool is_view, LogIndex cursor, const std::vector<Event>& all) {
        const std::vector<Event> events = is_view ? most_urgent(all) : all;
        Json notification = {{"op", is_view ? "view" : "events"}, {"cursor", cursor.value}};
        const bool is_his = role == Role::reader && role_sessions_[role].session == mine;
        if (is_his) notification["mode"] = mode_names[static_cast<std::size_t>(mine->mode())];
        if (is_his) notification["missed_offer"] = mine->has_missed_offer();
        Json rows = schema_.events(events);
        annotator->annotate(rows, events, is_view, schema_.known_directory());
        notification["events"] = std::move(rows);
        on_message(notification);
      },
      session.id());
}

std::uint64_t UserConnection::listen(Listener listener, LogIndex from) {
  open();
  const std::uint64_t number = next_listener_++;
  const Role role = listener.role;
  Watch& watch = listeners_[number] = {std::move(listener), 0, {}, from};
  watch.listener.on_message(service_message());
  if (!watch.listener.takes_session && !find_session(role)) {
    watch.listener.on_message({{"op", "lost"}, {"code", "superseded"}});
    return number;
  }
  role_sessions_[role].is_absent = false;
  client::Session& mine = session(role, true);
  mine.come_back();  // after leave_local_room()
  if (mine.state() == client::Session::State::live) {
    watch.listener.on_message({{"op", "attached"}, {"site", client_->site_of()}});
    follow(watch, mine);
    if (watch.listener.takes_session)
      watch.checks_until = client::boot_now() + takeover_check_timeout;
    client_->renew(mine);
  }
  if (const auto state = mine.reader_state()) send_state(watch.listener, *state);
  soon();
  return number;
}

void UserConnection::on_heartbeat(std::uint64_t number) {
  const auto at = listeners_.find(number);
  if (at != listeners_.end() && !std::exchange(at->second.has_heartbeat, true)) soon();
}

void UserConnection::leave(std::uint64_t number, Millis grace_max) {
  const auto at = listeners_.find(number);
  if (at == listeners_.end()) return;
  const Role role = at->second.listener.role;
  if (client_ && at->second.subscription != 0) client_->unsubscribe(at->second.subscription);
  listeners_.erase(at);
  if (!client_) return;
  const Millis grace =
      role == Role::reader ? std::clamp(grace_max, 0_ms, reader_grace) : session_grace;
  role_sessions_[role].grace = loop_.after(grace, [this, role] {
    role_sessions_[role].is_absent = !has_listener(role);
    soon();
    role_sessions_[role].grace = {};
  });
  soon();
}

bool UserConnection::has_listener(Role role) const {
  return std::ranges::any_of(listeners_,
                             [&](const auto& entry) { return entry.second.listener.role == role; });
}

bool UserConnection::is_attended() const {
  return !listeners_.empty() ||
         (find_session(Role::reader) && role_sessions_.at(Role::reader).grace);
}

/// A held exam stays with its user until the lease ends.
void UserConnection::close_absent_sessions() {
  client::Session* reader = find_session(Role::reader);
  if (duty_ == Duty::ending && !has_listener(Role::reader) &&
      (!reader || reader->unanswered() == 0)) {
    duty_ = Duty::off;
    end_duty(true, [](const Answer&) {});
  }
  for (auto& [role, role_session] : role_sessions_) {
    if (!role_session.is_absent || !role_session.session) continue;
    const bool is_reader = role_session.session == reader;
    // An Attach that is under way puts the reader in contact, which only its session can undo.
    // One that waits for the end of an outage would supersede their session at another board.
    const bool is_attaching = is_reader && reader->state() == client::Session::State::attaching &&
                              is_up() && !cut_off_since_;
    if (role_session.session->unanswered() > 0 || is_attaching) {
      if (is_reader) leave_local_room(*reader);
      continue;
    }
    forget(role_session.session);
  }
}

/// A command for the shared room can wait for the whole outage, while the local room makes offers.
/// The SDK declares the mode there again on return.
void UserConnection::leave_local_room(client::Session& reader) {
  const bool is_idle_there = client_->works_alone() &&
                             reader.state() == client::Session::State::live &&
                             reader.unanswered() == reader.unanswered_here();
  const auto state = is_idle_there ? reader.reader_state() : std::nullopt;
  if (!state || state->mode != ReaderMode::free || holds_exam(*state) || state->set_aside) return;
  reader.send_to(client::RoomKind::local, Detach{}, [this, &reader](const Answer&) {
    if (has_listener(Role::reader)) reader.come_back();
  });
  soon();
}

void UserConnection::log_out() {
  automatic_ = {};
  if (duty_ != Duty::on) return;
  duty_ = Duty::ending;
  open();
  soon();
}

void UserConnection::end_duty(bool is_logout, const client::Done& done) {
  const client::Session* reader = find_session(Role::reader);
  if (reader && reader->reader_state()) return end_duty(*reader->reader_state(), is_logout, done);
  ask(QueryKind::reader, {}, [this, is_logout, done](const QueryReply& reply) {
    if (reply.reader) return end_duty(*reply.reader, is_logout, done);
    done(refuse(Error{reply.code, {}}));
  });
}

void UserConnection::end_duty(const ReaderState& state, bool is_logout, const client::Done& done) {
  const client::Session* reader = find_session(Role::reader);
  const bool is_in_use =
      reader ? has_listener(Role::reader) || reader->unanswered() > 0 : state.is_in_contact;
  if (is_in_use || (!is_logout && (holds_exam(state) || state.set_aside))) {
    return done(refuse(Error{Errc::wrong_state, {}}));
  }
  automatic_ = {};
  if (!reader && state.mode == ReaderMode::off) return done({});
  leaving_ = &session(Role::reader);
  role_sessions_[Role::reader].session = nullptr;
  duty_ = Duty::off;
  const auto finish = [this] { forget(leaving_); };
  leaving_timer_ = loop_.after(leaving_timeout, finish);
  const Command command =
      holds_exam(state) ? Command{SetReader{ReaderMode::off, AcceptMode::manual}} : Detach{};
  leaving_->send(command, [this, finish, done](const Answer& answer) {
    leaving_timer_ = loop_.after(0_ms, finish);
    done(answer);
  });
  soon();
}

void UserConnection::set_post(const std::string& post) {
  if (post.empty() || std::exchange(post_, post) == post || !listeners_.empty()) return;
  rest();
}

std::optional<Millis> UserConnection::holds_for(Role role) const {
  const auto at = role_sessions_.find(role);
  if (at == role_sessions_.end() || !at->second.session || !at->second.session->holds())
    return std::nullopt;
  return at->second.session->holds_until() - client::boot_now();
}

bool UserConnection::rest() {
  if (!client_) return true;
  if (!queries_.is_empty() || !waiting_.empty() || leaving_ || duty_ == Duty::ending) return false;
  for (const auto& [role, role_session] : role_sessions_) {
    if (role_session.session && role_session.session->unanswered() > 0) return false;
  }
  frames_ = news_ = local_frames_ = local_news_ = timer_ = pumping_ = connect_timer_ = {};
  role_sessions_.clear();
  client_.reset();
  cut_off_since_.reset();
  is_silent_ = false;
  wires_ = 0;
  for (auto& [number, watch] : listeners_) watch.subscription = 0;
  return true;
}

void UserConnection::notify(Role role, const Json& what) {
  const auto all = listeners_;
  for (const auto& [number, watch] : all) {
    if (watch.listener.role == role) watch.listener.on_message(what);
  }
}

void UserConnection::broadcast(const Json& what) {
  const auto all = listeners_;
  for (const auto& [number, watch] : all) watch.listener.on_message(what);
}

}  // namespace vigie::board
