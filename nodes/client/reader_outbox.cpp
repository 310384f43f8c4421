#include "nodes/client/reader_outbox.hpp"

#include <algorithm>
#include <utility>

#include "messages/replies/exam.hpp"
#include "messages/types/base/holds.hpp"
#include "messages/workflow/side_check.hpp"
#include "nodes/client/archive_lookup.hpp"

namespace vigie::client {
namespace {

constexpr Millis stored_text_retry{2000};

/// What the exam's record says of a text. Sending it again instead would be refused once the exam
/// has closed, or would sign it over a review that its author has not read.
std::optional<Answer> recorded_answer(const replies::ExamDetail& exam, const Command& command) {
  const auto row = std::ranges::find(exam.reports, report_in(command), &replies::ReportRow::report);
  if (row == exam.reports.end()) return std::nullopt;
  if (row->kind == ReportKind::preliminary && holds_any<Sign>(command))
    return refuse(error_of(Errc::wrong_state, Why::kept_preliminary));
  if (row->kind != ReportKind::late) return Answer{};
  if (exam.state != ExamState::closed) return std::nullopt;  // the room says why it is late
  return refuse(error_of(Errc::stale, Why::report_kept));
}

Command without_ids(Command command) {
  if (SideCheck* check = presentation::side_check_of(command)) *check = {};
  if (auto* text = std::get_if<Preliminary>(&command)) text->report = {};
  if (auto* text = std::get_if<ReviseReport>(&command)) {
    text->report = {};
    text->seen = {};
  }
  if (auto* text = std::get_if<Sign>(&command)) {
    text->report = {};
    text->seen = {};
  }
  return command;
}

}  // namespace

bool is_forwarded(const Answer& answer) {
  const Why why = answer.reason.why;
  return answer.code == Errc::ok || why == Why::report_kept || why == Why::report_parked;
}

bool is_same_text(const Command& one, const Command& other) {
  return without_ids(one) == without_ids(other);
}

void query_exam(Client& client, const std::string& number,
                std::function<void(const QueryReply&)> done) {
  const Query query{0, QueryKind::exam, number, {}};
  client.send_query(query, [&client, query, done = std::move(done)](const QueryReply& first) {
    if (!may_be_archived(first.code, first.json)) return done(first);
    client.send_query(archive_query(query), [first, done](const QueryReply& second) {
      done(is_archive_reply_better(first.code, second.code) ? second : first);
    });
  });
}

OutgoingPtr ReaderOutbox::add(const Command& command) {
  OutgoingPtr newest;
  for (const OutgoingPtr& text : pending_) {
    if (exam_of(text->command) == exam_of(command)) newest = text;
  }
  if (newest && is_same_text(newest->command, command)) return newest;
  texts_.on_signed(command);
  return pending_.emplace_back(std::make_shared<OutgoingText>(OutgoingText{command}));
}

OutgoingPtr ReaderOutbox::resume(const Command& command) {
  return pending_.emplace_back(std::make_shared<OutgoingText>(OutgoingText{
      .command = command, .stage = OutgoingText::Stage::in_doubt, .was_queued = true}));
}

bool ReaderOutbox::has_signature(ExamId exam) const {
  return std::ranges::any_of(pending_, [&](const OutgoingPtr& text) {
    return holds_any<Sign>(text->command) && exam_of(text->command) == exam;
  });
}

void ReaderOutbox::drain(Client& client, Session& session) {
  using Stage = OutgoingText::Stage;
  for (const OutgoingPtr& text : std::vector(pending_)) {
    if (text->stage == Stage::in_doubt && client.now() >= text->retry_at) look_up(client, text);
    if (text->stage == Stage::looking_up && !text->answer) return;
    if (text->stage == Stage::ready) send(client, session, text);
  }
}

void ReaderOutbox::look_up(Client& client, const OutgoingPtr& text) {
  text->stage = OutgoingText::Stage::looking_up;
  query_exam(client, std::to_string(exam_of(text->command).value),
             [this, text](const QueryReply& reply) {
               const auto exam = replies::parse<replies::ExamDetail>(reply.json);
               if (exam) text->exam_number = exam->exam;
               if (const auto answer = exam ? recorded_answer(*exam, text->command) : std::nullopt)
                 return take_answer(text, *answer);
               text->stage = OutgoingText::Stage::ready;
             });
}

void ReaderOutbox::send(Client& client, Session& session, const OutgoingPtr& text) {
  text->stage = OutgoingText::Stage::sent;
  session.send(text->command, [this, text, &client, &session](const Answer& answer) {
    // Whether the text of a lost session has arrived is unknown: the next run finds out.
    if (session.state() == Session::State::lost) return;
    // A call has returned `queued`, or an earlier run signed it, so no author can be asked (T77).
    SideCheck& check = *presentation::side_check_of(text->command);
    if (answer.reason.why == Why::side_unconfirmed && text->was_queued && !check.is_queued) {
      check.is_queued = true;
      text->stage = OutgoingText::Stage::ready;
      return;
    }
    text->stage = OutgoingText::Stage::in_doubt;
    text->retry_at = client.now() + stored_text_retry;
    take_answer(text, answer);
  });
}

void ReaderOutbox::on_stored(ReportId report) {
  for (const OutgoingPtr& text : std::vector(pending_)) {
    if (report_in(text->command) == report) take_answer(text, refuse(Error{Errc::kept, {}}));
  }
}

void ReaderOutbox::take_answer(const OutgoingPtr& text, Answer answer) {
  if (!std::ranges::contains(pending_, text) || (text->answer && answer.code == Errc::kept)) return;
  // The room gives no reason when it is sent a late report twice.
  if (answer.code == Errc::stale && answer.duplicate && answer.reason.why == Why::none)
    answer.reason.why = Why::report_kept;
  text->answer = answer;
  on_answer_(*text);
  const bool is_taken = answer.code == Errc::ok || answer.code == Errc::kept ||
                        answer.reason.why == Why::kept_preliminary;
  // This text replaces a stored preliminary one, which must not be sent again after it.
  for (const OutgoingPtr& older : std::vector(pending_)) {
    if (older == text || !is_taken) break;
    if (!older->answer || !holds_any<Preliminary>(older->command)) continue;
    if (exam_of(older->command) != exam_of(text->command)) continue;
    texts_.on_accepted(older->command);
    std::erase(pending_, older);
  }
  if (answer.code == Errc::kept) return;
  std::erase(pending_, text);
  is_forwarded(answer) ? texts_.on_accepted(text->command) : texts_.on_refused(text->command);
}

}  // namespace vigie::client
