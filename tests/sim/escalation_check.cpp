#include "tests/sim/escalation_check.hpp"

#include <algorithm>
#include <set>

#include "actors/core/room/idle.hpp"
#include "actors/core/views/exam_list.hpp"
#include "actors/core/views/exam_view.hpp"
#include "actors/core/views/incidents.hpp"
#include "messages/workflow/alerts.hpp"
#include "messages/workflow/problems.hpp"
#include "tests/sim/town.hpp"

namespace vigie::sim {
namespace {

Millis silence_bound(std::string_view step, Urgency urgency) {
  if (step == "signed" && urgency == Urgency::p3) return EscalationCheck::unopened_p3_bound;
  if (urgency > Urgency::p1) return EscalationCheck::routine_bound;
  return urgency == Urgency::p0 ? 30_min : 60_min;
}

// What the exam's record says.

FedTime last_time_of(const Exam& exam, EventKind kind) {
  FedTime last;
  for (const TimelineItem& item : exam.timeline) {
    if (static_cast<EventKind>(item.event) == kind) last = std::max(last, item.at);
  }
  return last;
}

FedTime last_result_time(const Exam& exam) {
  using enum EventKind;
  return std::max({last_time_of(exam, result_told), last_time_of(exam, report_preliminary),
                   last_time_of(exam, report_revised)});
}

FedTime last_manual_resend_time(const Exam& exam) {
  FedTime last;
  for (const TimelineItem& item : exam.timeline) {
    if (static_cast<EventKind>(item.event) == EventKind::resend_asked && item.by) last = item.at;
  }
  return last;
}

/// A feed has accepted it, or a person has opened it, phoned it or closed a task about it.
bool has_reached_hospital(const Exam& exam, const Report& report) {
  using enum EventKind;
  const auto is_accepted = [&](const Delivery& row) {
    return row.version == report.version && row.state == DeliveryState::acked;
  };
  const auto is_closing = [&](const Note& note) {
    const auto event = static_cast<EventKind>(note.event);
    return (event == task_closed || event == result_told) && note.at >= report.at;
  };
  return std::ranges::any_of(exam.deliveries, is_accepted) ||
         std::ranges::any_of(exam.notes, is_closing) ||
         std::max({last_time_of(exam, result_told), last_time_of(exam, report_opened),
                   last_time_of(exam, critical_acked)}) >= report.at;
}

/// A change has suspended the report, and nothing has been sent in its place.
bool awaits_confirmation(const Exam& exam) {
  using enum EventKind;
  return std::ranges::contains(exam.tasks, TaskKind::ack_change, &Task::kind) &&
         last_time_of(exam, report_outdated) >
             std::max({last_time_of(exam, report_validated), last_time_of(exam, report_revised),
                       last_time_of(exam, resend_asked)});
}

std::string_view step_after_signature(const room::State& state, const Exam& exam) {
  const auto newest = std::ranges::max_element(exam.reports, {}, &Report::version);
  if (exam.parent || newest == exam.reports.end()) return {};
  if (awaits_confirmation(exam)) return "outdated";
  if (!has_reached_hospital(exam, *newest)) return "signed";
  // A new reading is an exam with its own clock.
  const bool is_read_again = std::ranges::any_of(exam.children, [&](ExamId id) {
    const Exam* child = state.exams().find(id);
    return child && child->purpose == Purpose::replacement && vigie::is_open(*child);
  });
  return newest->kind == ReportKind::withdrawal && !is_read_again ? "withdrawn" : "";
}

/// A claim, an offer and a suspension stay within their step. Empty: finished, or not a request.
std::string_view unfinished_step(const room::State& state, const Exam& exam) {
  if (has(exam.flags, ExamFlag::announced | ExamFlag::canary)) return {};
  // clang-format off
  switch (exam.state) {
    case ExamState::requested: case ExamState::in_regulation: return "requested";
    case ExamState::needs_info: return "needs_info";
    case ExamState::protocolled: return "protocolled";
    case ExamState::acquiring: return exam.ready_at ? "more_images" : "acquiring";
    case ExamState::ready: case ExamState::offered: return "ready";
    case ExamState::reading: case ExamState::suspended: return "reading";
    case ExamState::preliminary: return exam.submission.since ? "submitted" : "preliminary";
    case ExamState::held: return has(exam.flags, ExamFlag::moved) ? "moved" : "held";
    case ExamState::validated: case ExamState::delivered: return step_after_signature(state, exam);
    case ExamState::none: case ExamState::closed: case ExamState::refused: case ExamState::cancelled: break;
  }
  // clang-format on
  return {};
}

/// Before the signature, deferring a task or a message does not explain why the exam stands still.
bool may_excuse_step(const Exam& exam, std::string_view deferred) {
  TaskKind task = TaskKind::none;
  if (deferred == "message" || deferred == "instruction") return false;
  return !vigie::is_open(exam) || !task_kind_of(deferred, task);
}

/// Each event with its age in seconds.
std::string recent_history(const Exam& exam, FedTime now) {
  std::string text = "; tasks";
  for (const Task& task : exam.tasks) text += " " + std::string(name_of(task.kind));
  text += "; timeline";
  for (const TimelineItem& item : exam.timeline) {
    text += " " + std::string(name_of(static_cast<EventKind>(item.event))) + "-" +
            std::to_string((now - item.at).value / 1000) + "s";
  }
  return text;
}

// What users get.

/// The groups of waits for which the list of problems has a page.
std::vector<replies::WaitGroup> paging_groups(const views::View& view, const std::string& hidden) {
  presentation::ProblemFacts facts{{}, replies::Incidents{}, view.utc(view.now)};
  facts.status.served_by = view.site({1});
  auto& incidents = view.state.local_room() ? facts.local_incidents : facts.incidents;
  incidents = views::incidents(view);
  std::vector<replies::WaitGroup>& groups = incidents->waits;
  std::erase_if(groups, [&](const replies::WaitGroup& group) { return group.wait == hidden; });
  const std::vector<replies::Problem> problems = presentation::problems(facts);
  std::erase_if(groups, [&](const replies::WaitGroup& group) {
    return group.stage != replies::WaitStage::pager ||
           std::ranges::none_of(problems, [&](const replies::Problem& one) {
             return one.severity == replies::Severity::page && one.kind == group.problem &&
                    one.urgency == group.urgency;
           });
  });
  return groups;
}

/// A page names no exam, so it counts only for those whose own row shows that wait at the pager.
std::set<std::string> pages_for(const replies::ExamRow& row,
                                const std::vector<replies::WaitGroup>& groups) {
  std::set<std::string> kinds;
  for (const replies::WaitRow& wait : row.waits) {
    if (wait.stage != replies::WaitStage::pager) continue;
    for (const replies::WaitGroup& group : groups) {
      if (group.wait == wait.wait && group.urgency == row.urgency && group.since <= wait.since)
        kinds.insert(group.problem);
    }
  }
  return kinds;
}

/// T71. A critical result must keep paging, unless it was idle before level 12.
bool is_left_to_ticket(const room::State& state, const Exam& exam, FedTime now) {
  const FedTime since = room::idle_since(state, state.directory(), exam, now);
  if (!since) return false;
  const FedTime upgrade = state.scalars().level_12_at;
  return !has(exam.flags, ExamFlag::critical) ||
         since + room::idle_after <= (upgrade ? upgrade : now);
}

}  // namespace

void EscalationCheck::Clock::restart(FedTime at) {
  if (at <= since) return;
  since = at;
  deadline = at + silence_bound(step, urgency);
}

void EscalationCheck::follow(const room::State& state, const room::Effects& effects) {
  std::set<ExamId> changed;
  for (const Event& event : effects.events) changed.insert(event.exam);
  for (const ExamId id : changed) {
    if (const Exam* exam = state.exams().find(id)) follow(state, *exam);
  }
}

void EscalationCheck::follow(const room::State& state, const Exam& exam) {
  const FedTime now = state.scalars().at;
  const auto started = [now](std::string_view step, Urgency urgency) {
    return Clock{step, urgency, now, now + silence_bound(step, urgency)};
  };
  Track& track = tracks_[exam.id];
  const Progress progress{unfinished_step(state, exam), exam.protocol_version,
                          last_result_time(exam),
                          is_in_hand(stage_of(exam)) ? exam.reader : PersonId{},
                          last_time_of(exam, EventKind::report_returned)};
  if (std::exchange(track.progress, progress) != progress)
    track.exam = started(progress.step, exam.urgency);
  if (progress.step.empty()) track.exam.reset();
  if (progress.step.empty() && exam.state == ExamState::delivered)
    track.received_result_at = progress.result_at;
  // A resend must never postpone the call about a result that the hospital has not had.
  const bool is_copy = progress.step == "signed" && track.received_result_at == progress.result_at;
  if (track.exam && is_copy) track.exam->restart(last_manual_resend_time(exam));
  if (track.exam && track.exam->urgency != exam.urgency) {  // the new bound counts from the change
    track.exam = started(progress.step, exam.urgency);
  }
  if (!track.critical) track.critical = started("critical", Urgency::p0);
  if (!has(exam.flags, ExamFlag::critical)) track.critical.reset();
  for (const Deferral& deferral : exam.deferrals) {
    if (exam.urgency < deferral.urgency) continue;
    if (track.exam && may_excuse_step(exam, deferral.wait)) track.exam->restart(deferral.until);
    if (track.critical && deferral.wait == name_of(TaskKind::critical_result))
      track.critical->restart(deferral.until);
  }
}

void EscalationCheck::poll(const room::State& state, FedTime now) {
  std::erase_if(tracks_, [&](const auto& track) { return !state.exams().find(track.first); });
  // Queries are costly, and skipping one can only hide an escalation.
  const auto is_near = [now](const std::optional<Clock>& clock) {
    return clock && clock->deadline - now < 10_min;
  };
  bool must_observe = false;
  for (const auto& [id, slot] : state.exams().slots()) {
    follow(state, slot.record);  // not every change has an event
    Track& track = tracks_[id];
    check_clock(state, slot.record, track.exam, now);
    check_clock(state, slot.record, track.critical, now);
    must_observe |= is_near(track.exam) || is_near(track.critical);
  }
  if (must_observe) observe(state, now);
}

void EscalationCheck::poll_after_pause(const room::State& state, FedTime now) {
  observe(state, now);
  poll(state, now);
}

void EscalationCheck::observe(const room::State& state, FedTime now) {
  const views::View view{state, state.directory(), now};
  Viewer viewer = viewer_of(view.directory, *view.directory.person({person_duty_head}),
                            Set<Role>::of(Role::duty_head), view.utc(now));
  viewer.acts_as = Role::duty_head;
  const std::vector<replies::WaitGroup> groups = paging_groups(view, hidden_wait_);
  const auto due = views::select_exams(view, "due", viewer);
  VIGIE_ASSERT(static_cast<bool>(due));
  for (const views::ListedExam& listed : due->rows) {
    Track& track = tracks_[listed.exam.id];
    if (!track.exam && !track.critical) continue;
    replies::ExamRow row = views::exam_row(view, listed.exam, viewer, listed.disclosure);
    std::erase_if(row.waits, [&](const replies::WaitRow& one) { return one.wait == hidden_wait_; });
    const std::set<std::string> pages = pages_for(row, groups);
    const bool sounds =
        presentation::exam_alert(row, Role::duty_head) >= presentation::Alert::chime;
    if (track.exam && (row.urgency <= Urgency::p1 ? !pages.empty() : sounds))
      note_escalation(listed.exam, *track.exam, now);
    if (track.critical && pages.contains("critical_waits"))
      note_escalation(listed.exam, *track.critical, now);
  }
}

void EscalationCheck::note_escalation(const Exam& exam, Clock& clock, FedTime now) {
  clock.restart(now);
  if (std::exchange(clock.has_escalated, true)) return;
  const char* const kind = clock.urgency > Urgency::p1 ? "duty_head."
                           : exam.local.room           ? "paged_locally."
                                                       : "paged.";
  ++coverage_[kind + std::string(clock.step)];
}

void EscalationCheck::check_clock(const room::State& state, const Exam& exam,
                                  std::optional<Clock>& clock, FedTime now) {
  if (!clock || now <= clock->deadline) return;
  if (clock->has_escalated && is_left_to_ticket(state, exam, now)) return clock->restart(now);
  findings_.add("liveness",
                "a " + std::string(name_of(exam.urgency)) + " left at " + std::string(clock->step) +
                    " has neither advanced nor " +
                    (clock->urgency > Urgency::p1 ? "reached the duty head" : "paged") + " for " +
                    presentation::duration_text(now - clock->since) +
                    (state.local_room() ? ", in a local room" : "") + recent_history(exam, now),
                state.scalars().index, exam.id);
  clock.reset();
}

}  // namespace vigie::sim
