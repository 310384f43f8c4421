// Tasks and notes: what somebody has to do about an exam, and why somebody did what he did.
#include <algorithm>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/late_text.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/lost_centres.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/omitted_arguments.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/recalls.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::room {
namespace {

auto find_task(auto& tasks, TaskKind kind) {
  return std::find_if(tasks.begin(), tasks.end(), [&](const Task& t) { return t.kind == kind; });
}

/// A report that cannot be sent may be archived once a person has recorded that the hospital knows
/// its newest version, and nothing else is left to do.
bool may_close_undelivered(const Exam& exam) {
  if (exam.state != ExamState::validated || !exam.tasks.empty() || exam.reports.empty())
    return false;
  return !has(exam.flags, ExamFlag::late_report | ExamFlag::critical) &&
         has_event(exam, EventKind::result_told, exam.reports.back().index);
}

Answer close_undelivered(Context& ctx, Exam& exam) {
  for (Delivery& delivery : exam.deliveries) {
    if (delivery.state == DeliveryState::pending) delivery.state = DeliveryState::failed;
  }
  set_flag(exam, ExamFlag::undelivered, true);
  Answer answer = done(exam);
  close_exam(ctx, exam.id);
  return answer;
}

/// A program of an earlier release records the call, and then closes the task.
bool was_closed_by_call(const Attempt& ctx, TaskKind kind) {
  return kind == TaskKind::critical_result && levels::settles_critical_by_call(ctx.level()) &&
         !ctx.exam->critical.empty() && !has(ctx.exam->flags, ExamFlag::critical) &&
         has_event(*ctx.exam, EventKind::result_told);
}

Answer close_new_report(Context& ctx, const Exam& exam) {
  Answer answer = done(exam);
  if (awaits_replacement(ctx, exam)) {
    if (require_reading(ctx, exam, Purpose::replacement)) explain(answer, Why::reading_continues);
  } else {
    cancel_child(ctx, exam, Purpose::replacement);
  }
  return answer;
}

/// The entry node adds the change itself, as the command's follow-up.
Refusal check_same_patient(const Attempt& ctx, const CloseTask& command) {
  if (command.task != TaskKind::identity || !has_proposed_identity(ctx.exam->request.sealed))
    return refuse(Errc::wrong_state, Why::no_proposed_identity);
  if (is_ended_unread(ctx.exam->state)) return wrong_state(*ctx.exam);
  return check_revision(ctx, *ctx.exam, command.revision, RevisionUse::identity);
}

bool has_unread_answer(const State& state, const Exam& exam) {
  return std::ranges::any_of(family_of(state, exam), [&](const Exam* one) {
    return one->is_answer_unread && one->answer_for == exam.answer_for;
  });
}

/// Settles those of the task's items that the sender has seen.
/// @return The reply if one is left, so that the task stays open.
std::optional<Answer> settle_seen_items(Context& ctx, Exam& exam, const CloseTask& command) {
  const bool keeps_task = levels::assumes_nothing_seen(ctx.level());
  const auto seen = [&] { return results_seen(ctx, exam, command.seen, command.task); };
  switch (command.task) {
    case TaskKind::critical_result:
      if (!settle_shown_marks(ctx, exam, command.seen)) return repeat_newer_mark(ctx, exam);
      break;
    case TaskKind::call_hospital:
    case TaskKind::phone_preliminary:
      if (keeps_task && newest_result(exam) > seen()) return done_in_part(exam, Why::newer_result);
      break;
    case TaskKind::call_technologist:
      receive_by_phone(ctx, exam, command.reason);
      if (keeps_task && has_pending_instruction(exam)) return done_in_part(exam, Why::newer_item);
      break;
    case TaskKind::unread_answer:
      mark_answers_read(ctx, exam, exam.answer_for, seen() ? seen() : ctx.index);
      if (keeps_task && has_unread_answer(ctx.state, exam))
        return done_in_part(exam, Why::newer_item);
      break;
    default:
      break;
  }
  return std::nullopt;
}

}  // namespace

void note(Context& ctx, Exam& exam, EventKind kind, std::string text) {
  auto& notes = exam.notes;
  if (notes.size() == limits::notes_count) {
    // Later deliveries depend on the notes of resend_for_filing(), so those go last.
    notes.erase(std::ranges::min_element(notes, {}, [](const Note& one) {
      const auto event = static_cast<EventKind>(one.event);
      return event == EventKind::order_updated || event == EventKind::delivery_owed;
    }));
  }
  notes.push_back({static_cast<std::uint8_t>(kind), ctx.by, ctx.at, std::move(text)});
}

bool has_task(const Exam& exam, TaskKind kind) {
  return find_task(exam.tasks, kind) != exam.tasks.end();
}

void open_task(Context& ctx, Exam& exam, TaskKind kind, Millis within) {
  if (has_task(exam, kind)) return;
  exam.tasks.push_back({kind, false, ctx.at, ctx.at + within});
  if (levels::assumes_nothing_seen(ctx.level())) exam.tasks.back().opened = ctx.index;
  if (kind == TaskKind::review_change) record_review_start(ctx, exam);
  record(ctx, exam, EventKind::task_opened, std::string(name_of(kind))).card = card_of(exam);
}

void open_or_repeat_task(Context& ctx, Exam& exam, TaskKind kind, Millis within) {
  if (!has_task(exam, kind)) return open_task(ctx, exam, kind, within);
  mention(ctx, exam, EventKind::task_opened, std::string(name_of(kind))).card = card_of(exam);
}

void close_task(Context& ctx, Exam& exam, TaskKind kind) {
  const auto at = find_task(exam.tasks, kind);
  if (at == exam.tasks.end()) return;
  if (kind == TaskKind::call_technologist && has_overdue_instruction(ctx, exam)) return;
  if (kind == TaskKind::ack_change && awaits_confirmation(exam)) return;
  exam.tasks.erase(at);
  if (kind == TaskKind::review_change && stage_of(exam) >= ExamState::protocolled)
    record_regulators_revision(ctx, exam);
  const Concerns reviewed =
      kind == TaskKind::review_change ? std::exchange(exam.stops.unreviewed, {}) : Concerns{};
  if (reviewed.contains(Concern::patient) && is_open(exam)) mark_protocol_pending(ctx, exam);
  record(ctx, exam, EventKind::task_closed, std::string(name_of(kind)));
  if (kind == TaskKind::review_change || kind == TaskKind::ack_change)
    replay::resume_resend(ctx, exam);
}

void drop_tasks(Exam& exam) {
  std::erase_if(exam.tasks, [&](const Task& task) {
    const bool is_for_mark = task.kind == TaskKind::critical_result && has_open_mark(exam);
    return !is_for_mark && !outlasts_exam(task);
  });
}

FedTime task_due(const Exam& exam) {
  FedTime first;
  for (const Task& t : exam.tasks) {
    if (!t.is_overdue && (!first || t.due < first)) first = t.due;
  }
  return first;
}

void ring_tasks(Context& ctx, Exam& exam) {
  for (Task& t : exam.tasks) {
    if (t.is_overdue || t.due > ctx.at) continue;
    t.is_overdue = true;
    record(ctx, exam, EventKind::task_overdue, std::string(name_of(t.kind))).card = card_of(exam);
  }
}

void review_stale_exams(Context& ctx, FedTime before) {
  // From 09:00 UTC, so that the tasks neither open nor become overdue at night.
  const auto day_of = [&](FedTime at) { return (ctx.state.utc(at) - 9_h).value / (24_h).value; };
  if (!levels::reviews_stale_exams(ctx.level()) || ctx.state.local_room()) return;
  if (day_of(before) == day_of(ctx.at)) return;
  const auto is_old = [&](FedTime at) {
    return std::min(ctx.at - at, ctx.utc() - ctx.state.utc(at)) >= 24_h * 7;
  };
  std::vector<ExamId> stale;
  ctx.state.briefs().each([&](const ExamBrief& brief) {
    if (!is_old(brief.received_at) || stale.size() == limits::deadlines_per_entry) return;
    const Exam& exam = *ctx.state.exams().find(brief.id);
    const bool is_idle =
        is_old(exam.state_since) && (exam.notes.empty() || is_old(exam.notes.back().at));
    const bool is_unfinished = is_open(exam) || exam.state == ExamState::validated;
    if (is_idle && is_unfinished && !has_task(exam, TaskKind::stale_exam)) stale.push_back(exam.id);
  });
  for (const ExamId id : stale) open_task(ctx, ctx.state.edit_exam(id), TaskKind::stale_exam, 24_h);
}

void update_derived_tasks(Context& ctx) {
  const auto update = [&ctx](ExamId id) {
    const Exam* exam = ctx.state.exams().find(id);
    if (!exam) return;
    update_recalls(ctx, *exam);
    resend_after_move(ctx, *exam);
    const auto stale = find_task(exam->tasks, TaskKind::stale_exam);
    if (stale != exam->tasks.end() && exam->state_since >= stale->since) {
      close_task(ctx, ctx.state.edit_exam(id), TaskKind::stale_exam);
    }
    update_known_revisions(ctx, *exam);
    if (!exam->to_hospital.empty()) update_instructions(ctx, ctx.state.edit_exam(id));
    if (levels::opens_stalled_task(ctx.level())) update_stalled_task(ctx, *exam);
    if (levels::opens_phone_task(ctx.level())) update_phone_task(ctx, *exam);
    if (levels::opens_late_report_task(ctx.level())) update_late_report_task(ctx, *exam);
  };
  // Neither list changes meanwhile: the first holds each exam once, and indexes change in settle().
  for (const ExamId id : ctx.state.exams().edited()) update(id);
  if (!ctx.concerns_all_exams) return;
  for (const ExamId id : ctx.state.urgent_without_images()) update(id);
}

Refusal check(const Attempt& ctx, const CloseTask& command) {
  const bool is_known =
      levels::closes_every_task(ctx.level()) || command.task <= TaskKind::new_report;
  const auto task = find_task(ctx.exam->tasks, is_known ? command.task : TaskKind::none);
  if (task == ctx.exam->tasks.end())
    return was_closed_by_call(ctx, command.task) ? done_again(*ctx.exam)
                                                 : refuse(Errc::wrong_state, Why::no_task);
  if (!may_close(ctx.role, task_owner(*ctx.exam, task->kind))) return refuse(Errc::unauthorised);
  const bool is_stranger = ctx.role == Role::reader && ctx.exam->reader != ctx.by &&
                           !std::ranges::contains(ctx.exam->reports, ctx.by, &Report::author);
  if (task->kind == TaskKind::ai_result && is_stranger) return refuse(Errc::unauthorised);
  if (task->kind == TaskKind::unread_answer && is_uninvolved_reader(ctx, *ctx.exam))
    return refuse(Errc::unauthorised);
  if (task->kind == TaskKind::ack_change && is_final(ctx.exam->state) &&
      is_report_suspended(*ctx.exam))
    return refuse(Errc::wrong_state, Why::report_outdated);
  // Closing it tells the hospital that the report covers all images.
  if (task->kind == TaskKind::images_after_report && ctx.role == Role::reader &&
      levels::requires_countersignature(ctx.level()) && is_supervised(ctx.state, *ctx.exam, ctx.by))
    return refuse(Errc::unauthorised, Why::needs_radiologist);
  if (command.same_patient && levels::confirms_identity(ctx.level()))
    return check_same_patient(ctx, command);
  if (task->kind == TaskKind::review_change)
    return check_revision(ctx, *ctx.exam, command.revision, RevisionUse::review);
  if (task->kind == TaskKind::ack_change)
    return check_revision(ctx, *ctx.exam, command.revision, RevisionUse::report_check);
  return check_items_seen(*task, command.seen);
}

Answer on_close_task(Context& ctx, const CloseTask& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  note(ctx, exam, EventKind::task_closed, command.reason);
  if (auto rest = settle_seen_items(ctx, exam, command)) return std::move(*rest);
  if (command.task == TaskKind::study_identity || command.task == TaskKind::study_offered) {
    reject_candidates(ctx, exam, command.task);
  }
  if (command.task == TaskKind::ack_change) discard_outdated_regions(exam);
  if (command.task == TaskKind::images_after_report && ctx.role == Role::reader)
    confirm_images(exam);
  close_task(ctx, exam, command.task);
  stop_refused(ctx, exam, command.task);
  // Who was told by phone knows it.
  if (is_result_call(command.task)) exam.open_by = {};
  if (command.task == TaskKind::call_technologist) exam.protocol_acked = exam.protocol_version;
  if (command.task == TaskKind::images_stalled && exam.state == ExamState::acquiring)
    exam.reminders = stall_deferred;
  if (command.task == TaskKind::critical_result) set_flag(exam, ExamFlag::critical, false);
  if (command.task == TaskKind::identity) set_flag(exam, ExamFlag::other_patient, false);
  if (command.task == TaskKind::review_change) ack_referred_text(ctx, exam, command.revision);
  // On an open exam the task is about a region, and the change is for its reader to acknowledge.
  const bool acks_change =
      command.task == TaskKind::ack_change && !(is_open(exam) && levels::binds_texts(ctx.level()));
  if (acks_change) clear_unacked(exam);
  if (acks_change && ctx.role == Role::reader) note_shown(ctx, exam, ctx.by);
  if (command.task == TaskKind::urgency_asked) set_flag(exam, ExamFlag::urgency_lowered, false);
  if (command.task == TaskKind::settle_late) settle_disputed_reports(ctx, exam);
  if (command.task == TaskKind::local_conflict) settle_conflict(exam);
  if (command.task == TaskKind::unsent_revision) {
    for (Report& held : exam.held_texts) held.settled = true;
  }
  if (command.task == TaskKind::new_report) return close_new_report(ctx, exam);
  if (command.task == TaskKind::stale_exam && may_close_undelivered(exam) &&
      !awaits_replacement(ctx, exam)) {
    return close_undelivered(ctx, exam);
  }
  return done(exam);
}

}  // namespace vigie::room
