#include "actors/core/views/waits.hpp"

#include <algorithm>
#include <initializer_list>
#include <optional>

#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/views/wait_schedules.hpp"
#include "messages/types/node/ledger_rows.hpp"
#include "messages/types/protocol/request_rank.hpp"

namespace vigie::views {
namespace {

struct WaitDefinition {
  std::string_view name;
  Role owner;
  schedules::Schedule (*schedule)(const schedules::Facts&);
  std::string_view problem, remedies;
};

constexpr WaitDefinition wait_definitions[] = {
#define WAIT(name, owner, schedule, problem, remedies, what) \
  {#name, Role::owner, schedules::schedule, #problem, remedies},
#include "actors/core/views/waits.inc"
#undef WAIT
};

const WaitDefinition& definition_of(WaitKind kind) {
  return wait_definitions[static_cast<std::size_t>(kind)];
}

/// This does not compile if a task has no row.
WaitKind wait_of(TaskKind task) {
  using enum WaitKind;
  constexpr WaitKind none = stale_exam;  // no exam has TaskKind::none
  constexpr WaitKind by_task[] = {
#define TASK(name, owner) name,
#include "messages/types/node/basis.hpp"
#include "messages/types/tasks.inc"
#undef TASK
  };
  return by_task[static_cast<std::size_t>(task)];
}

/// A wait before it has its schedule.
struct Awaited {
  WaitKind kind;
  FedTime since;
  FedTime deadline = {};
  Role owner = Role::none;  ///< none: the table's
  bool is_critical = false;
};

/// The time of the newest of these events, or `earliest` if that is later.
FedTime latest_event(const Exam& exam, std::initializer_list<EventKind> kinds,
                     FedTime earliest = {}) {
  for (const TimelineItem& item : exam.timeline) {
    if (std::ranges::contains(kinds, static_cast<EventKind>(item.event)))
      earliest = std::max(earliest, item.at);
  }
  return earliest;
}

/// A claim that is released or expires does not restart the wait.
FedTime requested_since(const Exam& exam) {
  return latest_event(exam, {EventKind::info_provided, EventKind::exam_resumed}, exam.received_at);
}

/// The duty head's own remedy does not page them at once. An expired offer changes nothing.
FedTime queued_since(const Exam& exam) {
  return latest_event(
      exam, {EventKind::read_taken_over, EventKind::report_returned, EventKind::exam_resumed},
      exam.ready_at);
}

Awaited step_of_reading(const Exam& exam) {
  const FedTime told_at = latest_event(exam, {EventKind::result_told});
  if (told_at > exam.state_since) return {WaitKind::final_report, told_at};
  return {WaitKind::report, exam.state_since, exam.deadline};
}

Awaited step_of_hold(const Exam& exam) {
  if (has(exam.flags, ExamFlag::announced)) return {WaitKind::order, exam.state_since};
  if (has(exam.flags, ExamFlag::moved)) return {WaitKind::transfer, exam.state_since};
  return {WaitKind::hold,
          exam.state_since,
          {},
          room::is_held_by_hospital(exam) ? Role::requester : Role::none};
}

Awaited step_of_signed(const Exam& exam) {
  const bool is_marked = has(exam.flags, ExamFlag::undelivered);
  if (room::is_delivered(exam) && !is_marked) return {WaitKind::revision, exam.state_since};
  // Its hospital has left the directory, so only a call can deliver the result.
  const bool is_told = latest_event(exam, {EventKind::result_told}) >= exam.state_since;
  if (exam.deliveries.empty() && !is_told) return {WaitKind::delivery, exam.state_since};
  // Once the room asks for a call, that task has its own wait.
  const bool awaits_call = exam.open_by && !room::has_task(exam, TaskKind::call_hospital);
  if (awaits_call && std::ranges::any_of(exam.deliveries, is_missing_report))
    return {WaitKind::delivery, exam.state_since, exam.open_by};
  // An exam that awaits its import has no timer that would ask for that call.
  const bool is_stalled = has(exam.flags, ExamFlag::moved) && !is_told &&
                          !room::has_task(exam, TaskKind::call_hospital);
  if (is_stalled && std::ranges::any_of(exam.deliveries, is_missing_report))
    return {WaitKind::delivery, exam.state_since};
  return {WaitKind::filing, exam.state_since};
}

/// The switch has no default, so that a new state does not compile without its case.
std::optional<Awaited> next_step(const Exam& exam) {
  switch (exam.state) {
    case ExamState::requested:
      return Awaited{WaitKind::regulator, requested_since(exam)};
    case ExamState::in_regulation:
      return Awaited{WaitKind::protocol, exam.state_since, requested_since(exam)};
    case ExamState::needs_info:
      return Awaited{WaitKind::answer, exam.state_since};
    case ExamState::protocolled:
      return Awaited{WaitKind::scan, exam.state_since};
    case ExamState::acquiring:
      return Awaited{room::awaits_more_images(exam) ? WaitKind::more_images : WaitKind::images,
                     exam.state_since};
    case ExamState::ready:
    case ExamState::offered:
      return Awaited{WaitKind::reader, queued_since(exam), exam.deadline};
    case ExamState::reading:
    case ExamState::suspended:
      return step_of_reading(exam);
    case ExamState::preliminary:
      return Awaited{exam.submission.since ? WaitKind::colleague : WaitKind::final_report,
                     exam.state_since};
    case ExamState::held:
      return step_of_hold(exam);
    case ExamState::validated:
      if (is_report_suspended(exam)) break;  // the task ack_change has its own wait
      return step_of_signed(exam);
    case ExamState::delivered:
      if (!exam.open_by || std::ranges::any_of(exam.tasks, room::is_result_call, &Task::kind))
        break;
      return Awaited{WaitKind::delivery, exam.state_since, exam.open_by};
    case ExamState::none:
    case ExamState::closed:
    case ExamState::refused:
    case ExamState::cancelled:
      break;
  }
  return std::nullopt;
}

bool is_unsettled_late(const Report& text) {
  return text.kind == ReportKind::late && !text.settled;
}

bool has_critical_late_report(const Exam& exam) {
  return std::ranges::any_of(exam.reports, [](const Report& text) {
    return is_unsettled_late(text) && !text.critical.empty();
  });
}

/// A critical finding does not reach the hospital before this task is done.
bool delays_critical_result(const Exam& exam, TaskKind task) {
  if (task == TaskKind::settle_late) return has_critical_late_report(exam);
  if (task != TaskKind::unsent_revision) return task == TaskKind::critical_result;
  return std::ranges::any_of(
      exam.held_texts, [](const Report& text) { return !text.settled && !text.critical.empty(); });
}

FedTime deadline_of(const Exam& exam, const Task& task, const Rules& rules) {
  // A task that opens late, as after a move, must not delay the page for an unopened report.
  if (room::is_result_call(task.kind) && exam.open_by && exam.urgency <= Urgency::p1)
    return std::min(task.due, exam.open_by + rules.task);
  // A call that is left over from before the scan does not make a new instruction overdue.
  if (task.kind != TaskKind::call_technologist || !exam.ready_at) return task.due;
  const auto first = std::ranges::find_if(exam.to_hospital, &Instruction::is_pending);
  return first == exam.to_hospital.end() ? task.due : std::max(task.due, first->at + rules.task);
}

void add_task_waits(const Exam& exam, const Rules& rules, std::vector<Awaited>& all) {
  for (const Task& task : exam.tasks) {
    all.push_back({wait_of(task.kind), task.since, deadline_of(exam, task, rules),
                   room::task_owner(exam, task.kind), delays_critical_result(exam, task.kind)});
  }
  // An exam that was cancelled below level 12 has lost the task, but the finding of its preliminary
  // report still stands.
  constexpr TaskKind critical = TaskKind::critical_result;
  if (has(exam.flags, ExamFlag::critical) && !room::has_task(exam, critical)) {
    const FedTime since = exam.reports.empty() ? exam.state_since : exam.reports.back().at;
    all.push_back({wait_of(critical), since, since + rules.critical_ack, owner_of(critical), true});
  }
}

void add_instruction_wait(const Exam& exam, const Rules& rules, std::vector<Awaited>& all) {
  const auto first = std::ranges::find_if(exam.to_hospital, &Instruction::is_pending);
  if (first == exam.to_hospital.end() || room::has_task(exam, TaskKind::call_technologist)) return;
  all.push_back({WaitKind::instruction, first->at, room::first_call_due(exam, rules), first->to});
}

/// A message to a hospital is an instruction, and after the report an unread one becomes a task.
void add_message_wait(const Exam& exam, const Rules& rules, std::vector<Awaited>& all) {
  if (!is_open(exam)) return;
  for (const ExamMessage& message : exam.messages) {
    const bool is_for_reader = message.to == Role::reader && room::is_being_read(exam);
    const bool has_addressee =
        is_for_reader || message.to == Role::regulator || message.to == Role::duty_head;
    if (!has_addressee || !is_unread(exam, message)) continue;
    const FedTime since = is_for_reader ? std::max(message.at, exam.state_since) : message.at;
    return all.push_back({WaitKind::message, since, since + rules.task, message.to});
  }
}

void add_decision_waits(const Exam& exam, const Rules& rules, std::vector<Awaited>& all) {
  const Role reader_if_any = room::is_being_read(exam) ? Role::reader : Role::none;
  if (has(exam.flags, ExamFlag::cancel_asked)) {
    const FedTime since = exam.cancel_asked_at;
    all.push_back({WaitKind::cancellation, since, since + rules.cancel_answer, reader_if_any});
  }
  if (!has(exam.flags, ExamFlag::late_report) || room::has_task(exam, TaskKind::settle_late))
    return;
  const auto late = std::ranges::find_if(exam.reports, is_unsettled_late);
  if (late == exam.reports.end()) return;
  const FedTime since = latest_event(exam, {EventKind::report_late}, late->at);
  all.push_back({WaitKind::late_report, since, since + rules.task, reader_if_any,
                 has_critical_late_report(exam)});
}

Wait scheduled(const Awaited& awaited, const schedules::Facts& facts) {
  const WaitDefinition& row = definition_of(awaited.kind);
  const schedules::Schedule times = row.schedule(facts);
  Wait wait{awaited.kind,
            awaited.owner == Role::none ? row.owner : awaited.owner,
            awaited.since,
            times.owner,
            times.duty_head,
            {},
            {}};
  if (facts.urgency > Urgency::p1 || row.problem == "none") return wait;
  wait.problem =
      awaited.is_critical ? definition_of(WaitKind::critical_result).problem : row.problem;
  wait.pager_at = times.pager;
  wait.duty_head_at = std::min(wait.duty_head_at, wait.pager_at);
  wait.due_at = std::min(wait.due_at, wait.duty_head_at);
  return wait;
}

/// The escalation starts again at `start`. No stage then takes longer than `step`.
void postpone(Wait& wait, FedTime start, Millis step) {
  if (start <= wait.due_at) return;
  const FedTime duty_head = start + std::min(step, wait.duty_head_at - wait.due_at);
  if (wait.pager_at)
    wait.pager_at =
        std::max(wait.pager_at, duty_head + std::min(step, wait.pager_at - wait.duty_head_at));
  wait.duty_head_at = std::max(wait.duty_head_at, duty_head);
  wait.due_at = start;
}

/// When the newest of the things that share this wait arose.
FedTime newest_cause(const Exam& exam, const Awaited& awaited) {
  switch (awaited.kind) {
    case WaitKind::instruction:
    case WaitKind::call_technologist:
      return exam.to_hospital.empty() ? awaited.since
                                      : std::max(awaited.since, exam.to_hospital.back().at);
    case WaitKind::regulator:
    case WaitKind::protocol:
    case WaitKind::answer:
      if (pending_cue(exam) != VitalCue::procedure) return awaited.since;
      return latest_event(exam, {EventKind::request_amended, EventKind::order_linked},
                          awaited.since);
    case WaitKind::review_change:
    case WaitKind::ack_change:
      return latest_event(
          exam,
          {EventKind::procedure_changed, EventKind::warning_received, EventKind::text_received},
          awaited.since);
    case WaitKind::critical_result:
    case WaitKind::call_hospital:
    case WaitKind::unsent_revision:
    case WaitKind::settle_late:
      return latest_event(
          exam,
          {EventKind::report_validated, EventKind::report_revised, EventKind::report_preliminary,
           EventKind::report_held, EventKind::report_late, EventKind::critical_raised},
          awaited.since);
    default:
      return awaited.since;
  }
}

/// A deferral covers only what its author knew.
const Deferral* deferral_of(const Exam& exam, const Awaited& awaited) {
  const auto found =
      std::ranges::find(exam.deferrals, definition_of(awaited.kind).name, &Deferral::wait);
  if (found == exam.deferrals.end() || exam.urgency < found->urgency) return nullptr;
  return newest_cause(exam, awaited) <= found->at ? &*found : nullptr;
}

Wait wait_for(const Exam& exam, const Awaited& awaited, const Rules& rules) {
  const Urgency urgency = awaited.is_critical ? Urgency::p0 : waiting_urgency(exam);
  const schedules::Facts facts{rules, urgency, awaited.since, awaited.deadline,
                               exam.local.room != 0};
  Wait wait = scheduled(awaited, facts);
  // The hospital says that a life is at risk, which only a regulator can confirm.
  if (awaited.kind == WaitKind::regulator && has(exam.flags, ExamFlag::urgency_lowered) &&
      urgency != Urgency::p0)
    wait.duty_head_at = wait.due_at;
  // The scan is done, and the call was only about its first protocol.
  if (awaited.kind == WaitKind::call_technologist && stage_of(exam) >= ExamState::ready &&
      !room::has_pending_instruction(exam))
    wait.pager_at = {};
  // An exam that has just become urgent does not page for the time that it waited as a routine one.
  const bool is_queued = awaited.kind == WaitKind::regulator || awaited.kind == WaitKind::reader;
  // A hospital can repeat its request for P0. An import brings the task without the flag.
  const bool is_only_asked =
      has(exam.flags, ExamFlag::urgency_lowered) || room::has_task(exam, TaskKind::urgency_asked);
  if (wait.pager_at && !is_queued && !awaited.is_critical && !is_only_asked) {
    if (const FedTime changed = latest_event(exam, {EventKind::urgency_set}))
      wait.pager_at = std::max(wait.pager_at, changed + facts.step());
  }
  wait.deferral = deferral_of(exam, awaited);
  if (wait.deferral) postpone(wait, wait.deferral->until, facts.step());
  return wait;
}

}  // namespace

std::string_view Wait::name() const { return definition_of(kind).name; }

std::string_view Wait::remedies() const { return definition_of(kind).remedies; }

Role Wait::asks() const {
  return owner == Role::requester || owner == Role::technologist ? Role::regulator : owner;
}

replies::WaitStage Wait::stage(FedTime now) const {
  using replies::WaitStage;
  if (now < due_at) return WaitStage::not_due;
  if (now < duty_head_at) return WaitStage::owner;
  return pager_at && now >= pager_at ? WaitStage::pager : WaitStage::duty_head;
}

bool is_wait_name(std::string_view name) {
  return std::ranges::contains(wait_definitions, name, &WaitDefinition::name);
}

std::vector<Wait> waits_of(const Exam& exam, const Rules& rules) {
  std::vector<Awaited> all;
  if (const auto step = next_step(exam)) all.push_back(*step);
  add_task_waits(exam, rules, all);
  add_instruction_wait(exam, rules, all);
  add_message_wait(exam, rules, all);
  add_decision_waits(exam, rules, all);
  std::vector<Wait> waits;
  waits.reserve(all.size());
  for (const Awaited& awaited : all) waits.push_back(wait_for(exam, awaited, rules));
  return waits;
}

void list_waits(const room::State& state, const room::ExamBrief& brief, std::vector<Wait>& waits) {
  const Rules& rules = state.directory().rules;
  const auto add_queued = [&](WaitKind kind, FedTime since) {
    waits.push_back(scheduled({kind, since}, {rules, brief.urgency, since, brief.deadline}));
  };
  waits.clear();
  if (brief.is_canary) return;
  if (!brief.has_follow_up) {
    if (brief.state == ExamState::requested)
      return add_queued(WaitKind::regulator, brief.received_at);
    if (brief.state == ExamState::ready) return add_queued(WaitKind::reader, brief.ready_at);
    if (!brief.is_open && brief.state != ExamState::validated) return;
  }
  waits = waits_of(*state.exams().find(brief.id), rules);
}

}  // namespace vigie::views
