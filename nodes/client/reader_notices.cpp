#include "nodes/client/reader_notices.hpp"

#include <ctime>
#include <utility>

#include "messages/replies/directory.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/workflow/alerts.hpp"
#include "messages/workflow/key_expiry.hpp"

namespace vigie::client {

ReaderNotices::ReaderNotices(const SignedTexts& texts, PersonId person)
    : texts_(texts), alerts_(std::make_unique<presentation::EventAlerts>(Role::reader, person)) {
  for (const auto& [text, line] : texts.notices()) {
    const std::size_t space = line.find(' ');
    learn_number(exam_of(text), line.substr(0, space));
    add("TextRefused", "ring", line.substr(space + 1), &text);
  }
}

ReaderNotices::~ReaderNotices() = default;

void ReaderNotices::add(std::string kind, std::string alert, std::string said,
                        const Command* text) {
  Notice& notice = own_.emplace_back(Notice{std::move(kind), std::move(alert), std::move(said)});
  notice.event.text = notice.said;
  if (!text) return;
  notice.event.exam = exam_of(*text);
  notice.report = report_in(*text);
  notice.report_text = signed_text(*text);
}

void ReaderNotices::add_event(const Event& event) {
  constexpr std::size_t unread_events_max = 1000;
  if (events_.size() == unread_events_max) events_.pop_front();
  const presentation::Alert alert = alerts_->take(event);
  const std::string kind(name_of(event.kind));
  events_.push_back({.kind = kind,
                     .alert = std::string(alert == presentation::Alert::none ? "" : name_of(alert)),
                     .said = presentation::label(presentation::Group::event, kind),
                     .event = event});
}

void ReaderNotices::add_queued(const Command& text) {
  add("TextQueued", "ring", only_on_workstation, &text);
}

void ReaderNotices::add_answer(const Command& text, const Answer& answer) {
  const std::string why =
      text_of(Error{answer.code, answer.text, answer.reason}, Language::english);
  if (answer.code == Errc::kept) {
    add("TextStored", "ring", why + "; phone the hospital", &text);
  } else if (answer.code == Errc::ok && answer.reason.why == Why::none) {
    add("TextSent", "notice", "the text that was waiting has been sent", &text);
  } else if (answer.code == Errc::ok || answer.reason.why == Why::kept_preliminary) {
    add("TextSent", "chime", why, &text);
  } else {
    const std::string said = "a signed text was NOT SENT (" + why + "); phone the hospital";
    texts_.save_notice(text, number_of(exam_of(text)) + ' ' + said);
    add("TextRefused", "ring", said, &text);
  }
}

void ReaderNotices::watch_key(Client& client) {
  if (!key_due_ || client.now() < *key_due_ || !client.is_connected()) return;
  key_due_.reset();
  client.query(QueryKind::directory, "key=own", [this, &client](const QueryReply& reply) {
    key_due_ = client.now() + 1_min;
    const auto key = replies::parse<replies::DirectoryPart>(reply.json);
    const UtcTime until =
        key && key->until_ms ? UtcTime{*key->until_ms} : client.welcome().key_until;
    const UtcTime now{std::time(nullptr) * 1000};
    std::string warning = presentation::key_expiry_warning(until, now, Language::english);
    for (const auto& row : key && key->expiries ? *key->expiries : std::vector<replies::Expiry>{}) {
      if (!warning.empty()) warning += ' ';
      warning += presentation::own_expiry_warning(row, now, Language::english);
    }
    if (std::exchange(key_warning_, warning) != warning && !warning.empty())
      add("KeyExpiring", "notice", warning, nullptr);
  });
}

void ReaderNotices::learn_number(ExamId exam, const std::string& number) {
  const std::size_t hyphen = number.find('-');
  if (hyphen != std::string::npos) prefixes_[door_of(exam)] = number.substr(0, hyphen);
}

std::string ReaderNotices::number_of(ExamId exam) const {
  const auto prefix = prefixes_.find(door_of(exam));
  return prefix == prefixes_.end() ? std::to_string(exam.value) : exam_number(prefix->second, exam);
}

Notice ReaderNotices::take() {
  std::deque<Notice>& queue = own_.empty() ? events_ : own_;
  Notice notice = std::move(queue.front());
  queue.pop_front();
  if (notice.kind == "TextRefused") texts_.remove_notice(notice.report);
  if (notice.event.exam) notice.exam = number_of(notice.event.exam);
  return notice;
}

}  // namespace vigie::client
