// Messages on an exam (T34).
#include <algorithm>
#include <optional>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/late_text.hpp"
#include "actors/core/room/rules/omitted_arguments.hpp"
#include "messages/types/base/utf8.hpp"

namespace vigie::room {
namespace {

/// After the report nobody has the exam open, and its reader may have left.
constexpr Millis unread_message_max = 30_min;

Refusal why_no_part(const Attempt& ctx, const Exam& exam) {
  if (ctx.role == Role::requester || ctx.role == Role::technologist) {
    if (!may_speak_for(ctx, exam.request.establishment)) return refuse(Errc::unauthorised);
  }
  if (ctx.role != Role::reader) return std::nullopt;
  const bool has_written = std::ranges::any_of(exam.reports, [&](const Report& report) {
    return report.author == ctx.by && report.kind != ReportKind::late;
  });
  const bool is_theirs = has_written || exam.reader == ctx.by || exam.last_reader == ctx.by;
  return is_theirs ? std::nullopt : std::optional(refuse(Errc::not_holder));
}

/// A message to the technologist is of no use after the report.
FedTime escalation_due(const Exam& exam, const ExamMessage& message) {
  if (std::ranges::contains(exam.to_hospital, message.id, &Instruction::message)) return {};
  const bool waits = !message.is_escalated && message.to != Role::technologist &&
                     is_final(exam.state) && is_unread(exam, message);
  return waits ? std::max(message.at, exam.signed_at) + unread_message_max : FedTime{};
}

/// A reader who has another exam is not interrupted.
void notify_addressee(Context& ctx, Exam& exam, Role to) {
  const SessionId reader = to == Role::reader ? responsible_reader(ctx.state, exam) : SessionId{};
  const Session* session = ctx.state.sessions().find(reader);
  const bool is_busy = session && session->exam && session->exam != exam.id;
  const std::string addressee(name_of(to));
  record(ctx, exam, EventKind::message_posted, addressee).session = is_busy ? SessionId{} : reader;
  if (is_busy) mention(ctx, exam, EventKind::message_waiting, addressee).session = reader;
}

/// The service's message to a hospital is phoned with its other instructions, and needs no task of
/// its own.
void instruct_message(Context& ctx, Exam& exam, const ExamMessage& message) {
  constexpr auto hospital = Set<Role>::of(Role::requester, Role::technologist);
  if (hospital.contains(message.role) || !hospital.contains(message.to)) return;
  instruct(ctx, exam, {.kind = InstructionKind::message, .to = message.to, .message = message.id});
}

bool lacks_mark(const ExamMessage& message, Role addressee, PersonId person) {
  return message.to == addressee && !std::ranges::contains(message.read, person, &ReadMark::by);
}

/// More than the exam has if the command names an unknown message.
std::size_t shown_count(const Attempt& ctx, const Exam& exam, const ReadMessages& command) {
  const MessageId through = messages_seen(ctx, exam, command.through);
  if (!through) return exam.messages.size();
  const auto last = std::ranges::find(exam.messages, through, &ExamMessage::id);
  return static_cast<std::size_t>(last - exam.messages.begin()) + 1;
}

/// Tells a sender who has omitted `through` that a message is still unread.
Answer with_rest(Answer answer, const Attempt& ctx, const Exam& exam, const ReadMessages& command) {
  const auto is_left = [&](const auto& m) { return lacks_mark(m, addressee_of(ctx.role), ctx.by); };
  if (!command.through && std::ranges::any_of(exam.messages, is_left))
    explain(answer, Why::newer_item);
  return answer;
}

}  // namespace

FedTime message_due(const Exam& exam) {
  FedTime first;
  for (const ExamMessage& message : exam.messages) {
    const FedTime due = escalation_due(exam, message);
    if (due && (!first || due < first)) first = due;
  }
  return first;
}

void escalate_messages(Context& ctx, Exam& exam) {
  for (ExamMessage& message : exam.messages) {
    const FedTime due = escalation_due(exam, message);
    if (!due || due > ctx.at) continue;
    message.is_escalated = true;
    open_task(ctx, exam, TaskKind::unread_message, ctx.rules().task);
  }
}

Refusal check(const Attempt& ctx, const PostMessage& command) {
  const Exam& found = *ctx.exam;
  if (const auto refusal = why_no_part(ctx, found)) return *refusal;
  if (!command.message) return refuse(Errc::bad_value, Why::message_id_missing);
  if (command.to == Role::none || addressee_of(command.to) != command.to) {
    return refuse(Errc::bad_value, Why::addressee);
  }
  const bool is_blank = command.text.find_first_not_of(" \t\r\n") == std::string::npos;
  if (is_blank || command.text.size() > limits::message_bytes || !is_utf8(command.text)) {
    return refuse(Errc::bad_value, Why::message_size);
  }
  const auto known = std::ranges::find(found.messages, command.message, &ExamMessage::id);
  if (known != found.messages.end()) {
    const bool is_same =
        known->from == ctx.by && known->to == command.to && known->text == command.text;
    return is_same ? done_again(found) : refuse(Errc::bad_value, Why::message_id_taken);
  }
  if (found.messages.size() >= limits::messages_count) {
    return refuse(Errc::limit_reached, Why::messages_full);
  }
  return {};
}

Answer on_post_message(Context& ctx, const PostMessage& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  exam.messages.push_back({command.message, ctx.by, ctx.role, command.to, ctx.at, command.text});
  // A reader's note is for the exam's next reader.
  const bool is_note =
      ctx.role == Role::reader && command.to == Role::reader && exam.reader == ctx.by;
  if (is_note) exam.messages.back().read.push_back({ctx.by, ctx.at});
  instruct_message(ctx, exam, exam.messages.back());
  notify_addressee(ctx, exam, command.to);
  const auto& all = exam.messages;
  const bool is_repeat =
      all.size() > 1 && all.end()[-2].role == ctx.role && all.end()[-2].text == command.text;
  if (ctx.role == Role::requester && !is_repeat) add_typed_text(ctx, exam, command.text);
  return done(exam);
}

Refusal check(const Attempt& ctx, const ReadMessages& command) {
  const Exam& found = *ctx.exam;
  if (const auto refusal = why_no_part(ctx, found)) return *refusal;
  const std::size_t count = shown_count(ctx, found, command);
  if (count > found.messages.size()) return refuse(Errc::not_found, Why::no_such_message);
  const auto is_new = [&](const auto& m) { return lacks_mark(m, addressee_of(ctx.role), ctx.by); };
  if (std::none_of(found.messages.data(), found.messages.data() + count, is_new))
    return with_rest(done_again(found), ctx, found, command);
  return {};
}

Answer on_read_messages(Context& ctx, const ReadMessages& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  const Role addressee = addressee_of(ctx.role);
  for (std::size_t i = 0, count = shown_count(ctx, exam, command); i < count; ++i) {
    if (!lacks_mark(exam.messages[i], addressee, ctx.by)) continue;
    std::vector<ReadMark>& marks = exam.messages[i].read;
    if (marks.size() == limits::read_marks_count) marks.erase(marks.begin());
    marks.push_back({ctx.by, ctx.at});
  }
  mention(ctx, exam, EventKind::messages_read, std::string(name_of(addressee))).session =
      responsible_reader(ctx.state, exam);
  const auto is_overdue = [&](const ExamMessage& m) {
    return m.is_escalated && is_unread(exam, m);
  };
  if (std::ranges::none_of(exam.messages, is_overdue)) {
    close_task(ctx, exam, TaskKind::unread_message);
  }
  return with_rest(done(exam), ctx, exam, command);
}

}  // namespace vigie::room
