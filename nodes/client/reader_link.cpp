#include "nodes/client/reader_link.hpp"

#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>

#include "messages/types/protocol/assignment_events.hpp"

namespace vigie::client {
namespace {

constexpr std::size_t unread_events_max = 1000;
constexpr Millis unattended_offer_max{5000};
constexpr Millis detach_timeout{3000};
constexpr Millis sleep_max{250};

Error error_in(const Answer& answer) {
  Error error{answer.code, answer.text, answer.reason};
  error.what = text_of(error, Language::english);
  return error;
}

/// Whether the room has the text as the report, or as a late one that a person will see.
bool is_forwarded(const Answer& answer) {
  const Why why = answer.reason.why;
  return answer.code == Errc::ok || why == Why::report_kept || why == Why::report_parked;
}

}  // namespace

bool is_same_request(const ExamCard& one, const ExamCard& other) {
  return one.revision == other.revision && one.side == other.side && one.modality == other.modality;
}

ReaderLink::ReaderLink(std::unique_ptr<Client> client, PersonId person, const std::string& post,
                       SignedTexts texts)
    : client_(std::move(client)),
      texts_(std::move(texts)),
      wake_up_(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {
  client_->on_connection = [this](const ConnectionNews& news) {
    if (news.reason.reason.why == Why::key_revoked) end_ = Error{Errc::unknown_key, news.why};
  };
  SessionHandler handler;
  handler.event = [this](Session&, const Event& event) { take_event(event); };
  handler.reader = [this](Session&, const ReaderState& state) { state_ = state; };
  handler.lost = [this](Session&, const Answer& answer) { end_ = error_in(answer); };
  handler.kept = [this](Session&, const Command& command) {
    if (const auto waiting = on_stored_.extract(report_in(command)))
      waiting.mapped()(refuse(Error{Errc::kept, {}}));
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
  const bool has_work = (has_exam() && is_accepted) || state_.set_aside || reports_unanswered_ > 0;
  if (!has_work && session_->state() == Session::State::live) {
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
    follow_current();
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
  if (events_.size() == unread_events_max) events_.pop_front();
  events_.push_back(event);
  if (current_ && current_->seen->exam == event.exam && is_taken_away(event.kind))
    current_->lost_by = event.kind;
}

bool ReaderLink::has_exam() const {
  return state_.card && std::pair(state_.exam(), state_.card->epoch) != finished_;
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
  const bool is_known = current_ && current_->is_open && current_->seen->exam == state_.exam();
  if (!has_exam() || !state_.is_offered() || is_known || !unattended_since_) {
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

Answer ReaderLink::send(Lock& held, const Command& command) {
  const auto result = std::make_shared<std::optional<Answer>>();
  if (!is_report(command)) {
    post(command, [result](const Answer& answer) { *result = answer; });
  } else if (end_) {
    texts_.on_refused(command);
  } else {
    const Done record = [this, command, result](const Answer& answer) {
      *result = answer;
      if (is_forwarded(answer) || answer.code == Errc::kept) return texts_.on_accepted(command);
      // Whether the text of a lost session has arrived is unknown: the next run sends it again.
      if (session_->state() != Session::State::lost) texts_.on_refused(command);
    };
    texts_.on_signed(command);
    on_stored_[report_in(command)] = record;
    ++reports_unanswered_;
    post(command, [this, command, record](Answer answer) {
      --reports_unanswered_;
      on_stored_.erase(report_in(command));
      // The room gives no reason when it is sent a late report twice.
      if (answer.code == Errc::stale && answer.duplicate && answer.reason.why == Why::none)
        answer.reason.why = Why::report_kept;
      const auto* sign = std::get_if<Sign>(&command);
      if (sign && is_forwarded(answer) && state_.exam() == sign->exam)
        finish(sign->exam, answer.code == Errc::ok ? state_.card->epoch : sign->epoch);
      record(answer);
    });
  }
  const auto waited = wait(held, no_timeout, [&] { return result->has_value(); });
  return *result ? **result : refuse(waited.error());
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

Result<std::shared_ptr<AssignmentRecord>> ReaderLink::next_offer(Lock& held, Millis timeout) {
  const auto is_off_duty = [&] { return state_.off_duty != OffDuty::none; };
  if (std::exchange(is_paused_, false) && !is_off_duty()) post(SetReader{});
  if (current_ && current_->seen->exam != state_.exam()) current_ = nullptr;
  const auto waited = wait(held, timeout, [&] { return has_exam() || is_off_duty(); });
  if (!waited) return waited.error();
  if (!has_exam()) {
    return Error{Errc::not_eligible,
                 state_.off_duty == OffDuty::missed_offer
                     ? "off duty: an offer was not answered in time"
                     : "off duty: the duty head or the site lead marked you as away"};
  }
  if (!current_ || !current_->is_open || current_->seen->exam != state_.exam()) {
    current_ = std::make_shared<AssignmentRecord>(
        AssignmentRecord{state_.card, state_.card->epoch, !state_.is_offered()});
  }
  return current_;
}

Result<Event> ReaderLink::next_event(Lock& held, Millis timeout) {
  const auto waited = wait(held, timeout, [&] { return !events_.empty(); });
  if (!waited) return waited.error();
  Event event = std::move(events_.front());
  events_.pop_front();
  return event;
}

Millis ReaderLink::lease_left() const {
  return !end_ && session_->holds() ? session_->holds_until() - client_->now() : 0_ms;
}

}  // namespace vigie::client
