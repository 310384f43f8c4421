#include "messages/workflow/alerts.hpp"

#include <algorithm>

#include "messages/types/node/relevance.hpp"
#include "messages/types/protocol/request_rank.hpp"
#include "messages/workflow/risks.hpp"

namespace vigie::presentation {
namespace {

enum class Audience : std::uint8_t {
  none,
  duty,
  onlooker,  ///< sees the duty screen, without sound
  regulation,
  reader,
  requester,
  technologist
};

Audience audience_of(Role role) {
  switch (role) {
    case Role::duty_head:
    case Role::site_lead:
      return Audience::duty;
    case Role::support:
    case Role::observer:
    case Role::administrator:
      return Audience::onlooker;
    case Role::regulator:
    case Role::assistant:
      return Audience::regulation;
    case Role::reader:
      return Audience::reader;
    case Role::requester:
      return Audience::requester;
    case Role::technologist:
      return Audience::technologist;
    default:
      return Audience::none;
  }
}

Alert silenced(Alert alert) { return std::min(alert, Alert::notice); }
/// A vital exam does not wait until the task of its referred text is overdue.
Alert referral_alert(Alert alert, Urgency urgency) {
  return std::min(alert, urgency == Urgency::p0 ? Alert::chime : Alert::notice);
}
Alert alarm_if_p0(Urgency urgency, Alert otherwise) {
  return urgency == Urgency::p0 ? Alert::alarm : otherwise;
}
bool is_second_reading(const Event& event) {
  return event.text == name_of(Purpose::second_opinion);
}

// Tasks.

Alert duty_task_alert(TaskKind task, Urgency urgency, bool is_overdue) {
  const bool is_pressing = task == TaskKind::phone_hospital || task == TaskKind::settle_late ||
                           task == TaskKind::local_conflict || task == TaskKind::refused_message;
  if (task == TaskKind::urgency_asked) return Alert::alarm;
  if (is_pressing) return alarm_if_p0(urgency, Alert::chime);
  if (task == TaskKind::review_local && !is_overdue) return Alert::notice;  // many come at once
  if (is_overdue || owner_of(task) == Role::duty_head) return Alert::chime;
  return task == TaskKind::undelivered || task == TaskKind::ai_result ? Alert::notice : Alert::none;
}

Alert regulation_task_alert(TaskKind task, Urgency urgency, bool is_overdue) {
  if (!may_close(Role::regulator, owner_of(task))) return Alert::none;
  switch (task) {
    case TaskKind::urgency_asked:
      return Alert::alarm;
    case TaskKind::phone_hospital:
    case TaskKind::review_change:
    case TaskKind::study_identity:
    case TaskKind::study_offered:
    case TaskKind::images_stalled:
    case TaskKind::phoned_before:
      return alarm_if_p0(urgency, Alert::ring);
    case TaskKind::critical_result:
    case TaskKind::call_technologist:
    case TaskKind::call_reader:
    case TaskKind::call_hospital:
    case TaskKind::study_gone:
    case TaskKind::unread_message:
    case TaskKind::unapproved_scan:
    case TaskKind::wrong_chart:
    case TaskKind::ai_result:
      return Alert::chime;
    default:
      return is_overdue ? Alert::chime : Alert::notice;
  }
}

Alert task_event_alert(const Event& event, Role role) {
  const bool is_overdue = event.kind == EventKind::task_overdue;
  TaskKind task = TaskKind::none;
  if (!task_kind_of(event.text, task)) return Alert::notice;  // of a newer release
  // The duty head has the urgency_set event of the same entry.
  if (task == TaskKind::urgency_asked && !is_overdue && audience_of(role) != Audience::regulation) {
    return Alert::none;
  }
  const Alert alert = task_alert(task, event.urgency, is_overdue, role);
  const bool is_authors = task == TaskKind::ai_result && !is_overdue &&
                          (is_final(event.state) || event.state == ExamState::preliminary);
  // An overdue task sounds through its wait, which a person may have deferred.
  return event.kind != EventKind::task_opened || is_authors ? silenced(alert) : alert;
}

// Events.

/// The room's reminders make no sound: the waits decide when the duty head hears of a delay.
Alert duty_event_alert(const Event& event) {
  switch (event.kind) {
    case EventKind::regulation_overdue:
    case EventKind::info_overdue:  // the first reminder is for the regulators
      return event.text == "1" ? Alert::none : Alert::notice;
    case EventKind::exam_without_reader:
      return event.text == "declined" || event.text == "missed"
                 ? alarm_if_p0(event.urgency, Alert::chime)
                 : Alert::notice;
    case EventKind::urgency_set:
      return asks_vital(event) ? Alert::alarm : Alert::none;
    case EventKind::exam_held:
      return is_only_announced(event) ? Alert::none : Alert::notice;
    case EventKind::child_read:
      return is_second_reading(event) ? Alert::chime : Alert::none;
    case EventKind::critical_raised:  // the regulators phone it
    case EventKind::report_outdated:  // its task escalates
    case EventKind::exam_copied:
      return Alert::notice;
    case EventKind::report_late:
    case EventKind::read_twice:
    case EventKind::cancel_asked:
    case EventKind::exam_bypassed:
    case EventKind::exam_reopened:
    case EventKind::site_unreachable:
    case EventKind::resend_needed:
    case EventKind::site_set:
    case EventKind::shift_set:
    case EventKind::shift_missed:
    case EventKind::duty_taken:
    case EventKind::duty_offered:
    case EventKind::duty_lost:
    case EventKind::overflow_opened:
    case EventKind::overflow_closed:
      return Alert::chime;
    default:
      return Alert::none;
  }
}

Alert regulation_event_alert(const Event& event) {
  switch (event.kind) {
    case EventKind::urgency_set:
      if (asks_vital(event)) return Alert::alarm;
      return event.state <= ExamState::needs_info ? alarm_if_p0(event.urgency, Alert::none)
                                                  : Alert::none;
    case EventKind::cancel_asked:  // once it is being read, its reader answers
      return is_in_hand(event.state) || event.state == ExamState::suspended ? Alert::notice
                                                                            : Alert::chime;
    case EventKind::info_provided:
    case EventKind::images_stalled:
    case EventKind::images_unrequested:
    case EventKind::order_refused:
    case EventKind::critical_raised:
      return Alert::chime;
    case EventKind::request_amended:
      return event.text == critical_analyte_text ? Alert::chime : Alert::notice;
    case EventKind::info_overdue:
    case EventKind::report_outdated:
      return Alert::notice;
    default:
      return Alert::none;
  }
}

/// A reader's subscription carries only the reader's own exams.
Alert reader_event_alert(const Event& event) {
  switch (event.kind) {
    case EventKind::read_offered:
    case EventKind::read_accepted:    // it matters when the exam is assigned without an offer
    case EventKind::report_outdated:  // the hospital has no usable report until the reader acts
      return alarm_if_p0(event.urgency, Alert::ring);
    case EventKind::set_aside_asked:
      return Alert::alarm;
    case EventKind::urgency_set:
      return alarm_if_p0(event.urgency, Alert::notice);
    case EventKind::procedure_changed:
    case EventKind::critical_acked:
    case EventKind::child_read:
    case EventKind::report_late:
    case EventKind::read_twice:
    case EventKind::delivery_failed:
    case EventKind::study_gone:
    case EventKind::study_unlinked:
    case EventKind::report_returned:
    case EventKind::critical_raised:
    case EventKind::task_opened:  // only those of a reader's own text, such as unread_answer
      return Alert::chime;
    case EventKind::images_added:  // an open viewer does not show them until it is reloaded
      return is_in_hand(event.state) ? Alert::chime : Alert::notice;
    case EventKind::message_waiting:
    case EventKind::messages_read:
    case EventKind::order_updated:
    case EventKind::prior_found:
    case EventKind::wait_deferred:
      return Alert::none;
    default:
      return event.exam ? Alert::notice : Alert::none;
  }
}

/// Chime means that the exam needs attention; exam_alert() may then be stronger.
Alert requester_event_alert(const Event& event) {
  switch (event.kind) {
    case EventKind::info_requested:
    case EventKind::exam_refused:
    case EventKind::request_refused_by_rule:
    case EventKind::report_preliminary:
    case EventKind::report_validated:
    case EventKind::report_revised:
    case EventKind::report_outdated:
    case EventKind::report_confirmed:
    case EventKind::read_twice:
    case EventKind::critical_raised:
      return Alert::chime;
    case EventKind::procedure_changed:  // a report may have gone out
      return event.state >= ExamState::ready ? Alert::chime : Alert::none;
    case EventKind::exam_cancelled:
      return is_only_announced(event) ? Alert::none : Alert::chime;
    case EventKind::child_read:
      return is_second_reading(event) ? Alert::chime : Alert::none;
    case EventKind::exam_held:  // reminders are for the person who put it on hold
      return !is_only_announced(event) && event.by ? Alert::notice : Alert::none;
    case EventKind::exam_copied:
    case EventKind::protocol_assigned:
    case EventKind::protocol_revised:
    case EventKind::exam_handed_over:
    case EventKind::urgency_set:
    case EventKind::cancel_refused:
    case EventKind::exam_resumed:
    case EventKind::images_wanted:
    case EventKind::images_missing:
    case EventKind::images_stalled:
    case EventKind::result_told:
      return Alert::notice;
    default:
      return Alert::none;
  }
}

Alert message_alert(const Event& event, Role role) {
  const Role addressee = addressee_of(role);
  return addressee != Role::none && event.text == name_of(addressee) ? Alert::chime : Alert::none;
}

Alert event_alert(const Event& event, Role role) {
  if (event.kind == EventKind::message_posted) return message_alert(event, role);
  const bool is_of_task = event.kind == EventKind::task_opened ||
                          event.kind == EventKind::task_closed ||
                          event.kind == EventKind::task_overdue;
  switch (audience_of(role)) {
    case Audience::duty:
      return is_of_task ? task_event_alert(event, role) : duty_event_alert(event);
    case Audience::onlooker:
      return is_of_task ? task_event_alert(event, role) : silenced(duty_event_alert(event));
    case Audience::regulation:
      return is_of_task ? task_event_alert(event, role) : regulation_event_alert(event);
    case Audience::reader:
      return reader_event_alert(event);
    case Audience::requester:
      return requester_event_alert(event);
    default:
      return Alert::none;
  }
}

// Exams, as the queries return them.

Alert duty_wait_alert(const replies::ExamRow& exam, const replies::WaitRow& wait) {
  if (wait.stage == replies::WaitStage::pager) return Alert::alarm;
  if (wait.stage == replies::WaitStage::owner)
    return wait.asks == Role::duty_head ? Alert::notice : Alert::none;
  const bool is_vital = waiting_urgency(exam) == Urgency::p0 || exam.has(ExamFlag::urgency_lowered);
  const bool is_unattended = wait.wait == "regulator" || wait.wait == "reader";
  return is_vital && is_unattended ? Alert::alarm : Alert::chime;
}

Alert strongest_wait_alert(const replies::ExamRow& exam, Role role) {
  Alert strongest = Alert::notice;
  for (const replies::WaitRow& wait : exam.waits)
    strongest = std::max(strongest, wait_alert(exam, wait, role));
  return strongest;
}

Alert requester_exam_alert(const replies::ExamRow& exam) {
  if (exam.has(TaskKind::new_report) || exam.has(ExamFlag::critical)) return Alert::alarm;
  const bool must_react =
      exam.state == ExamState::needs_info || exam.outdated_report || is_ended_unread(exam.state);
  return must_react ? Alert::ring : Alert::chime;
}

Alert requester_detail_alert(const replies::ExamDetail& exam) {
  ReportKind newest = ReportKind::none;
  for (const replies::ReportRow& report : exam.reports) {
    if (report.version) newest = report.kind;
  }
  if (newest == ReportKind::withdrawal) return Alert::alarm;
  const bool has_wrong_text = newest == ReportKind::correction || replaced_report(exam);
  return has_wrong_text || open_question(exam) ? Alert::ring : Alert::none;
}

}  // namespace

std::string_view name_of(Alert alert) {
  constexpr std::string_view names[] = {"none", "notice", "chime", "ring", "alarm"};
  return names[static_cast<std::size_t>(alert)];
}

Alert EventAlerts::take(const Event& event) {
  const Audience audience = audience_of(role_);
  if (event.kind == EventKind::message_posted && self_ && event.by == self_) return Alert::none;
  if (event.kind == EventKind::critical_acked && self_ && event.by == self_) return Alert::none;
  if (audience == Audience::reader) return event_alert(event, role_);
  if (is_repeated(event)) return Alert::none;
  // Without an exam, `by` is the person whom the event is about.
  const bool is_own = event.exam && self_ && event.by == self_;
  const Alert alert = event_alert(event, role_);
  const bool is_alerted_to_cancels = audience == Audience::duty || audience == Audience::regulation;
  if (is_alerted_to_cancels && answers_cancel_request(event) && !is_own) {
    return std::max(alert, Alert::notice);
  }
  if (follows_referral(event)) return referral_alert(alert, event.urgency);
  return is_own ? silenced(alert) : alert;
}

Urgency waiting_urgency(const replies::ExamRow& exam) {
  const bool is_vital = std::ranges::contains(exam.flags, flag_name(VitalCue::procedure));
  return is_vital && exam.state != ExamState::held ? Urgency::p0 : exam.urgency;
}

/// The room announces a referral of late text (T56) directly before its task.
bool EventAlerts::follows_referral(const Event& event) {
  const std::pair now(event.exam, event.index);
  const bool follows = std::exchange(referral_, std::nullopt) == now;
  if (event.kind == EventKind::text_received && event.text == "referred") referral_ = now;
  return follows;
}

bool EventAlerts::answers_cancel_request(const Event& event) {
  if (event.kind == EventKind::cancel_asked) cancel_requests_.insert(event.exam);
  const bool is_given = event.kind == EventKind::exam_handed_over && event.text != "kept";
  const bool is_over = is_given || event.kind == EventKind::exam_cancelled ||
                       event.kind == EventKind::exam_refused ||
                       event.kind == EventKind::request_refused_by_rule ||
                       event.kind == EventKind::cancel_refused;
  const bool was_requested = is_over && cancel_requests_.erase(event.exam) > 0;
  return event.kind == EventKind::cancel_refused || (was_requested && !is_given);
}

/// One entry can report both that an offer was missed and that no other reader is free, or both a
/// critical mark and its task.
bool EventAlerts::is_repeated(const Event& event) {
  const bool is_mark =
      event.kind == EventKind::critical_raised ||
      (event.kind == EventKind::task_opened && event.text == name_of(TaskKind::critical_result));
  const std::pair now(event.exam, event.index);
  if (is_mark && audience_of(role_) == Audience::regulation)
    return std::exchange(last_mark_, now) == now;
  return event.kind == EventKind::exam_without_reader && std::exchange(last_unread_, now) == now;
}

Alert task_alert(TaskKind task, Urgency urgency, bool is_overdue, Role role) {
  switch (audience_of(role)) {
    case Audience::duty:
      return duty_task_alert(task, urgency, is_overdue);
    case Audience::onlooker:
      if (role == Role::support && !is_overdue && owner_of(task) != role) return Alert::none;
      return silenced(duty_task_alert(task, urgency, is_overdue));
    case Audience::regulation:
      return regulation_task_alert(task, urgency, is_overdue);
    default:
      return owner_of(task) == role ? Alert::notice : Alert::none;
  }
}

Alert task_alert(const replies::TaskRow& task, Urgency urgency, Role role) {
  if (task.task == TaskKind::none) return Alert::notice;
  if (task.owner == Role::reader && audience_of(role) == Audience::regulation) return Alert::none;
  const bool questions_report =
      task.task == TaskKind::unread_answer || task.task == TaskKind::unconfirmed_side;
  if (questions_report && task.owner == role) return Alert::chime;
  const Alert alert = task_alert(task.task, urgency, task.overdue, role);
  if (task.only_similar) return std::min(alert, Alert::chime);
  // The patient may be on the table, so one chime is not enough.
  if (audience_of(role) == Audience::regulation &&
      std::ranges::any_of(task.say, &replies::CallItem::needs_person))
    return alarm_if_p0(urgency, Alert::ring);
  return task.only_new_text && !task.overdue ? referral_alert(alert, urgency) : alert;
}

Alert wait_alert(const replies::ExamRow& exam, const replies::WaitRow& wait, Role role) {
  if (wait.stage < replies::WaitStage::owner) return Alert::none;
  const auto task =
      std::ranges::find(exam.tasks, wait.wait, [](const auto& one) { return name_of(one.task); });
  const bool is_task = task != exam.tasks.end();
  const Alert of_task = is_task ? task_alert(*task, exam.urgency, role) : Alert::none;
  if (exam.idle_since) return silenced(of_task);
  switch (audience_of(role)) {
    case Audience::duty:
      return std::max(of_task, duty_wait_alert(exam, wait));
    case Audience::onlooker:
      return std::max(of_task, silenced(duty_wait_alert(exam, wait)));
    case Audience::regulation:
      if (is_task) return of_task;
      return addressee_of(wait.asks) == Role::regulator ? Alert::chime : Alert::none;
    default:  // a sound would interrupt the work that is late
      return wait.owner == role ? Alert::notice : Alert::none;
  }
}

Alert request_alert(const ExamCard& request) {
  return request_rank(request) == RequestRank::vital ? Alert::alarm : Alert::ring;
}

Alert exam_alert(const replies::ExamRow& exam, Role role) {
  switch (audience_of(role)) {
    case Audience::duty:
      return strongest_wait_alert(exam, role);
    case Audience::onlooker:
      return Alert::notice;
    case Audience::requester:
      return requester_exam_alert(exam);
    case Audience::technologist:
      return alarm_if_p0(exam.urgency, Alert::ring);
    default:
      return Alert::none;
  }
}

Alert exam_alert(const replies::ExamDetail& exam, Role role) {
  const Alert alert = exam_alert(static_cast<const replies::ExamRow&>(exam), role);
  return role == Role::requester ? std::max(alert, requester_detail_alert(exam)) : alert;
}

std::optional<std::string> call_warning(const replies::ExamRow& exam) {
  if (exam.state == ExamState::cancelled) return "call_cancelled";
  // An exam that was ready returns to acquisition when its reader wants more images.
  if (exam.state == ExamState::acquiring && !exam.ready_at) return "call_started";
  if (exam.ready_at && exam.state >= ExamState::ready && exam.state != ExamState::held)
    return "call_scanned";
  return std::nullopt;
}

std::uint32_t unread_count(const replies::ExamRow& exam, Role role) {
  return exam.unread_for(addressee_of(role));
}

bool asks_vital(const Event& event) {
  return event.kind == EventKind::urgency_set && event.card && event.card->urgency == Urgency::p1 &&
         has(event.card->flags, ExamFlag::urgency_lowered);
}

bool is_only_announced(const Event& event) {
  const bool is_either =
      event.kind == EventKind::exam_held || event.kind == EventKind::exam_cancelled;
  return is_either && event.text == "announced";
}

}  // namespace vigie::presentation
