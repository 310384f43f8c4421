#include "nodes/client/session_pair.hpp"

#include <utility>

#include "messages/types/base/holds.hpp"

namespace vigie::client {
namespace {

Answer room_closed() { return refuse(error_of(Errc::wrong_state, Why::no_local_room)); }

bool is_order(const Command& command) { return holds_any<Submit>(command); }

}  // namespace

SessionPair::SessionPair(const RoomChoice& choice, const SessionWish& wish, SessionHandler handler)
    : choice_(choice), wish_(wish), handler_(std::move(handler)) {
  if (wish.desk == Desk::reader) reader_.emplace(wish.accept);
}

SessionHandler SessionPair::handler_for(RoomKind room) {
  const auto self = shared_from_this();
  SessionHandler handler;
  handler.attached = [self, room](Session&, const Answer& a) { self->on_attached(room, a); };
  handler.event = [self, room](Session&, const Event& event) { self->on_event(room, event); };
  handler.view = [self, room](Session&, const std::vector<Event>& v) { self->on_view(room, v); };
  handler.lost = [self, room](Session&, const Answer& answer) { self->on_lost(room, answer); };
  handler.lease = [self, room](Session&) {
    if (room == self->serving() && self->handler_.lease) self->handler_.lease(*self->shared_);
  };
  handler.lease_over = [self, room](Session&) {
    const auto& notify = self->handler_.lease_over;
    if (room == self->serving() && notify) notify(*self->shared_);
  };
  handler.reader = [self, room](Session&, const ReaderState&) { self->on_reader(room); };
  if (room == RoomKind::shared)
    handler.kept = [self](Session&, const Command& command) { self->on_stored_locally(command); };
  return handler;
}

void SessionPair::set_shared(Session& session) {
  shared_ = &session;
  session.router_ = this;
}

bool SessionPair::is_live(RoomKind room) const {
  const Session* session = session_in(room);
  return session && session->state_ == Session::State::live;
}

RoomKind SessionPair::active() const {
  if (wish_.is_local_only) return RoomKind::local;
  return local_ ? choice_.active() : RoomKind::shared;
}

RoomKind SessionPair::serving() const { return is_merging() ? reader_->serving() : active(); }

const Session& SessionPair::active_session() const {
  const Session* session = session_in(active());
  return session && shared_->state_ != Session::State::lost ? *session : *shared_;
}

const Session& SessionPair::serving_session() const {
  const Session* session = session_in(serving());
  return session ? *session : *shared_;
}

ReaderMode SessionPair::mode() const {
  return is_merging() ? reader_->mode() : shared_->mode_here();
}

bool SessionPair::has_missed_offer() const {
  return mode() == ReaderMode::away &&
         (shared_->has_missed_offer_here() || (local_ && local_->has_missed_offer_here()));
}

std::size_t SessionPair::unanswered_locally() const { return local_ ? local_->unanswered() : 0; }

std::optional<ReaderState> SessionPair::reader_state() const {
  auto state = reader_ ? reader_->state() : std::nullopt;
  if (!state) return state;
  state->session = shared_->id();
  if (wish_.restores_mode && !has_left_ && state->mode == ReaderMode::off)
    state->mode = reader_->mode();
  if (state->mode != ReaderMode::away) state->off_duty = OffDuty::none;
  return state;
}

// The local session's life.

bool SessionPair::wants_local() const {
  const bool is_over = has_left_ || is_abandoned_ || shared_->state_ == Session::State::lost;
  const bool has_no_use = wish_.role == Role::board || wish_.role == Role::auditor;
  if (local_ || is_over || has_no_use || !choice_.has_room()) return false;
  return !is_refused_ || choice_.active() == RoomKind::local;
}

SessionWish SessionPair::local_wish() const {
  SessionWish wish = wish_;
  wish.id = {};
  wish.incarnation = {};
  wish.is_local_only = false;
  if (reader_) wish.accept = AcceptMode::manual;
  return wish;
}

void SessionPair::set_local(Session& session) {
  local_ = &session;
  followed_ = RoomKind::shared;
  if (!reader_) return;
  reader_->open_local();
  reader_->set_active(active());
}

void SessionPair::release_local() {
  if (!local_) return;
  auto left = std::exchange(local_, nullptr)->withdraw([](const Command&) { return true; });
  if (is_abandoned_) return;
  for (auto& asked : left) {
    if (follows_its_exam(asked.command) && !wish_.is_local_only) {
      shared_->send_here(std::move(asked.command), std::move(asked.done));
    } else if (asked.done) {
      const bool is_moot = holds_any<SetReader, Detach>(asked.command);
      asked.done(is_moot ? Answer{} : room_closed());
    }
  }
  if (reader_) reader_->close_local();
}

void SessionPair::on_room_closed() {
  release_local();
  is_refused_ = false;
  const bool is_over = is_abandoned_ || shared_->state_ == Session::State::lost;
  if (wish_.is_local_only && !is_over) shared_->lose(room_closed());
}

void SessionPair::step() {
  if (is_abandoned_ || shared_->state_ == Session::State::lost) return;
  if (std::exchange(followed_, active()) != active()) follow_switch();
  if (reader_) keep_reader_in_one_room();
}

void SessionPair::follow_switch() {
  if (reader_) {
    reader_->set_active(followed_);
  } else if (Session* session = session_in(followed_); session && wish_.desk != Desk::none) {
    session->refresh_view();
  }
  if (followed_ != RoomKind::local || !local_ || !works_locally(wish_.role)) return;
  // An order must not wait for the end of the cut. The import joins it by its key, should the
  // shared room have it after all.
  for (auto& asked : shared_->withdraw(is_order)) {
    local_->send(std::move(asked.command), std::move(asked.done));
  }
}

void SessionPair::keep_reader_in_one_room() {
  // An attach can be given an exam at once, before any SetReader arrives.
  const bool is_elsewhere = is_merging() && serving() != RoomKind::shared;
  shared_->wish_.accept = is_elsewhere ? AcceptMode::manual : accept_;
  for (const RoomKind room : {RoomKind::shared, RoomKind::local}) {
    const bool can_answer = is_live(room) && (room == RoomKind::local || choice_.has_service);
    if (can_answer && !has_left_ && reader_->is_due(room)) send_mode(room, {});
  }
  if (reader_->take_view_change()) show_merged_view();
  show_state(false);
}

// Commands.

void SessionPair::send(Command command, Done done) {
  if (holds_any<Detach>(command)) return detach(std::move(done));
  if (std::exchange(has_left_, false) && local_) come_back();
  if (const auto* mode = reader_ ? std::get_if<SetReader>(&command) : nullptr) {
    reader_->want(*mode);
    // An expired session takes this from its next Attach.
    accept_ = mode->mode == ReaderMode::free ? mode->accept : AcceptMode::manual;
    if (!is_merging()) shared_->wish_.accept = accept_;
    if (is_merging()) return send_mode(choice_.has_service ? serving() : active(), std::move(done));
  }
  if (wish_.is_local_only) return send_to(RoomKind::local, std::move(command), std::move(done));
  // An exam keeps its local number after the hand-over.
  const bool is_held_there =
      shared_->exam_ && shared_->exam_ == exam_of(command) && serving() == RoomKind::shared;
  const Route route = local_ && !is_held_there ? choice_.route(command, wish_.role) : Route::shared;
  if (route == Route::local_first) return send_local_first(std::move(command), std::move(done));
  const bool is_local = route == Route::local || holds_any<ReadHere>(command);
  send_to(is_local ? RoomKind::local : RoomKind::shared, std::move(command), std::move(done));
}

void SessionPair::send_to(RoomKind room, Command command, Done done) {
  if (room == RoomKind::shared) return send_shared(std::move(command), std::move(done));
  if (local_) return local_->send(std::move(command), std::move(done));
  if (done) done(room_closed());
}

void SessionPair::send_shared(Command command, Done done) {
  if (!reader_ || !ends_reading(command)) {
    return shared_->send_here(std::move(command), std::move(done));
  }
  const ExamId exam = exam_of(command);
  reader_->set_finished(exam, true);
  shared_->send_here(std::move(command), [this, exam, done = std::move(done)](const Answer& a) {
    const bool is_refused = a.code != Errc::ok && shared_->state_ != Session::State::lost;
    if (is_refused) {
      reader_->set_finished(exam, false);
      reader_->set_stored(exam, false);
    }
    if (done) done(a);
    show_state(false);
  });
}

void SessionPair::send_local_first(Command command, Done done) {
  Command again = command;
  local_->send(std::move(command), [this, again = std::move(again), done](const Answer& local) {
    const bool has_moved = local.code == Errc::moved && choice_.has_service;
    if (!local_ || (!has_moved && !is_elsewhere(local.code))) {
      if (done) done(local);
      return;
    }
    shared_->send_here(again, [has_moved, local, done](const Answer& shared) {
      const bool is_in_transit = has_moved && is_elsewhere(shared.code);
      if (done) done(is_in_transit ? local : shared);
    });
  });
}

void SessionPair::send_mode(RoomKind room, Done done) {
  const SetReader command = reader_->mode_for(room);
  reader_->on_mode_sent(room);
  session_in(room)->send_here(command, [this, room, command, done](const Answer& answer) {
    reader_->on_mode_answered(room, command, answer.index);
    if (done) done(answer);
  });
}

void SessionPair::detach(Done done) {
  has_left_ = true;
  shared_->wish_.accept = accept_ = wish_.accept;
  if (reader_ && !is_merging()) reader_->want({ReaderMode::off, accept_});
  const bool is_local = local_ && active() == RoomKind::local;
  if (local_) local_->send(Detach{}, is_local ? done : Done{});
  if (!wish_.is_local_only) shared_->send_here(Detach{}, is_local ? Done{} : done);
}

void SessionPair::come_back() {
  has_left_ = false;
  shared_->come_back_here();
  if (local_) local_->come_back();
}

// What the rooms send.

void SessionPair::on_attached(RoomKind room, Answer answer) {
  if (room == RoomKind::local) {
    if (active() != RoomKind::local && !answer.exam) return;
    answer.session = shared_->id();
  }
  if (handler_.attached) handler_.attached(*shared_, answer);
}

/// The program knows its session by the shared room's id.
void SessionPair::rename(RoomKind room, Event& event) const {
  if (room == RoomKind::local && local_ && event.session == local_->id()) {
    event.session = shared_->id();
  }
}

void SessionPair::on_event(RoomKind room, Event event) {
  if (is_hidden(event)) return;
  rename(room, event);
  const bool is_own = reader_ && event.session == shared_->id();
  take_state(room, false);
  if (is_own ? !reader_->shows(room, event) : !is_shown(wish_.desk, false, room, active())) {
    return;
  }
  if (is_merging() && on_merged) on_merged(false, {event});
  if (handler_.event) handler_.event(*shared_, event);
}

void SessionPair::on_view(RoomKind room, std::vector<Event> view) {
  for (Event& event : view) rename(room, event);
  take_state(room, true);
  if (is_merging()) {
    if (reader_->take_view_change()) show_merged_view();
  } else if (room == active() && handler_.view) {
    handler_.view(*shared_, view);
  }
}

void SessionPair::take_state(RoomKind room, bool is_view) {
  const Session* session = session_in(room);
  if (reader_ && session && session->reader_) reader_->take_state(room, *session->reader_, is_view);
}

void SessionPair::on_reader(RoomKind room) {
  if (!reader_) return;
  take_state(room, false);
  const bool is_forgotten = !is_merging() && !has_left_ &&
                            shared_->mode_here() == ReaderMode::off &&
                            reader_->mode() != ReaderMode::off;
  if (wish_.restores_mode && is_forgotten && !std::exchange(is_restoring_, true)) {
    shared_->send_here(reader_->mode_for(RoomKind::shared),
                       [this](const Answer&) { is_restoring_ = false; });
  }
  show_state(true);
}

void SessionPair::on_stored_locally(const Command& command) {
  if (reader_ && holds_any<Sign>(command)) reader_->set_stored(exam_of(command), true);
  if (handler_.kept) handler_.kept(*shared_, command);
  show_state(false);
}

void SessionPair::show_state(bool may_repeat) {
  const auto state = handler_.reader && !is_abandoned_ ? reader_state() : std::nullopt;
  if (!state) return;
  if (std::exchange(shown_, state) != state || may_repeat) handler_.reader(*shared_, *state);
}

void SessionPair::show_merged_view() {
  const std::vector<Event> view = merged_view();
  if (on_merged) on_merged(true, view);
  if (handler_.view) handler_.view(*shared_, view);
}

void SessionPair::on_lost(RoomKind room, const Answer& answer) {
  if (room == RoomKind::shared) {
    if (handler_.lost) handler_.lost(*shared_, answer);
  } else if (active() != RoomKind::local && answer.code != Errc::superseded) {
    is_refused_ = true;
  } else if (shared_->state_ != Session::State::lost) {
    shared_->lose(answer);
  }
}

}  // namespace vigie::client
