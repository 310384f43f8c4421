// Protocols and answers to a hospital's own messages as rows of the ledger, and the tasks of every
// notice that does not arrive (T51).
#include "actors/core/room/rules/notices.hpp"

#include <algorithm>
#include <vector>

#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/links.hpp"
#include "actors/core/room/rules/local_rules.hpp"

namespace vigie::room {
namespace {

bool awaits_escalation(const Delivery& row) {
  return row.is_notice() && row.state != DeliveryState::acked && !row.is_escalated &&
         row.detail != moved_detail;
}

/// Until a revision arrives, the hospital may carry out the previous protocol.
FedTime escalation_due(const Exam& exam, const Delivery& row, const Rules& rules) {
  if (row.is_refused()) return row.issued_at;
  if (row.kind() != DeliveryKind::protocol) return row.issued_at + rules.undelivered;
  const Millis revision_wait = std::min(rules.protocol_ack, rules.delivery_owner_timeout);
  return row.issued_at + (exam.protocol_version > 1 ? revision_wait : rules.protocol_ack);
}

bool needs_call(const Exam& exam, const Delivery& protocol) {
  const Instruction* revision = find_instruction(exam, InstructionKind::protocol);
  if (revision && revision->via > ReceivedVia::feed) return false;
  const bool is_seen = exam.protocol_acked == exam.protocol_version &&
                       has_event(exam, EventKind::protocol_acked, protocol.issued);
  return stage_of(exam) <= ExamState::acquiring && !is_seen;
}

void queue_protocol_if_missing(Context& ctx, const Exam& exam) {
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  if (!hospital || exam.parent || exam.protocol.empty()) return;
  // A local copy's protocol may have been revised in the shared room.
  if (exam.local.shared && !has_event(exam, EventKind::protocol_assigned) &&
      !has_event(exam, EventKind::protocol_revised))
    return;
  for (std::size_t i = 0; i < hospital->recipients.size(); ++i) {
    const auto recipient = static_cast<std::uint8_t>(i);
    if (takes_protocols(ctx.state, *hospital, hospital->recipients[i]) &&
        !find_row(exam, protocol_message, recipient))
      owe_delivery(ctx, ctx.state.edit_exam(exam.id), *hospital, {protocol_message, recipient});
  }
}

}  // namespace

void mark_protocol_pending(Context& ctx, Exam& exam) {
  if (!levels::delivers_every_message(ctx.level())) return;
  // A feed that has had a protocol gets its revision, whatever its setting is by now.
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  for (const Delivery& row : std::vector(exam.deliveries)) {
    if (hospital && row.version == protocol_message) owe_delivery(ctx, exam, *hospital, row);
  }
  queue_protocol_if_missing(ctx, exam);
}

void queue_missing_protocols(Context& ctx, EstablishmentId hospital) {
  std::vector<ExamId> waiting;
  ctx.state.briefs().each([&](const ExamBrief& brief) {
    const bool may_wait = brief.state == ExamState::protocolled || brief.state == ExamState::held;
    if (brief.hospital == hospital && may_wait) waiting.push_back(brief.id);
  });
  for (const ExamId id : waiting) {
    Exam& exam = ctx.state.edit_exam(id);
    if (!has_begun(exam) && !is_moved(exam) && !exam.stops.unreviewed.contains(Concern::patient))
      queue_protocol_if_missing(ctx, exam);
  }
}

Answer on_notify_sender(Context& ctx, const NotifySender& command) {
  const Exam& found = *ctx.exam;
  const Establishment* hospital = ctx.directory().establishment(found.request.establishment);
  if (!hospital || command.feed.empty() || command.feed.size() > limits::name_bytes)
    return refuse(Errc::not_found, Why::no_recipient);
  const bool is_ended = is_ended_unread(found.state);
  if (found.parent || (!is_ended && !has_begun(found))) return wrong_state(found);
  Delivery row{is_ended ? ReportVersion{} : not_cancelled_message, unlisted_recipient};
  const auto listed = std::ranges::find(hospital->recipients, command.feed);
  if (listed == hospital->recipients.end()) {
    row.feed = command.feed;
  } else {
    row.recipient = static_cast<std::uint8_t>(listed - hospital->recipients.begin());
  }
  const Delivery* known = find_row(found, row.version, row.recipient);
  if (known && known->feed == row.feed && (is_ended || known->state == DeliveryState::pending))
    return done_again(found);
  Exam& exam = ctx.state.edit_exam(found.id);
  if (is_ended && (is_delivered(exam) || exam.reminders > 0)) restart_delivery(ctx, exam);
  owe_delivery(ctx, exam, *hospital, row);
  return done(exam);
}

FedTime notices_due(const Exam& exam, const Rules& rules) {
  FedTime first;
  for (const Delivery& row : exam.deliveries) {
    if (!awaits_escalation(row)) continue;
    const FedTime due = escalation_due(exam, row, rules);
    if (!first || due < first) first = due;
  }
  return first;
}

void escalate_notices(Context& ctx, Exam& exam) {
  for (Delivery& row : exam.deliveries) {
    if (!awaits_escalation(row) || escalation_due(exam, row, ctx.rules()) > ctx.at) continue;
    row.is_escalated = true;
    open_task(ctx, exam, TaskKind::undelivered, ctx.rules().task);
    if (row.is_retraction()) open_task(ctx, exam, TaskKind::wrong_chart, ctx.rules().task);
    if (row.kind() == DeliveryKind::protocol && needs_call(exam, row))
      open_task(ctx, exam, TaskKind::call_technologist, ctx.rules().task);
  }
}

void close_notice_tasks(Context& ctx, Exam& exam, DeliveryKind kind) {
  bool is_complete = !has(exam.flags, ExamFlag::undelivered);
  for (const Delivery& row : exam.deliveries) {
    if (row.state == DeliveryState::acked) continue;
    if (row.kind() == kind || (row.is_retraction() && kind >= DeliveryKind::chart_withdrawal))
      return;
    is_complete = false;
  }
  if (is_complete) close_task(ctx, exam, TaskKind::undelivered);
  // The call is still needed once the scan has begun, or if a local room gave another protocol.
  if (kind == DeliveryKind::protocol && exam.protocol_acked == exam.protocol_version &&
      stage_of(exam) != ExamState::acquiring && !has_task(exam, TaskKind::local_conflict))
    close_task(ctx, exam, TaskKind::call_technologist);
  if (kind >= DeliveryKind::chart_withdrawal && exam.former_charts.size() < former_charts_max)
    close_task(ctx, exam, TaskKind::wrong_chart);
}

}  // namespace vigie::room
