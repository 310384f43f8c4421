#include "nodes/board/connection/user_connection.hpp"

#include <algorithm>
#include <utility>

#include "messages/replies/fault.hpp"
#include "nodes/board/exams/annotations.hpp"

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

constexpr const char* mode_names[] = {"off", "free", "away", "rest"};
constexpr Millis session_grace{5'000};  ///< a page that is loaded again takes less
constexpr Millis pump_time_max{5};      ///< then other users have their turn

}  // namespace

UserConnection::UserConnection(Loop& loop, const SchemaJson& words, client::ClientOptions options,
                               std::function<SiteId()> site, std::string post)
    : loop_(loop),
      schema_(words),
      options_(std::move(options)),
      site_(std::move(site)),
      post_(std::move(post)) {}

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
    if (news.up) finish_connect(client_->welcome().person);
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
  client::Session& mine = session(role);
  if (report && kept) desks_[role].kept[report] = std::move(kept);
  mine.send(std::move(command), [this, role, report, done = std::move(done)](const Answer& answer) {
    desks_[role].kept.erase(report);
    done(answer);
  });
  soon();
}

std::pair<ExamId, Epoch> UserConnection::in_hand(Role role) const {
  const auto at = desks_.find(role);
  if (at == desks_.end() || !at->second.session) return {};
  return {at->second.session->exam(), at->second.session->epoch()};
}

client::Session& UserConnection::session(Role role) {
  Desk& desk = desks_[role];
  if (desk.session && desk.session->state() != client::Session::State::lost) return *desk.session;
  if (desk.session) client_->forget(*desk.session);
  client::SessionWish wish;
  wish.role = role;
  wish.post = post_;
  wish.is_local_only = is_local_role && is_local_role(role);
  if (role == Role::reader) {
    wish.site = site_();
    wish.desk = vigie::Desk::reader;  // it follows by itself what is in hand, for the lease
  }
  desk.session = &client_->open(wish, handler(role));
  return *desk.session;
}

client::SessionHandler UserConnection::handler(Role role) {
  client::SessionHandler handler;
  handler.attached = [this, role](client::Session& session, const Answer&) {
    // A centre that is in service sends no notice when the client moves to it.
    if (!client_->works_alone() && std::exchange(cut_off_since_, std::nullopt)) {
      broadcast(service_message());
    }
    tell(role, {{"op", "attached"}, {"site", client_->site_of()}});
    for (auto& [number, watch] : listeners_) {
      if (watch.listener.role == role) follow(watch, session);
    }
  };
  handler.lost = [this, role](client::Session&, const Answer& answer) {
    for (auto& [number, watch] : listeners_) {  // the node would refuse each renewal of these
      if (watch.listener.role == role && watch.subscription != 0) {
        client_->unsubscribe(std::exchange(watch.subscription, 0));
      }
    }
    tell(role, {{"op", "lost"},
                {"code", errc_name(answer.code)},
                {"text", vigie::text_of(Error{answer.code, answer.text, answer.reason},
                                        Language::french)}});
  };
  handler.lease_over = [this, role](client::Session&) { tell(role, {{"op", "lease_over"}}); };
  handler.kept = [this, role](client::Session&, const Command& command) {
    const auto at = desks_[role].kept.find(report_in(command));
    if (at != desks_[role].kept.end() && at->second) std::exchange(at->second, {})();
  };
  return handler;
}

/// Events of a desk are its session's, which may have another number since.
void UserConnection::follow(Watch& watch, const client::Session& session) {
  if (watch.subscription != 0 && watch.session == session.id()) return;
  if (watch.subscription != 0) client_->unsubscribe(watch.subscription);
  watch.session = session.id();
  const auto hear = watch.listener.hear;
  const client::Session* mine = &session;
  const auto annotator =
      std::make_shared<EventAnnotator>(watch.listener.role, client_->welcome().person);
  watch.subscription = client_->subscribe(
      desk_of(watch.listener.role), watch.cursor,
      [this, hear, mine, annotator, role = watch.listener.role](bool is_view, LogIndex cursor,
                                                                const std::vector<Event>& all) {
        const std::vector<Event> events = is_view ? most_urgent(all) : all;
        Json told = {{"op", is_view ? "view" : "events"}, {"cursor", cursor.value}};
        const bool is_his = role == Role::reader && desks_[role].session == mine;
        if (is_his) told["mode"] = mode_names[static_cast<std::size_t>(mine->mode())];
        if (is_his) told["missed_offer"] = mine->has_missed_offer();
        Json rows = schema_.events(events);
        annotator->annotate(rows, events, is_view, schema_.known_directory());
        told["events"] = std::move(rows);
        hear(told);
      },
      session.id());
}

std::uint64_t UserConnection::listen(Listener listener, LogIndex from) {
  open();
  const std::uint64_t number = next_listener_++;
  const Role role = listener.role;
  Watch& watch = listeners_[number] = {std::move(listener), 0, {}, from};
  watch.listener.hear(service_message());
  const client::Session& mine = session(role);
  if (mine.state() == client::Session::State::live) {
    watch.listener.hear({{"op", "attached"}, {"site", client_->site_of()}});
    follow(watch, mine);
  }
  soon();
  return number;
}

void UserConnection::leave(std::uint64_t number) {
  const auto at = listeners_.find(number);
  if (at == listeners_.end()) return;
  const Role role = at->second.listener.role;
  if (client_ && at->second.subscription != 0) client_->unsubscribe(at->second.subscription);
  listeners_.erase(at);
  if (!client_) return;
  closing_[role] = loop_.after(session_grace, [this, role] { close_session(role); });
  soon();
}

/// Nobody looks at it: a reader is offered nothing more, and what is in hand goes with its lease.
void UserConnection::close_session(Role role) {
  const bool is_shown = std::any_of(listeners_.begin(), listeners_.end(), [&](const auto& entry) {
    return entry.second.listener.role == role;
  });
  const auto at = desks_.find(role);
  client::Session* mine = at == desks_.end() ? nullptr : at->second.session;
  if (is_shown || !mine || !client_) return;
  if (mine->unanswered() > 0) {
    closing_[role] = loop_.after(session_grace, [this, role] { close_session(role); });
    return;
  }
  if (role == Role::reader && !mine->exam()) mine->send(Detach{});
  at->second.session = nullptr;
  pump();  // the word goes out before its session is forgotten
  if (client_) client_->forget(*mine);
}

void UserConnection::set_post(const std::string& post) {
  if (post.empty() || std::exchange(post_, post) == post || !listeners_.empty()) return;
  rest();
}

std::optional<Millis> UserConnection::holds_for(Role role) const {
  const auto at = desks_.find(role);
  if (at == desks_.end() || !at->second.session || !at->second.session->holds())
    return std::nullopt;
  return at->second.session->holds_until() - client::boot_now();
}

bool UserConnection::rest() {
  if (!client_) return true;
  if (!queries_.is_empty() || !waiting_.empty()) return false;
  for (const auto& [role, desk] : desks_) {
    if (desk.session && desk.session->unanswered() > 0) return false;
  }
  frames_ = news_ = local_frames_ = local_news_ = timer_ = pumping_ = connect_timer_ = {};
  closing_.clear();
  desks_.clear();
  client_.reset();
  cut_off_since_.reset();
  is_silent_ = false;
  wires_ = 0;
  for (auto& [number, watch] : listeners_) watch.subscription = 0;
  return true;
}

void UserConnection::tell(Role role, const Json& what) {
  const auto all = listeners_;
  for (const auto& [number, watch] : all) {
    if (watch.listener.role == role) watch.listener.hear(what);
  }
}

void UserConnection::broadcast(const Json& what) {
  const auto all = listeners_;
  for (const auto& [number, watch] : all) watch.listener.hear(what);
}

}  // namespace vigie::board
