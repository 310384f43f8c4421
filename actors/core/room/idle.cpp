#include "actors/core/room/idle.hpp"

#include <algorithm>

#include "actors/core/room/rules/levels.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::room {
namespace {

constexpr Millis left_over_after = 24_h;

/// False for reminders, retries, and the events of tasks and holds, which have times of their own.
bool is_activity(EventKind event) {
  using enum EventKind;
  constexpr EventKind automatic[] = {
      regulation_overdue,  info_overdue,   images_missing, images_stalled, exam_relaxed,
      exam_without_reader, report_overdue, exam_held,      delivery_owed,  delivery_failed,
      prior_found,         task_opened,    task_closed,    task_overdue};
  return !std::ranges::contains(automatic, event);
}

/// False for the tasks that open only because time has passed, or a centre is lost.
bool is_activity(TaskKind task) {
  using enum TaskKind;
  constexpr auto reminders = Set<TaskKind, std::uint64_t>::of(
      stale_exam, find_patient, hand_over, call_technologist, undelivered, call_hospital,
      order_awaited, images_stalled, unread_message, phone_hospital);
  return !reminders.contains(task);
}

FedTime last_activity(const Exam& exam) {
  FedTime last = std::max({exam.state_since, exam.images_at, exam.imaging.reported_at});
  const auto consider = [&last](FedTime at) { last = std::max(last, at); };
  if (is_open(exam)) consider(exam.deadline);  // an agreement's target can exceed a week
  for (const TimelineItem& item : exam.timeline) {
    if (is_activity(static_cast<EventKind>(item.event))) consider(item.at);
  }
  for (const Task& task : exam.tasks) {
    if (is_activity(task.kind)) consider(task.since);
  }
  for (const Instruction& instruction : exam.to_hospital) consider(instruction.at);
  // Closing one forgotten task must not make the others page. But a regulator who closes stale_exam
  // on an open exam says that it is still expected.
  const bool is_expected = is_open(exam) && !has_task(exam, TaskKind::stale_exam);
  for (const Note& note : exam.notes) {
    if (is_expected || static_cast<EventKind>(note.event) != EventKind::task_closed)
      consider(note.at);
  }
  return last;
}

bool closes_by_itself(const Exam& exam, const Directory& directory) {
  const bool has_ended = exam.state == ExamState::delivered || is_ended_unread(exam.state);
  return has_ended && exam.tasks.empty() && next_due(exam, directory);
}

/// No decision of the service, no reading and no result is outstanding.
bool needs_only_tidying(const Exam& exam) {
  using enum TaskKind;
  constexpr auto clerical = Set<TaskKind, std::uint64_t>::of(
      stale_exam, find_patient, hand_over, call_technologist, call_reader, order_awaited,
      phoned_before, unread_message, phone_hospital);
  const auto is_clerical = [&](const Task& task) { return clerical.contains(task.kind); };
  if (!std::ranges::all_of(exam.tasks, is_clerical)) return false;
  if (has(exam.flags, ExamFlag::late_report)) return false;
  switch (exam.state) {
    case ExamState::needs_info:
    case ExamState::protocolled:
    case ExamState::held:
      return !has_begun(exam);
    case ExamState::delivered:
      return !exam.open_by;
    default:
      return is_ended_unread(exam.state);
  }
}

/// A node escalates as soon as it runs this release, which is before the level rises.
FedTime upgrade_time(const State& state, FedTime now) {
  return levels::knows_idle_exams(state.scalars().level) ? state.scalars().level_12_at : now;
}

bool is_too_recent(const State& state, FedTime received_at, FedTime now) {
  return now - received_at < idle_after && upgrade_time(state, now) - received_at < left_over_after;
}

bool is_inactive_long_enough(const State& state, const Exam& exam, FedTime last, FedTime now) {
  const Millis before_upgrade = age_of(state, last, upgrade_time(state, now));
  if (has_unseen_critical(exam)) return before_upgrade >= idle_after;
  if (before_upgrade >= left_over_after && needs_only_tidying(exam)) return true;
  return age_of(state, last, now) >= idle_after;
}

}  // namespace

Millis age_of(const State& state, FedTime at, FedTime now) {
  return std::min(now - at, state.utc(now) - state.utc(at));
}

FedTime idle_since(const State& state, const Directory& directory, const Exam& exam, FedTime now) {
  if (is_too_recent(state, exam.received_at, now) || has(exam.flags, ExamFlag::canary)) return {};
  if (exam.state == ExamState::closed) return {};
  if (exam.local.room) return {};  // no majority confirms a local room's clock
  const FedTime last = last_activity(exam);
  if (!is_inactive_long_enough(state, exam, last, now) || closes_by_itself(exam, directory))
    return {};
  return last;
}

FedTime idle_since(const State& state, const ExamBrief& brief, FedTime now) {
  if (is_too_recent(state, brief.received_at, now)) return {};
  return idle_since(state, state.directory(), *state.exams().find(brief.id), now);
}

}  // namespace vigie::room
