// What time alone does. Each entry fires what is due at its stamp, then its command; at most
// limits::deadlines_per_entry, the rest with the next entry or Tick (design D3, D5).
#include <algorithm>
#include <utility>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/late_text.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/types/node/basis.hpp"
#include "messages/types/protocol/request_rank.hpp"

namespace vigie::room {
namespace {

/// No image for this long counts as complete, where nobody says so (T10).
Millis quiet_time(Modality modality) {
  switch (modality) {
    case Modality::cr:
    case Modality::dx:
      return 30_s;
    case Modality::mr:
      return 10_min;
    default:
      return 3_min;
  }
}

/// A day of half-hours, then whoever paused it has forgotten it for good.
constexpr std::uint8_t hold_reminders_max = 48;

FedTime earlier(FedTime a, FedTime b) { return !a || (b && b < a) ? b : a; }

/// True while nobody waits for the technologist's word.
bool is_acked(const Exam& exam) {
  return exam.protocol_acked == exam.protocol_version ||
         has_task(exam, TaskKind::call_technologist);
}

FedTime regulation_due(const Exam& exam) {
  if (exam.reminders == 0)
    return exam.state_since + (waiting_urgency(exam) == Urgency::p0 ? 30_s : 2_min);
  return exam.reminders == 1 ? exam.state_since + 5_min : FedTime{};
}

FedTime waiting_due(const Exam& exam, const Rules& rules) {
  if (exam.reserved_for) return exam.reserved_until;
  if (exam.relax_step == 0) return exam.ready_at + rules.relax_any;
  if (exam.relax_step == 1) return exam.ready_at + rules.relax_overflow;
  if (exam.reminders > 0) return {};
  const Millis patience = exam.urgency == Urgency::p0 ? rules.relax_any : rules.relax_overflow * 2;
  return std::max(exam.ready_at, exam.state_since) + patience;
}

/// Without a PACS or an expected count, the images are complete once no more arrive.
bool completes_by_silence(const Exam& exam) {
  return exam.images_at && exam.images_expected == 0 && !waits_for_pacs(exam) &&
         !awaits_end_of_scan(exam);
}

FedTime images_due(const Exam& exam, const Directory& directory) {
  const Rules& rules = directory.rules;
  const FedTime last_news = std::max(exam.images_at, exam.imaging.reported_at);
  if (waits_for_pacs(exam) && last_news) {
    return exam.reminders == 0 ? last_news + rules.images_stalled : FedTime{};
  }
  if (!exam.images_at) return exam.reminders == 0 ? exam.state_since + rules.no_images : FedTime{};
  if (completes_by_silence(exam)) {
    const Protocol* protocol = directory.protocol(exam.protocol);
    const bool own = protocol && protocol->quiet > 0_ms;
    return exam.images_at + (own ? protocol->quiet : quiet_time(exam.request.modality));
  }
  return exam.reminders == 0 ? exam.images_at + rules.images_stalled : FedTime{};
}

/// A protocol given: acknowledged, then images.
FedTime protocol_due(const Exam& exam, const Rules& rules) {
  const FedTime images = exam.reminders == 0 ? exam.state_since + rules.no_images : FedTime{};
  if (is_acked(exam)) return images;
  return earlier(exam.state_since + rules.protocol_ack, images);
}

/// Reopened, and nothing new is owed yet. What nobody could be sent is not delivered either.
bool waits_for_version(const Exam& exam) {
  return is_delivered(exam) && !has(exam.flags, ExamFlag::undelivered);
}

/// After the report: support first, then the phone (T17).
FedTime undelivered_due(const Exam& exam, const Rules& rules) {
  // Its task and its recall have their own deadlines, but an earlier withdrawal may be pending.
  if (is_report_suspended(exam) && std::ranges::none_of(exam.deliveries, is_missing_report))
    return {};
  if (waits_for_version(exam)) return exam.state_since + rules.close_after;
  if (exam.reminders == 0) return exam.state_since + rules.undelivered;
  const bool lacks_result =
      exam.former_charts.empty() || std::ranges::any_of(exam.deliveries, is_missing_report);
  const bool call =
      !exam.awaits_feed && lacks_result && exam.reminders == 1 && exam.urgency <= Urgency::p1;
  return call ? exam.state_since + rules.undelivered_call : FedTime{};
}

FedTime delivery_due(const Exam& exam, const Rules& rules) {
  FedTime first;
  for (const Delivery& d : exam.deliveries) {
    if (d.state == DeliveryState::pending && (!first || d.since < first)) first = d.since;
  }
  return first ? first + rules.delivery_owner_timeout : FedTime{};
}

/// In the other states, the deadline of the result covers all rows.
FedTime next_owner_due(const Exam& exam, const Rules& rules) {
  const bool has_no_result_pending = is_open(exam) || (is_final(exam.state) && is_delivered(exam));
  return has_no_result_pending ? delivery_due(exam, rules) : FedTime{};
}

FedTime opening_due(const Exam& exam) {
  if (exam.awaits_feed) {
    const bool is_missing = std::ranges::any_of(exam.deliveries, is_missing_report);
    return is_missing && !has_task(exam, TaskKind::call_hospital) ? exam.open_by : FedTime{};
  }
  if (!exam.open_by || exam.state != ExamState::delivered) return {};
  const bool is_covered = std::ranges::any_of(exam.tasks, is_result_call, &Task::kind) ||
                          std::ranges::any_of(exam.deliveries, [&](const Delivery& d) {
                            return next(d.version) == next_version(exam);
                          });
  return is_covered ? FedTime{} : exam.open_by;
}

FedTime instructions_due(const Exam& exam, const Rules& rules) {
  if (exam.to_hospital.empty() || has_task(exam, TaskKind::call_technologist)) return {};
  return first_call_due(exam, rules);
}

FedTime cancel_due(const Exam& exam, const Rules& rules) {
  const bool is_asked = has(exam.flags, ExamFlag::cancel_asked);
  return is_asked ? exam.cancel_asked_at + rules.cancel_answer : FedTime{};
}

FedTime claim_due(const Exam& exam) {
  return is_claimed_locally(exam) ? exam.reserved_until : FedTime{};
}

void offer_expired(Context& ctx, Exam& exam) {
  const SessionId session = exam.reader_session;
  record_leaving(ctx, exam, EventKind::offer_expired, ExamState::ready).session = session;
  miss_offer(ctx, exam);
  take_from_reader(ctx, exam);
  if (const Session* s = ctx.state.sessions().find(session)) {
    Session& reader = ctx.state.edit_session(s->id);
    Event& event = set_mode(ctx, reader, ReaderMode::away);  // one strike
    event.missed_offer = reader.missed_offer = levels::records_missed_offer(ctx.level());
    ctx.state.reindex(reader);
  }
  return_to_waiting(ctx, exam);
  return_set_aside(ctx, session);
}

void relax(Context& ctx, Exam& exam) {
  if (exam.reserved_for) {  // he did not come: for all
    exam.reserved_for = {};
    exam.reserved_until = {};
    ctx.to_give.push_back(exam.id);
    return;
  }
  if (exam.relax_step == 2) {
    exam.reminders = 1;
    record(ctx, exam, EventKind::exam_without_reader);
    return;
  }
  // Every step that is due: after a pause an exam of a lower class must not be given in between.
  while (exam.relax_step < 2 && waiting_due(exam, ctx.rules()) <= ctx.at) {
    ++exam.relax_step;
    record(ctx, exam, EventKind::exam_relaxed, std::to_string(exam.relax_step));
  }
  ctx.to_give.push_back(exam.id);
}

void remind(Context& ctx, Exam& exam, EventKind kind) {
  ++exam.reminders;
  record(ctx, exam, kind, std::to_string(exam.reminders)).card = card_of(exam);
}

void images_do_not_come(Context& ctx, Exam& exam) {
  remind(ctx, exam, EventKind::images_missing);
  open_task(ctx, exam, TaskKind::find_patient, ctx.rules().task);
}

void report_is_late(Context& ctx, Exam& exam) {
  ++exam.reminders;
  record(ctx, exam, EventKind::report_overdue).session = in_hand_of(exam);
}

void protocol_waits(Context& ctx, Exam& exam) {
  const bool ack = !is_acked(exam) && exam.state_since + ctx.rules().protocol_ack <= ctx.at;
  if (ack) return open_task(ctx, exam, TaskKind::call_technologist, ctx.rules().task);
  images_do_not_come(ctx, exam);
}

void report_does_not_arrive(Context& ctx, Exam& exam) {
  if (waits_for_version(exam) && !is_report_suspended(exam))
    return delivered_if_complete(ctx, exam);
  const FedTime due = undelivered_due(exam, ctx.rules());
  if (due && due <= ctx.at) {
    const bool first = exam.reminders++ == 0;
    const bool is_refiled = closing_delay(exam, ctx.rules()) < ctx.rules().close_after;
    const TaskKind kind = first || is_refiled ? TaskKind::undelivered : TaskKind::call_hospital;
    open_task(ctx, exam, kind, ctx.rules().task);
  }
  rename_owners(ctx, exam, ctx.at - ctx.rules().delivery_owner_timeout);
}

void claim_ran_out(Context& ctx, Exam& exam) { release_claim(ctx, exam, "timeout"); }

void images_stop(Context& ctx, Exam& exam) {
  if (!exam.images_at && !exam.imaging.reported_at) return images_do_not_come(ctx, exam);
  if (completes_by_silence(exam)) return make_ready(ctx, exam);
  remind(ctx, exam, EventKind::images_stalled);
  open_stalled_task(ctx, exam);
}

void still_held(Context& ctx, Exam& exam) {
  if (has(exam.flags, ExamFlag::announced)) return cancel_exam(ctx, exam, "announced");
  remind(ctx, exam, EventKind::exam_held);
}

template <EventKind kind>
void remind_of(Context& ctx, Exam& exam) {
  remind(ctx, exam, kind);
}

void order_does_not_come(Context& ctx, Exam& exam) {
  exam.reminders = 0;
  if (lacks_filing_numbers(exam))
    open_task(ctx, exam, TaskKind::order_awaited, ctx.rules().close_after);
}

void close(Context& ctx, Exam& exam) {
  if (!awaits_replacement(ctx, exam)) return close_exam(ctx, exam.id);
  open_task(ctx, exam, TaskKind::new_report, ctx.rules().task);
}

/// Only the shared room closes exams, and not before the duty head has seen what a cut has left.
bool stays_in_room(const Exam& exam) {
  // For a withdrawn report, the closing time opens the task new_report instead.
  if (exam.has_open_child && !is_withdrawn(exam)) return true;
  if (exam.is_answer_unread || has_open_mark(exam)) return true;
  return exam.local.room || has_pending_instruction(exam) ||
         std::ranges::any_of(exam.tasks, outlasts_exam);
}

/// A notice that is not acknowledged keeps its exam in the room until support closes its task.
FedTime ending_notice_due(const Exam& exam, const Rules& rules) {
  const FedTime next_owner = delivery_due(exam, rules);
  if (!exam.tasks.empty()) return next_owner;
  const bool is_unreported = next_owner && exam.reminders == 0;
  if (!is_unreported && stays_in_room(exam)) return next_owner;
  return earlier(next_owner,
                 exam.state_since + (is_unreported ? rules.undelivered : rules.close_after));
}

void ending_notice_waits(Context& ctx, Exam& exam) {
  const Rules& rules = ctx.rules();
  const bool is_unreported = delivery_due(exam, rules) && exam.reminders == 0;
  if (is_unreported && exam.state_since + rules.undelivered <= ctx.at) {
    exam.reminders = 1;
    open_task(ctx, exam, TaskKind::undelivered, rules.task);
  }
  const bool may_close = !is_unreported && exam.tasks.empty() && !stays_in_room(exam);
  if (may_close && exam.state_since + rules.close_after <= ctx.at) return close(ctx, exam);
  rename_owners(ctx, exam, ctx.at - rules.delivery_owner_timeout);
}

/// What an exam's state is due for. Tasks and wishes to cancel have their own times.
struct Deadline {
  FedTime at;  ///< 0: it waits for somebody
  void (*fire)(Context& ctx, Exam& exam) = nullptr;
};
Deadline deadline_of(const Exam& exam, const Directory& directory) {
  const Rules& rules = directory.rules;
  switch (exam.state) {
    case ExamState::requested:
      return {regulation_due(exam), remind_of<EventKind::regulation_overdue>};
    case ExamState::in_regulation:
      return {exam.claimed_until, claim_ran_out};
    case ExamState::needs_info:
      if (exam.reminders >= 2) break;
      return {exam.state_since + rules.info_reminder * (exam.reminders == 0 ? 1 : 3),
              remind_of<EventKind::info_overdue>};
    case ExamState::protocolled:
      return {protocol_due(exam, rules), protocol_waits};
    case ExamState::acquiring:
      if (const FedTime due = paused_studies_due(exam)) return {due, complete_if_quiet};
      if (exam.scan.is_running && completes_by_silence(exam))  // urgent, so never deferred
        return {images_due(exam, directory), make_ready};
      if (exam.reminders == stall_deferred && !exam.notes.empty()) {  // closing it left a note
        return {exam.notes.back().at + rules.images_stalled * 3, open_stalled_task};
      }
      return {images_due(exam, directory), images_stop};
    case ExamState::ready:
      return {waiting_due(exam, rules), relax};
    case ExamState::offered:
      return {exam.offered_until, offer_expired};
    case ExamState::preliminary:
      if (exam.reminders > 0) break;
      return {exam.state_since + rules.preliminary_reminder, report_is_late};
    case ExamState::held: {
      const bool is_announced = has(exam.flags, ExamFlag::announced);
      if (!is_announced && exam.reminders >= hold_reminders_max) break;
      return {exam.state_since +
                  (is_announced ? rules.close_after : rules.hold_reminder * (exam.reminders + 1)),
              still_held};
    }
    case ExamState::validated:
      return {earlier(delivery_due(exam, rules), undelivered_due(exam, rules)),
              report_does_not_arrive};
    case ExamState::delivered: {
      if (exam.reminders > 0) {
        return {exam.delivered_at + std::min(written_order_wait, rules.close_after),
                order_does_not_come};
      }
      const bool open = has(exam.flags, ExamFlag::late_report | ExamFlag::critical);
      if (open || !exam.tasks.empty() || stays_in_room(exam)) break;
      if (message_due(exam) || opening_due(exam) || notices_due(exam, rules)) break;
      const FedTime last_message = exam.messages.empty() ? FedTime{} : exam.messages.back().at;
      return {std::max(exam.delivered_at, last_message) + closing_delay(exam, rules), close};
    }
    case ExamState::refused:
    case ExamState::cancelled:
      if (!is_delivered(exam)) return {ending_notice_due(exam, rules), ending_notice_waits};
      if (stays_in_room(exam)) break;
      return {exam.state_since + rules.close_after, close};
    case ExamState::none:
    case ExamState::reading:
    case ExamState::suspended:
    case ExamState::closed:
      break;
  }
  return {};
}

void fire(Context& ctx, ExamId id) {
  Exam& exam = ctx.state.edit_exam(id);
  ring_tasks(ctx, exam);
  escalate_messages(ctx, exam);
  if (is_open(exam) && exam.guard_until && exam.guard_until <= ctx.at) guard_is_over(ctx, exam);
  const FedTime answer = cancel_due(exam, ctx.rules());
  if (answer && answer <= ctx.at) refuse_cancel(ctx, exam, "unanswered");
  if (claim_due(exam) && claim_due(exam) <= ctx.at) expire_claim(ctx, exam);
  if (opening_due(exam) && exam.open_by <= ctx.at)
    open_task(ctx, exam, TaskKind::call_hospital, ctx.rules().task);
  escalate_notices(ctx, exam);
  update_instructions(ctx, exam);
  if (exam.late_text.refer_at && exam.late_text.refer_at <= ctx.at) refer_if_unattended(ctx, exam);
  const FedTime next_owner = next_owner_due(exam, ctx.rules());
  if (next_owner && next_owner <= ctx.at) message_waits(ctx, exam);
  const Deadline due = deadline_of(exam, ctx.directory());
  if (due.at && due.at <= ctx.at) due.fire(ctx, exam);
}

}  // namespace

FedTime next_due(const Exam& exam, const Directory& directory) {
  if (is_moved(exam)) return {};  // a change would need another import
  const FedTime stage =
      is_open(exam) ? earlier(exam.guard_until, exam.late_text.refer_at) : opening_due(exam);
  const FedTime own = earlier(stage, earlier(task_due(exam), cancel_due(exam, directory.rules)));
  const FedTime ledger =
      earlier(next_owner_due(exam, directory.rules), notices_due(exam, directory.rules));
  const FedTime other = earlier(earlier(message_due(exam), claim_due(exam)), ledger);
  const FedTime call = instructions_due(exam, directory.rules);
  return earlier(earlier(own, other), earlier(call, deadline_of(exam, directory).at));
}

void fire_deadlines(Context& ctx, bool roster_turned) {
  // Who may read since the roster's turn takes the first of all, what is due now among it.
  const auto give = [&ctx, &roster_turned] {
    if (std::exchange(roster_turned, false)) give_to_free(ctx);
    give_waiting(ctx);
  };
  std::vector<ExamId> due;
  for (std::size_t left = limits::deadlines_per_entry; left > 0; left -= due.size()) {
    due.clear();
    for (const auto& [when, id] : ctx.state.due()) {
      if (when > ctx.at || due.size() == left) break;
      due.push_back(id);
    }
    if (due.empty()) break;
    for (const ExamId id : due) {
      fire(ctx, id);
      if (const Exam* exam = ctx.state.exams().find(id)) ctx.state.reindex(*exam);
    }
    give();  // may be due again
  }
  give();
}

void restart_offers(Context& ctx) {
  std::vector<ExamId> offered;
  for (const auto& [id, slot] : ctx.state.sessions().slots()) {
    const Exam* exam = slot.record.exam ? ctx.state.exams().find(slot.record.exam) : nullptr;
    if (exam && exam->state == ExamState::offered) offered.push_back(exam->id);
  }
  for (ExamId id : offered) {
    Exam& exam = ctx.state.edit_exam(id);
    const Rules& rules = ctx.rules();
    exam.offered_until =
        ctx.at + (exam.urgency == Urgency::p0 ? rules.offer_timeout_p0 : rules.offer_timeout);
    ctx.state.reindex(exam);
  }
}

}  // namespace vigie::room
