#include "nodes/client/session.hpp"

#include <algorithm>
#include <utility>

#include "messages/codec/client_codec.hpp"
#include "messages/types/base/holds.hpp"
#include "messages/types/protocol/assignment_events.hpp"
#include "messages/workflow/side_check.hpp"

namespace vigie::client {
namespace {

constexpr Millis silence{2000};          // then an unanswered request is sent again
constexpr Millis large_silence{60'000};  // a large one takes long to replicate on a slow link
constexpr Millis renewal_retry{1000};    // and an unanswered renewal
constexpr Millis renewal_max{10'000};
/// Together they end before the shortest offer (15 s) expires, which would pause the reader.
constexpr Millis contact_renewal{5000}, contact_timeout{8000};
constexpr Millis subscribe_retry{200};
constexpr std::size_t backlog_max = 100'000;
constexpr Millis backlog_age_max{2000};
constexpr Millis report_wait_max{5000};  ///< a report that waits longer counts as queued
constexpr BootTime never{INT64_MAX};

Millis pause(int attempts) { return {std::min<std::int64_t>(20 << std::min(attempts, 8), 2000)}; }

/// What `refusal` is to who asked: no report is refused that a centre keeps, for it hands it on
/// whatever becomes of the session.
Answer told_of(bool is_kept, const Answer& refusal) {
  if (!is_kept) return refusal;
  Answer kept;
  kept.code = Errc::kept;
  return kept;
}

}  // namespace

Session::Session(Lane& lane, SessionWish wish, SessionHandler handler)
    : lane_(lane),
      wish_(std::move(wish)),
      handler_(std::move(handler)),
      id_(wish_.id ? wish_.id : SessionId{draw_id()}),
      incarnation_(wish_.incarnation),
      asked_(wish_.incarnation),
      next_time_(never) {}

void Session::send(Command command, Done done) {
  if (router_) return router_->send(std::move(command), std::move(done));
  send_here(std::move(command), std::move(done));
}

void Session::send_to(RoomKind room, Command command, Done done) {
  if (router_) return router_->send_to(room, std::move(command), std::move(done));
  if (room == RoomKind::shared) return send_here(std::move(command), std::move(done));
  if (done) done(refuse(error_of(Errc::wrong_state, Why::no_local_room)));
}

void Session::send_here(Command command, Done done) {
  Answer refused;
  if (state_ == State::lost) refused.code = Errc::superseded;
  const bool is_directory = holds_any<ApplyDirectory>(command);
  const std::size_t bytes = frame_bytes(ClientRequest{id_, {}, {}, {}, command});
  if (bytes > (is_directory ? limits::upload_bytes : limits::client_frame_bytes)) {
    refused.code = Errc::too_large;
  }
  if (refused.code != Errc::ok) {
    if (done) done(refused);
    return;
  }
  if (is_overloaded() && !is_report(command)) {
    refused_.push_back(std::move(done));
    return due(lane_.now());
  }
  const bool is_large = bytes > limits::client_frame_bytes;
  const bool is_outage = state_ == State::waiting && incarnation_;
  backlog_.push_back(
      {std::move(command), std::move(done), false, is_large, lane_.now(), is_outage});
  come_back_here();
  pump();
  if (is_shut_out_) hand_in();
}

/// A burst of any size is accepted. Only a backlog that is both long and old refuses a command.
bool Session::is_overloaded() const {
  return backlog_.size() >= backlog_max && lane_.now() - backlog_.front().since >= backlog_age_max;
}

void Session::come_back() { router_ ? router_->come_back() : come_back_here(); }

void Session::come_back_here() {
  has_left_ = false;
  if (state_ == State::detached) attach();
}

std::vector<Session::Asked> Session::withdraw(bool (*matches)(const Command&)) {
  take_up_requeued();
  std::vector<Asked> taken;
  for (Sent& sent : window_) {
    if (sent.answered || !matches(sent.command)) continue;
    Command command = sent.command;
    taken.push_back({std::move(command), use_up(sent)});
  }
  for (Asked& asked : std::exchange(backlog_, {})) {
    if (matches(asked.command)) {
      taken.push_back(std::move(asked));
    } else {
      backlog_.push_back(std::move(asked));
    }
  }
  return taken;
}

void Session::refresh_view() {
  cursor_ = Cursor();
  if (state_ == State::live) subscribe();
}

void Session::due(BootTime at) { next_time_ = std::min(next_time_, at); }

/// A large request travels alone. Otherwise a request that overtook it, or that it overtook, would
/// be answered retry_from and sent again and again.
bool Session::may_send(const Asked& asked) const {
  if (unanswered_ > 0 && (asked.is_large || window_.back().is_large)) return false;
  return window_.size() < limits::answers_remembered;
}

void Session::pump() {
  if (state_ != State::live) return;
  while (!backlog_.empty() && may_send(backlog_.front())) {
    Asked asked = std::move(backlog_.front());
    backlog_.pop_front();
    send_next(std::move(asked));
  }
}

void Session::send_next(Asked asked) {
  window_.push_back({std::move(asked), next_});
  next_ = next(next_);
  ++unanswered_;
  transmit(window_.back());
}

void Session::transmit(Sent& sent) {
  const BootTime now = lane_.now();
  ++sent.attempts;
  sent.retry_at = now + (sent.is_large ? large_silence : silence);
  due(sent.retry_at);
  lane_.history().invoke(now, id_, incarnation_, sent.request, sent.command, sent.attempts);
  lane_.push(ClientRequest{id_, incarnation_, sent.request, lane_.seen(), sent.command});
}

void Session::on_upload_progress() {
  for (Sent& sent : window_) {
    if (sent.is_large && !sent.answered) sent.retry_at = lane_.now() + large_silence;
  }
}

void Session::on_connected() {
  if (state_ == State::lost || wish_.is_local_only) return;
  settle();
  for (Sent& sent : window_) {
    if (!sent.answered) transmit(sent);
  }
}

void Session::on_disconnected() {
  is_shut_out_ = false;
  for (Sent& sent : window_) sent.saw_outage = true;
  if (state_ != State::lost) state_ = State::waiting;
}

/// Waits for what is under way.
void Session::settle() {
  state_ = State::settling;
  if (unanswered_ == 0) settled();
}

/// Who has left is not brought back by a late renewal or a new connection: they would take a post,
/// and be given exams that nobody reads.
void Session::settled() {
  if (!has_left_ || !backlog_.empty() || !requeued_.empty()) return attach();
  state_ = State::detached;
}

/// Nobody can attach anybody now. What may not be lost goes to this door all the same, under the
/// numbers of before.
bool Session::hand_in() {
  is_shut_out_ = true;
  take_up_requeued();
  const auto at = std::find_if(backlog_.begin(), backlog_.end(), [](const Asked& asked) {
    return is_report(asked.command) && !asked.is_kept;
  });
  if (at == backlog_.end() || window_.size() >= limits::answers_remembered) return false;
  state_ = State::settling;
  next_ = std::max(next_, RequestNo{1});
  Asked report = std::move(*at);
  backlog_.erase(at);
  send_next(std::move(report));
  return true;
}

void Session::attach() {
  state_ = State::attaching;
  is_shut_out_ = has_left_ = false;
  window_.clear();
  const BootTime now = lane_.now();
  const Attach command{id_,        next(incarnation_), wish_.person, wish_.role,
                       wish_.site, wish_.post,         wish_.accept};
  asked_ = std::max(asked_, command.incarnation);
  attach_again_ = now + silence;
  due(attach_again_);
  lane_.history().invoke(now, id_, command.incarnation, {}, command, ++attach_attempts_);
  lane_.push(ClientRequest{id_, command.incarnation, {}, lane_.seen(), command});
}

void Session::attached(const Answer& answer) {
  if (is_temporary(answer.code)) {
    attach_again_ = lane_.now() + pause(attach_attempts_);
    if (!hand_in()) due(attach_again_);
    return;
  }
  if (answer.code == Errc::superseded && answer.incarnation && answer.incarnation <= asked_) {
    incarnation_ = answer.incarnation;  // our own, whose answer was lost
    return attach();
  }
  if (answer.code == Errc::no_session && incarnation_) {
    incarnation_ = {};  // so long ago that it was forgotten
    return attach();
  }
  if (answer.code != Errc::ok) return lose(answer);
  attach_attempts_ = unanswered_renewals_ = 0;
  if (answer.session && answer.session != id_) {
    const SessionId from = std::exchange(id_, answer.session);
    lane_.renamed(from, *this);
  }
  incarnation_ = answer.incarnation;
  next_ = answer.next ? answer.next : RequestNo{1};
  // What was taken from it meanwhile is not shown as its own until the events say so: the lease
  // that is about to be renewed covers what the room says, nothing else (I9).
  if (answer.exam != exam_) {
    exam_ = {};
    epoch_ = {};
  }
  state_ = State::live;
  take_up_requeued();
  if (wish_.desk != Desk::none) subscribe();
  renew();
  if (handler_.attached) handler_.attached(*this, answer);
  pump();
}

void Session::on_answer(const ClientAnswer& message) {
  const Answer& answer = message.answer;
  if (state_ == State::lost) return;
  if (!answer.request) {
    if (state_ != State::attaching || message.incarnation != next(incarnation_)) return;
    lane_.history().answer(lane_.now(), id_, message.incarnation, answer, "attach");
    return attached(answer);
  }
  if (message.incarnation != incarnation_ || window_.empty()) return;
  const std::uint64_t first = window_.front().request.value;
  if (answer.request.value < first || answer.request.value - first >= window_.size()) return;
  Sent& sent = window_[answer.request.value - first];
  if (sent.answered) return;  // the answer to an earlier attempt
  lane_.history().answer(lane_.now(), id_, incarnation_, answer, name_of(sent.command));
  answered(sent, answer);
  if (state_ == State::lost) return;
  drop_answered();
  if (state_ == State::settling && unanswered_ == 0) return settled();
  if (state_ == State::settling && is_temporary(answer.code)) hand_in();
  pump();
}

void Session::answered(Sent& sent, const Answer& answer) {
  if (answer.code == Errc::kept && !std::exchange(sent.is_kept, true) && handler_.kept) {
    handler_.kept(*this, sent.command);
  }
  // An attach of its own was applied after all.
  const bool is_own = answer.code == Errc::superseded && asked_ > incarnation_;
  if (is_temporary(answer.code) || answer.code == Errc::retry_from) return try_again(sent, answer);
  if (answer.code == Errc::no_session || is_own) {
    state_ = State::settling;
    return requeue(sent);
  }
  if (answer.code == Errc::superseded) return lose(answer);
  if (answer.code == Errc::unknown_key) return lose(answer);
  if (!answer.index && answer.code != Errc::ok) {
    // This door's own matter: an earlier attempt may be on its way through another one.
    if (answer.code == Errc::disk_full && sent.attempts > 1) return try_again(sent, answer);
    // Refused before it reached the log: its number still waits to be used. A Claim of nothing
    // takes it, so that those behind it can be applied.
    const Answer told = told_of(std::exchange(sent.is_kept, false), answer);
    const Done done = use_up(sent);
    if (done) done(told);
    return;
  }
  // The centre files what it keeps, whatever has become of the exam by now.
  const Why why = answer.reason.why;
  if (why == Why::side_unconfirmed && resends_as_queued(sent)) return;
  const bool must_resend =
      why == Why::kept_preliminary || why == Why::filed_late || why == Why::awaits_review;
  const bool is_last_word = answer.code == Errc::ok || answer.code == Errc::stale || must_resend;
  finish(sent, is_last_word ? answer : told_of(sent.is_kept, answer));
}

/// Its author could have no read-back, or has been told that the text is on its way (T77). This is
/// a new request, because an earlier one must keep its content.
bool Session::resends_as_queued(Sent& sent) {
  SideCheck* check = presentation::side_check_of(sent.command);
  const bool has_waited =
      sent.is_kept || sent.saw_outage || lane_.now() - sent.since >= report_wait_max;
  if (!check || check->is_queued || !has_waited) return false;
  check->is_queued = true;
  requeue(sent);
  if (state_ == State::live) take_up_requeued();
  return true;
}

/// The number goes to nothing; @return who waits for what it was.
Done Session::use_up(Sent& sent) {
  sent.command = Claim{};
  sent.is_large = false;
  sent.retry_at = lane_.now();
  due(sent.retry_at);
  return std::exchange(sent.done, {});
}

/// A node's refusal of a field, such as a text that is too long, may not arrive during an outage.
/// An unanswered command is therefore decoded here before it is sent again, and refused likewise.
void Session::refuse_unreadable() {
  const BootTime now = lane_.now();
  std::vector<std::pair<Done, Answer>> refused;
  for (Sent& sent : window_) {
    if (sent.answered || sent.is_large || now < sent.retry_at) continue;
    const ClientRequest request{id_, incarnation_, sent.request, lane_.seen(), sent.command};
    const auto read = codec::decode_client(codec::encode_client({request}));
    const auto* taken = read ? std::get_if<ClientRequest>(&read->front()) : nullptr;
    if (taken && taken->refused == Errc::ok) continue;
    Answer answer = refuse(taken ? unreadable(*taken) : read.error());
    answer.request = sent.request;
    lane_.history().answer(now, id_, incarnation_, answer, name_of(sent.command));
    refused.emplace_back(use_up(sent), std::move(answer));
  }
  for (const auto& [done, answer] : refused) {
    if (done) done(answer);
  }
}

void Session::try_again(Sent& sent, const Answer& answer) {
  const BootTime now = lane_.now();
  if (answer.code != Errc::retry_from) {
    sent.retry_at = now + pause(sent.attempts);
    return due(sent.retry_at);
  }
  // Everything from the missing number on, in order, at the end of this round. The missing one
  // itself is not answered: it is taken along, unless it was sent again just now.
  for (Sent& other : window_) {
    const bool missing = other.request == answer.next && other.retry_at < now + silence;
    if (!other.answered && (missing || &other == &sent)) other.retry_at = now;
  }
  due(now);
}

void Session::finish(Sent& sent, const Answer& answer) {
  sent.answered = true;
  --unanswered_;
  if (answer.code == Errc::ok && holds_any<Detach>(sent.command)) {
    has_left_ = true;
    holds_until_ = {};
    state_ = State::settling;
  }
  const Done done = std::exchange(sent.done, {});
  if (done) done(answer);
}

void Session::requeue(Sent& sent) {
  sent.answered = true;
  --unanswered_;
  requeued_.push_back(std::move(static_cast<Asked&>(sent)));
}

/// Before what was asked for since.
void Session::take_up_requeued() {
  backlog_.insert(backlog_.begin(), std::make_move_iterator(requeued_.begin()),
                  std::make_move_iterator(requeued_.end()));
  requeued_.clear();
}

void Session::drop_answered() {
  while (!window_.empty() && window_.front().answered) window_.pop_front();
}

void Session::lose(const Answer& answer) {
  state_ = State::lost;
  next_time_ = refused_.empty() ? never : lane_.now();
  holds_until_ = {};
  take_up_requeued();
  for (auto sent = window_.rbegin(); sent != window_.rend(); ++sent) {
    if (!sent->answered) backlog_.push_front(std::move(*sent));
  }
  window_.clear();
  unanswered_ = 0;
  const std::deque<Asked> waiting = std::exchange(backlog_, {});
  for (const Asked& asked : waiting) {
    if (asked.done) asked.done(told_of(asked.is_kept, answer));
  }
  if (handler_.lost) handler_.lost(*this, answer);
}

void Session::subscribe() {
  subscribe_at_ = lane_.now() + silence;
  due(subscribe_at_);
  cursor_.subscribed();
  lane_.push(Subscribe{subscription_, wish_.desk, id_, cursor_.index()});
}

void Session::renew() {
  const BootTime now = lane_.now();
  renew_at_ = now + renewal_retry;
  due(renew_at_);
  ++unanswered_renewals_;
  lane_.push(Renew{id_, incarnation_, static_cast<std::uint64_t>(now.value),
                   wish_.reports_contact ? contact_timeout : 0_ms});
}

void Session::renew_early() {
  if (state_ == State::live) renew();
}

void Session::on_forgotten() {
  if (wish_.reports_contact && state_ == State::live) lane_.push(Renew{id_, incarnation_, 0, 1_ms});
}

void Session::on_renewed(const RenewAck& ack) {
  if (state_ != State::live || ack.incarnation != incarnation_) return;
  unanswered_renewals_ = 0;
  const BootTime mark{static_cast<std::int64_t>(ack.mark)};
  if (ack.code == Errc::ok) {
    lease_ = ack.lease;
    // The last word counts, also when it is shorter: a node that leads since need not know of more.
    if (mark >= holds_mark_) {
      holds_mark_ = mark;
      holds_until_ = mark + lease_ * 9 / 10;
      is_over_told_ = false;
      due(holds_until_);
    }
    renew_at_ = mark + std::min(lease_ / 6, wish_.reports_contact ? contact_renewal : renewal_max);
    due(renew_at_);
  }
  lane_.history().lease(lane_.now(), id_, incarnation_, ack.code, holds_until_);
  if (ack.code == Errc::ok && handler_.lease) handler_.lease(*this);
  if (ack.code == Errc::no_session) return settle();
  if (ack.code != Errc::superseded) return;
  Answer over;
  over.code = ack.code;
  lose(over);
}

void Session::on_cover(const Cover& cover) {
  if (state_ == State::lost) return;
  const bool is_next = cover.from == cursor_.index();
  std::vector<Event> events;
  const auto verdict = cursor_.take(cover, events);
  if (is_next && wish_.desk == Desk::reader) {
    // Only the last part of a long cover has the reader's state, and the events need it.
    early_events_.append_range(std::exchange(events, {}));
    if (!cover.reader && cover.to == cover.from) return;
    events = std::exchange(early_events_, {});
  }
  tell(verdict, std::move(events), is_next ? cover.reader : std::nullopt);
}

void Session::on_gap(const Gap& gap) {
  if (state_ == State::lost) return;
  const LogIndex before = cursor_.index();
  std::vector<Event> view;
  const auto verdict = cursor_.take(gap, view);
  if (verdict != Cursor::Verdict::view) return tell(verdict, {}, {});
  if (gap.to < before) lane_.begin_anew(gap.to);
  lane_.history().gap(lane_.now(), id_, gap.from, gap.to);
  exam_ = {};
  early_events_.clear();
  tell(verdict, std::move(view), gap.reader);
}

void Session::tell(Cursor::Verdict verdict, std::vector<Event> events,
                   std::optional<ReaderState> reader) {
  if (verdict == Cursor::Verdict::subscribe && state_ == State::live) return subscribe();
  if (verdict == Cursor::Verdict::behind) return on_complaint();
  if (reader) take_reader(*reader, events);
  for (const Event& event : events) lane_.history().event(lane_.now(), id_, event);
  if (verdict == Cursor::Verdict::view) {
    if (handler_.view) handler_.view(*this, events);
  } else if (handler_.event) {
    for (const Event& event : events) handler_.event(*this, event);
  }
  if (reader && handler_.reader) handler_.reader(*this, *reader);
}

/// A lease that was granted during one assignment does not cover another.
void Session::take_reader(ReaderState reader, const std::vector<Event>& events) {
  const Epoch epoch = reader.card ? reader.card->epoch : Epoch{};
  const bool is_new = reader.card && (reader.exam() != exam_ || epoch != epoch_);
  const bool had_other = std::ranges::any_of(
      events, [&](const Event& event) { return is_given(event.kind) && event.exam != exam_; });
  if ((is_new || had_other) && holds_until_) claim_anew();
  exam_ = reader.exam();
  epoch_ = epoch;
  reader_ = std::move(reader);
}

/// Nothing is held until a renewal that is sent from now on has been answered.
void Session::claim_anew() {
  holds_mark_ = lane_.now();
  holds_until_ = {};
  lane_.history().lease(lane_.now(), id_, incarnation_, Errc::ok, holds_until_);
  if (state_ == State::live) renew();
}

/// Who is cut off hears of nobody that his time is up.
void Session::watch_lease(BootTime now) {
  if (!holds_until_ || is_over_told_) return;
  if (now < holds_until_) return due(holds_until_);
  is_over_told_ = true;
  if (handler_.lease_over) handler_.lease_over(*this);
}

void Session::on_complaint() {
  subscribe_at_ = lane_.now() + subscribe_retry;
  due(subscribe_at_);
}

void Session::on_time() {
  const BootTime now = lane_.now();
  next_time_ = never;
  for (const Done& done : std::exchange(refused_, {})) {
    if (done) done(refuse(Error{Errc::busy, {}}));
  }
  if (state_ != State::lost) watch_lease(now);
  if (state_ == State::waiting || state_ == State::lost) return;
  if (state_ == State::attaching) {
    if (now >= attach_again_) return attach();
    return due(attach_again_);
  }
  refuse_unreadable();
  for (Sent& sent : window_) {
    if (sent.answered) continue;
    if (now >= sent.retry_at) {
      transmit(sent);
    } else {
      due(sent.retry_at);
    }
  }
  if (state_ != State::live) return;
  if (now >= renew_at_) {
    renew();
  } else {
    due(renew_at_);
  }
  if (!cursor_.is_waiting()) return;
  if (now >= subscribe_at_) {
    subscribe();
  } else {
    due(subscribe_at_);
  }
}

}  // namespace vigie::client
