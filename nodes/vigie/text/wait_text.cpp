#include "nodes/vigie/text/wait_text.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <sstream>

#include "messages/support/text.hpp"
#include "messages/workflow/actions.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/text/study_text.hpp"

namespace vigie::cli {
namespace {

using replies::WaitStage;

const replies::TaskRow* task_of_wait(const replies::ExamRow& exam, const replies::WaitRow& wait) {
  const auto task =
      std::ranges::find(exam.tasks, wait.wait, [](const auto& one) { return name_of(one.task); });
  return task == exam.tasks.end() ? nullptr : &*task;
}

bool is_accepted_now(const replies::ExamRow& exam, replies::ActionName action, Role role) {
  // The node checks this one only for an exam's details.
  if (action == replies::ActionName::direct) return presentation::permits(action, role, exam.state);
  return exam.checked && presentation::permits(action, role) &&
         std::ranges::contains(exam.checked->actions, action, &replies::CheckedAction::name);
}

/// "confier N LECTEUR MOTIF"; empty if the role's console has no command for this row.
std::string usage_for(const presentation::ActionDefinition& action, Role role) {
  for (const presentation::ConsoleCommand& typed : action.console) {
    if (!typed.except.contains(role)) return fmt::format("{} {}", typed.word, typed.arguments);
  }
  const bool is_hospitals_step = presentation::permits(action.name, Role::technologist);
  return action.steps.empty() || is_hospitals_step ? "" : std::string(action.steps.front().usage);
}

std::string remedies_text(const replies::ExamRow& exam, const replies::WaitRow& wait, Role role) {
  std::vector<std::string> commands;
  for (const std::string& remedy : wait.remedies) {
    for (const presentation::ActionDefinition& action : presentation::action_table()) {
      if (name_of(action.name) != remedy || !is_accepted_now(exam, action.name, role)) continue;
      std::vector<std::string> words = support::split(usage_for(action, role), " ");
      std::ranges::replace(words, std::string("N"), exam.exam);
      commands.push_back(support::join(words, " "));
    }
  }
  return support::join_filled(commands, " ou ");
}

/// Whom `role` must reach about a wait that is another person's.
std::string contact_text(const replies::ExamRow& exam, const replies::WaitRow& wait, Role role) {
  if (addressee_of(wait.owner) == addressee_of(role)) return {};
  switch (wait.owner) {
    case Role::requester:
    case Role::technologist:
      return "appelez l'hôpital" + (exam.phone.empty() ? "" : " au " + exam.phone);
    case Role::reader:
      return "appelez " + (exam.reader.empty() ? "son lecteur" : exam.reader);
    case Role::regulator:
      return "appelez un régulateur (ou : vigie regulate)";
    default:
      return {};
  }
}

UtcTime newest_mark_at(const replies::ExamRow& exam) {
  const bool has_marks = exam.critical_result && !exam.critical_result->marks.empty();
  return has_marks ? exam.critical_result->marks.back().at : UtcTime{};
}

std::string mark_line(const replies::CriticalMarkRow& mark, Language language) {
  const bool is_french = language == Language::french;
  std::vector<std::string> parts = {mark.finding, mark.author, seconds_text(mark.at)};
  if (mark.purpose)
    parts.push_back(presentation::label(Group::purpose, name_of(*mark.purpose), language));
  if (mark.settled) parts.emplace_back(is_french ? "transmis" : "passed on");
  if (mark.outdated)
    parts.emplace_back(is_french ? "AVANT UNE MODIFICATION DE LA DEMANDE"
                                 : "BEFORE THE REQUEST CHANGED");
  if (!mark.text.empty())
    parts.push_back((is_french ? "ABSENT DU COMPTE RENDU : " : "NOT IN THE REPORT: ") + mark.text);
  return on_one_line(support::join_filled(parts, ", "));
}

std::string told_text(const replies::CriticalRow& result, bool is_french) {
  if (!result.settled) return is_french ? "PAS ENCORE TRANSMIS" : "NOT YET PASSED ON";
  std::string text = is_french ? "accusé" : "acknowledged";
  if (!result.told.empty()) text = (is_french ? "dit à " : "told to ") + result.told;
  if (!result.by.empty()) text += (is_french ? " par " : " by ") + result.by;
  return result.at ? text + ", " + seconds_text(result.at) : text;
}

}  // namespace

void DueWaits::note_task(ExamId exam, const std::string& task, Alert alert) {
  announced_.erase({exam, task});
  opened_[{exam, task}] = alert;
}

Alert DueWaits::alert_of_new_task(const Key& key, const replies::TaskRow& task, Alert alert) const {
  if (role_ == Role::reader) return Alert::none;  // DeferredNotices prints it between two exams
  const auto event = opened_.find(key);
  if (event == opened_.end() || event->second < alert) return alert;
  return task.say.empty() ? Alert::none : Alert::notice;  // the event lacks what to say
}

std::vector<DueWaits::Notice> DueWaits::take(const std::vector<replies::ExamRow>& rows) {
  std::vector<Notice> notices;
  const auto before = std::exchange(announced_, {});
  for (const replies::ExamRow& exam : rows) {
    for (const replies::WaitRow& wait : exam.waits) {
      Alert alert = presentation::wait_alert(exam, wait, role_);
      if (alert == Alert::none) continue;
      const Key key(exam.id, wait.wait);
      const replies::TaskRow* task = task_of_wait(exam, wait);
      Announced& now = announced_[key] = {wait.stage};
      if (task && !task->say.empty()) now.last_to_say = task->say.back().text;
      if (task && task->task == TaskKind::call_technologist && !exam.to_hospital.empty())
        now.instruction = exam.to_hospital.back().number;
      if (task && task->task == TaskKind::critical_result) now.marked_at = newest_mark_at(exam);
      if (const auto old = before.find(key); old != before.end()) {
        const auto& [stage, instruction, last_to_say, marked_at] = old->second;
        const bool has_more = now.instruction > instruction || now.last_to_say != last_to_say ||
                              now.marked_at != marked_at;
        if (now.stage <= stage && !has_more) continue;
      } else if (task && wait.stage == WaitStage::owner) {
        alert = alert_of_new_task(key, *task, alert);
      }
      if (alert != Alert::none) notices.push_back({exam, wait, alert});
    }
  }
  opened_.clear();
  return notices;
}

Alert alert_without_waits(const Event& event, Alert alert, Role role) {
  constexpr auto alerted =
      presentation::by(Role::duty_head, Role::site_lead, Role::regulator, Role::assistant);
  if (alert != Alert::notice || !alerted.contains(role)) return alert;
  TaskKind task = TaskKind::none;
  switch (event.kind) {
    case EventKind::task_overdue:
      if (!task_kind_of(event.text, task)) return alert;
      return presentation::task_alert(task, event.urgency, true, role);
    case EventKind::exam_without_reader:
      return event.urgency == Urgency::p0 ? Alert::alarm : Alert::chime;
    case EventKind::exam_held:
      return event.by ? alert : Alert::chime;
    case EventKind::regulation_overdue:
    case EventKind::info_overdue:
      return Alert::chime;
    default:
      return alert;
  }
}

std::string due_wait_text(const replies::ExamRow& exam, const replies::WaitRow& wait, Role role) {
  const replies::TaskRow* task = task_of_wait(exam, wait);
  const char* heading = task && wait.stage == WaitStage::owner ? "à faire" : "EN RETARD";
  if (wait.stage == WaitStage::pager) heading = "EN RETARD, SEUIL D'ASTREINTE";
  std::vector<std::string> parts = {
      fmt::format("{} : {} {}, {}, depuis {} : {}", heading, exam.exam, name_of(exam.urgency),
                  exam.establishment, seconds_text(wait.since),
                  task ? task_text(*task, exam.exam, exam.phone, role) + call_context(exam, *task)
                       : presentation::wait_label(wait.wait))};
  if (!task) parts.push_back(contact_text(exam, wait, role));
  if (!task) parts.push_back(remedies_text(exam, wait, role));
  if (wait.wait == "reader") parts.push_back("pourquoi " + exam.exam);
  if (is_accepted_now(exam, replies::ActionName::defer_wait, role))
    parts.push_back(fmt::format("differer {} {} MINUTES MOTIF", exam.exam, task_word(wait.wait)));
  return support::join_filled(parts, " ; ");
}

std::string wait_line(const replies::WaitRow& wait, Language language) {
  const bool is_french = language == Language::french;
  std::string text = fmt::format(
      fmt::runtime(is_french ? "attente {} : {} ({}), depuis {}, chef de garde à {}"
                             : "wait {}: {} ({}), since {}, duty head at {}"),
      is_french ? task_word(wait.wait) : wait.wait, presentation::wait_label(wait.wait, language),
      presentation::label(Group::role, wait.extras.name("owner", wait.owner), language),
      seconds_text(wait.since), seconds_text(wait.duty_head_at));
  if (wait.pager_at)
    text += (is_french ? ", astreinte à " : ", pager at ") + seconds_text(wait.pager_at);
  if (wait.stage == WaitStage::owner) text += is_french ? ", À TRAITER" : ", DUE";
  if (wait.stage > WaitStage::owner) text += is_french ? ", EN RETARD" : ", OVERDUE";
  if (!wait.deferred_until) return text;
  text += fmt::format(
      fmt::runtime(is_french ? ", différée jusqu'à {} par {}" : ", deferred until {} by {}"),
      seconds_text(*wait.deferred_until), wait.deferred_by.value_or(""));
  return wait.deferral_reason.empty() ? text
                                      : text + " (" + on_one_line(wait.deferral_reason) + ')';
}

std::string wait_table(const std::vector<replies::ExamRow>& rows) {
  std::vector<std::vector<std::string>> table = {
      {"EXAM", "URG", "HOSPITAL", "WAIT", "OWNER", "SINCE", "STAGE", "PHONE"}};
  for (const replies::ExamRow& row : rows) {
    for (const replies::WaitRow& wait : row.waits) {
      const replies::TaskRow* task = task_of_wait(row, wait);
      table.push_back({row.exam, row.extras.name("urgency", row.urgency), row.establishment,
                       wait.wait, wait.extras.name("owner", wait.owner), seconds_text(wait.since),
                       wait.deferred_until ? "deferred" : wait.extras.name("stage", wait.stage),
                       task && !task->phone.empty() ? task->phone : row.phone});
    }
  }
  std::ostringstream out;
  write_table(out, table);
  return out.str();
}

std::vector<replies::InstructionRow> pending_instructions(const replies::ExamRow& exam,
                                                          Role addressee) {
  auto pending = exam.to_hospital;
  std::erase_if(pending, [&](const replies::InstructionRow& one) {
    return one.receipt != replies::InstructionReceipt::pending ||
           (addressee != Role::none && one.to != addressee);
  });
  return pending;
}

std::string call_item_text(const replies::CallItem& item, Language language) {
  return support::join_filled(
      {presentation::label(Group::instruction, item.extras.name("kind", item.kind), language),
       on_one_line(item.text)},
      language == Language::french ? " : " : ": ");
}

std::string instruction_line(const replies::InstructionRow& one, Language language) {
  const bool is_french = language == Language::french;
  std::string receipt =
      presentation::label(Group::receipt, one.extras.name("receipt", one.receipt), language);
  if (!one.told.empty()) receipt += (is_french ? " à " : " to ") + on_one_line(one.told);
  return fmt::format(
      fmt::runtime(is_french ? "consigne {} {} pour {} : {} [{}]"
                             : "instruction {} {} to {}: {} [{}]"),
      seconds_text(one.at), one.by, presentation::label(Group::role, name_of(one.to), language),
      call_item_text(one, language),
      support::join_filled(
          {receipt, one.received_by, one.received_at ? seconds_text(one.received_at) : ""}, ", "));
}

std::string critical_line(const replies::ExamDetail& exam, Language language) {
  if (!exam.critical_result) return {};
  const replies::CriticalRow& result = *exam.critical_result;
  const bool is_french = language == Language::french;
  return on_one_line(support::join_filled(
      {is_french ? critical_said(result.finding) : "critical result: " + result.finding,
       exam.sealed.empty() ? "" : identity_text(exam.sealed, language),
       result.phone.empty() ? "" : (is_french ? "rappel " : "call back ") + result.phone,
       told_text(result, is_french)},
      is_french ? " ; " : "; "));
}

std::string marks_text(const replies::CriticalRow& result, Language language) {
  if (result.marks.size() == 1 && result.marks.front().text.empty()) return {};
  std::string text;
  for (const replies::CriticalMarkRow& mark : result.marks)
    text += "\n  " + mark_line(mark, language);
  return text;
}

}  // namespace vigie::cli
