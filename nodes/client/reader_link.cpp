#include "nodes/client/reader_link.hpp"

#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>

#include "messages/types/protocol/assignment_events.hpp"

namespace vigie::client {
namespace {

constexpr Millis unanswered_text_warning{5000};
constexpr Millis repeated_exam_pause{1000};
constexpr Millis unattended_offer_max{5000};
constexpr Millis detach_timeout{3000};
constexpr Millis sleep_max{250};

Error error_in(const Answer& answer) {
  Error error{answer.code, answer.text, answer.reason};
  error.what = text_of(error, Language::english);
  return error;
}

}  // namespace

bool is_same_request(const ExamCard& one, const ExamCard& other) {
  return one.revision == other.revision && one.side == other.side && one.modality == other.modality;
}

ReaderLink::ReaderLink(std::unique_ptr<Client> client, PersonId person, const std::string& post,
                       SignedTexts texts)
    : client_(std::move(client)),
      texts_(std::move(texts)),
      notices_(texts_, person),
      outbox_(texts_, [this](const OutgoingText& text) { take_answer(text); }),
      wake_up_(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {
  client_->on_connection = [this](const ConnectionNews& news) {
    if (news.reason.reason.why == Why::key_revoked) end_ = Error{Errc::unknown_key, news.why};
  };
  SessionHandler handler;
  handler.event = [this](Session&, const Event& event) { take_event(event); };
  handler.reader = [this](Session&, const ReaderState& state) { state_ = state; };
  handler.lost = [this](Session&, const Answer& answer) { end_ = error_in(answer); };
  handler.kept = [this](Session&, const Command& command) {
    outbox_.on_stored(report_in(command));
  };
  session_ = &client_->open({.person = person,
                             .role = Role::reader,
                             .post = post,
                             .desk = Desk::reader,
                             .reports_contact = true,
                             .restores_mode = true},
                            std::move(handler));
  thread_ = std::thread([this] { run(); });
}

ReaderLink::~ReaderLink() {
  close();
  thread_.join();
  ::close(wake_up_);
}

void ReaderLink::close() {
  Lock held = lock();
  if (end_) return;
  // A Detach would give back the held exam, or one whose report a centre has only stored.
  const bool is_accepted =
      !state_.is_offered() || (current_ && current_->is_open && current_->is_accepted &&
                               current_->seen->exam == state_.exam());
  const bool has_work = (has_exam() && is_accepted) || (is_submitted() && !state_.is_submitted) ||
                        state_.set_aside || !outbox_.is_empty();
  // It would also undo the duty head's decision.
  const bool may_detach = !has_work && state_.off_duty != OffDuty::set_away;
  if (may_detach && session_->state() == Session::State::live) {
    const auto is_answered = std::make_shared<bool>(false);
    post(Detach{}, [is_answered](const Answer&) { *is_answered = true; });
    (void)wait(held, detach_timeout, [&] { return *is_answered; });
  }
  end_ = Error{Errc::stopping, "the reader is closed"};
  eventfd_write(wake_up_, 1);
}

void ReaderLink::run() {
  Lock held = lock();
  while (!end_) {
    if (const auto polled = client_->poll(0_ms); !polled) end_ = polled.error();
    follow_submitted();
    follow_current();
    if (!end_) outbox_.drain(*client_, *session_);
    notices_.watch_key(*client_);
    pause_if_unattended();
    changed_.notify_all();
    const Millis pause = client_->has_more() ? 0_ms : std::min(client_->pause(), sleep_max);
    const Wires wires = client_->wires();
    std::vector<pollfd> watched;
    for (const int fd : {wake_up_, wires.frames, wires.news, wires.local_frames, wires.local_news})
      watched.push_back({fd, POLLIN, 0});
    held.unlock();
    ::poll(watched.data(), watched.size(), static_cast<int>(pause.value));
    eventfd_t count = 0;
    eventfd_read(wake_up_, &count);
    held.lock();
  }
  client_.reset();
  changed_.notify_all();
}

void ReaderLink::take_event(const Event& event) {
  notices_.add_event(event);
  const bool is_over =
      event.kind == EventKind::report_validated || event.kind == EventKind::exam_cancelled;
  if (is_over && submitted_.erase(event.exam) > 0) {
    texts_.remove_unsent(event.exam);
    if (current_ && current_->seen->exam == event.exam) current_->is_open = false;
  }
  if (current_ && current_->seen->exam == event.exam && is_taken_away(event.kind))
    current_->lost_by = event.kind;
}

/// Remembers what the answer says before the state does.
void ReaderLink::take_answer(const OutgoingText& text) {
  const Answer& answer = text.answer.value();
  const ExamId exam = exam_of(text.command);
  notices_.learn_number(exam, text.exam_number);
  if (text.waiting_calls == 0) notices_.add_answer(text.command, answer);
  const auto* sign = std::get_if<Sign>(&text.command);
  if (!sign) return;
  submitted_.erase(exam);
  if (answer.reason.why == Why::kept_preliminary || answer.reason.why == Why::filed_late)
    submitted_[exam] = answer.duplicate ? LogIndex{} : answer.index;
  // A text that was only found in the exam's record says nothing about the present assignment.
  if (is_forwarded(answer) && state_.exam() == exam)
    finish(exam, answer.code == Errc::ok && answer.index ? state_.card->epoch : sign->epoch);
}

bool ReaderLink::is_submitted() const {
  const auto found = submitted_.find(state_.exam());
  return state_.is_submitted || (found != submitted_.end() && state_.as_of < found->second);
}

bool ReaderLink::awaits_colleague(ExamId exam) const {
  return state_.exam() == exam && (is_submitted() || state_.awaits_review);
}

bool ReaderLink::has_exam() const {
  if (!state_.card || is_submitted() || outbox_.has_signature(state_.exam())) return false;
  return std::pair(state_.exam(), state_.card->epoch) != finished_;
}

bool ReaderLink::shows_current() const {
  return current_ && current_->is_open && current_->seen->exam == state_.exam();
}

/// The assignment ends when its author moves on. If the exam returns, that is a new offer.
void ReaderLink::follow_submitted() {
  for (auto& [exam, index] : submitted_) {
    if (state_.exam() != exam || state_.as_of >= index) index = {};
  }
  if (!current_ || !current_->signature || !submitted_.contains(current_->seen->exam)) return;
  const ExamId exam = current_->seen->exam;
  if (state_.exam() != exam && state_.set_aside != exam) current_->is_open = false;
}

/// After a lease has expired, the room may offer the exam that the caller is still reading.
void ReaderLink::follow_current() {
  if (!current_ || !current_->is_open || current_->is_sending) return;
  if (!has_exam() || state_.exam() != current_->seen->exam) return;
  if (is_same_request(*state_.card, *current_->seen)) current_->seen = state_.card;
  const bool is_new = std::exchange(current_->epoch, state_.card->epoch) != state_.card->epoch;
  if (is_new && current_->is_accepted && state_.is_offered())
    post(AcceptOffer{state_.exam(), current_->epoch});
}

/// An offer that the caller does not fetch would delay its patient, and then count as missed.
void ReaderLink::pause_if_unattended() {
  if (!has_exam() || !state_.is_offered() || shows_current() || !unattended_since_) {
    unattended_since_ = client_->now();
  } else if (client_->now() - unattended_since_ >= unattended_offer_max) {
    is_paused_ = true;
    finish(state_.exam(), state_.card->epoch);
    post(SetReader{ReaderMode::away});
  }
}

Result<void> ReaderLink::wait(Lock& held, Millis timeout, const std::function<bool()>& is_ready) {
  changed_.wait_for(held, std::chrono::milliseconds(std::min(timeout, no_timeout).value),
                    [&] { return end_ || is_ready(); });
  if (end_) return *end_;
  if (!is_ready()) return Error{Errc::timeout, "nothing arrived within the timeout"};
  return {};
}

Result<void> ReaderLink::wait_for_login(Lock& held, Millis timeout) {
  auto waited = wait(held, timeout, [&] { return state_.session != SessionId{}; });
  if (waited || end_) return waited;
  return Error{Errc::unreachable, "no centre is in service\n" + client_->trouble()};
}

void ReaderLink::post(Command command, Done done) {
  if (end_) return;
  session_->send(std::move(command), std::move(done));
  eventfd_write(wake_up_, 1);
}

Answer ReaderLink::send(Lock& held, const Command& command, Millis timeout) {
  if (is_report(command)) return wait_for_answer(held, add_text(command), timeout);
  const auto result = std::make_shared<std::optional<Answer>>();
  post(command, [result](const Answer& answer) { *result = answer; });
  const auto waited = wait(held, timeout, [&] { return result->has_value(); });
  return *result ? **result : refuse(waited.error());
}

OutgoingPtr ReaderLink::add_text(const Command& command) {
  if (!end_) return outbox_.add(command);
  texts_.on_refused(command);
  return std::make_shared<OutgoingText>(OutgoingText{command});
}

Answer ReaderLink::wait_for_answer(Lock& held, const OutgoingPtr& text, Millis timeout) {
  const auto is_answered = [&] { return text->answer.has_value(); };
  ++text->waiting_calls;
  if (!end_) outbox_.drain(*client_, *session_);
  eventfd_write(wake_up_, 1);
  const auto waited = wait(held, std::min(timeout, unanswered_text_warning), is_answered);
  if (!waited && !end_ && timeout > unanswered_text_warning) {
    notices_.add_queued(text->command);
    (void)wait(held, timeout - unanswered_text_warning, is_answered);
  }
  --text->waiting_calls;
  text->was_queued |= !text->answer || text->answer->code == Errc::kept;
  if (text->answer) return *text->answer;
  return refuse(end_.value_or(Error{Errc::timeout, only_on_workstation}));
}

void ReaderLink::resume_texts(Lock& held, const std::vector<Command>& commands, Millis timeout) {
  std::vector<OutgoingPtr> texts;
  texts.reserve(commands.size());
  for (const Command& command : commands) texts.push_back(outbox_.resume(command));
  const auto is_answered = [](const OutgoingPtr& text) { return text->answer.has_value(); };
  (void)wait(held, timeout, [&] { return std::ranges::all_of(texts, is_answered); });
  for (const OutgoingPtr& text : texts) {
    if (!is_answered(text)) notices_.add_queued(text->command);
  }
}

Result<std::string> ReaderLink::query(Lock& held, QueryKind kind, const std::string& argument,
                                      Millis timeout) {
  if (end_) return *end_;
  const auto result = std::make_shared<std::optional<QueryReply>>();
  const auto done = [result](const QueryReply& reply) { *result = reply; };
  if (kind == QueryKind::exam) {
    query_exam(*client_, argument, done);
  } else {
    client_->send_query({0, kind, argument, {}}, done);
  }
  eventfd_write(wake_up_, 1);
  (void)wait(held, timeout, [&] { return result->has_value(); });
  const std::optional<QueryReply>& reply = *result;
  if (!reply || is_temporary(reply->code))
    return end_.value_or(Error{Errc::unreachable, "no centre answers"});
  if (reply->code != Errc::ok) return error_in(refuse(Error{reply->code, {}}));
  return reply->json;
}

Result<void> ReaderLink::set_mode(Lock& held, ReaderMode mode) {
  is_paused_ = false;
  const auto result = std::make_shared<Answer>();
  post(SetReader{mode}, [result](const Answer& answer) { *result = answer; });
  auto waited = wait(held, no_timeout, [&] {
    const bool is_applied = result->index && state_.as_of >= result->index;
    return result->code != Errc::ok || is_applied ||
           (state_.mode == mode && state_.off_duty == OffDuty::none);
  });
  if (result->code != Errc::ok) return error_in(*result);
  return waited;
}

bool ReaderLink::is_due(bool repeats) const {
  if (!shows_current()) return true;
  const AssignmentRecord::HandOver& given = current_->given;
  if (client_->now() - given.at < repeated_exam_pause) return false;
  if (repeats || given.revision != state_.card->revision) return true;
  return given.is_due_again && !(state_.awaits_review && submitted_.contains(state_.exam()));
}

Result<std::shared_ptr<AssignmentRecord>> ReaderLink::next_offer(Lock& held, Millis timeout,
                                                                 bool repeats) {
  const auto is_off_duty = [&] { return state_.off_duty != OffDuty::none; };
  if (std::exchange(is_paused_, false) && !is_off_duty()) post(SetReader{});
  if (current_ && current_->seen->exam != state_.exam()) current_ = nullptr;
  const auto waited =
      wait(held, timeout, [&] { return has_exam() ? is_due(repeats) : is_off_duty(); });
  if (!waited && (end_ || !repeats || !has_exam())) return waited.error();
  if (!has_exam()) {
    return Error{Errc::not_eligible,
                 state_.off_duty == OffDuty::missed_offer
                     ? "off duty: an offer was not answered in time"
                     : "off duty: the duty head or the site lead marked you as away"};
  }
  if (!shows_current()) {
    current_ = std::make_shared<AssignmentRecord>(
        AssignmentRecord{state_.card, state_.card->epoch, !state_.is_offered()});
  }
  current_->given = {std::this_thread::get_id(), client_->now(), state_.card->revision};
  return current_;
}

Result<Notice> ReaderLink::next_notice(Lock& held, Millis timeout) {
  const auto waited = wait(held, timeout, [&] { return !notices_.is_empty(); });
  if (!waited) return waited.error();
  return notices_.take();
}

Millis ReaderLink::lease_left() const {
  return !end_ && session_->holds() ? session_->holds_until() - client_->now() : 0_ms;
}

}  // namespace vigie::client
