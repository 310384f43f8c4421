// What every console does about waits, instructions to a hospital and critical results.
#include <algorithm>
#include <utility>

#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/console/desk.hpp"

namespace vigie::cli {
namespace {

std::vector<replies::CallItem> result_to_say(const replies::ExamRow& exam) {
  for (const replies::TaskRow& task : exam.tasks) {
    if (task.task != TaskKind::call_technologist && !task.say.empty()) return task.say;
  }
  return {};
}

}  // namespace

/// A wait changes its stage without an event. A centre that is cut off has only an outdated list.
void Console::poll_waits() {
  if (!waits_ || is_asking_waits_ || client_->now() < ask_waits_at_) return;
  if (!client_->works_alone() && (is_hosted() || is_cut_off() || !client_->is_connected())) return;
  is_asking_waits_ = true;
  ask_waits_at_ = client_->now() + 5_s;
  Query due{0, QueryKind::exams, "due", {}};
  due.role = waits_->role();
  send_query(std::move(due), [this](const QueryReply& reply) {
    is_asking_waits_ = false;
    has_waits_ = reply.code == Errc::ok;
    const auto list = replies::read<replies::ExamList>(json_in(reply));
    if (has_waits_) announce_waits(list);
    // A long list costs the node more: a full one is read every 25 seconds.
    waits_rest_until_ = client_->now() + 25_ms * static_cast<std::int64_t>(list.exams.size());
    ask_waits_at_ = std::max(ask_waits_at_, waits_rest_until_);
  });
}

void Console::announce_waits(const replies::ExamList& list) {
  const auto rows = most_urgent_first(list);
  for (const auto& [exam, wait, alert] : waits_->take(rows)) {
    emit_wait(exam, wait, alert);
    if (wait.wait == name_of(TaskKind::critical_result)) show_critical(exam.id);
  }
}

void Console::emit_wait(const replies::ExamRow& exam, const replies::WaitRow& wait, Alert alert) {
  Json row = replies::to_json(exam);
  row.erase("checked");
  row.update({{"wait", wait.wait}, {"stage", name_of(wait.stage)}, {"alert", name_of(alert)}});
  const bool is_late = wait.stage >= replies::WaitStage::duty_head;
  emit(is_late ? "late" : "due", row, bell_for(alert) + due_wait_text(exam, wait, waits_->role()));
  if (wait.wait == name_of(TaskKind::call_technologist)) note_printed(exam);
  note_result(exam);
}

TableRow Console::waits_command() {
  return {"retards", "tout ce qui est en retard et vous concerne", [this] {
            Query due{0, QueryKind::exams, "due", {}};
            due.role = waits_->role();
            send_query(std::move(due), [this](const QueryReply& reply) { list_waits(reply); });
          }};
}

void Console::list_waits(const QueryReply& reply) {
  if (reply.code != Errc::ok) return emit_usage("retards : ce centre ne donne pas cette liste");
  const auto list = replies::read<replies::ExamList>(json_in(reply));
  emit_staleness();
  bool any = false;
  for (const replies::ExamRow& exam : most_urgent_first(list)) {
    for (const replies::WaitRow& wait : exam.waits) {
      if (presentation::wait_alert(exam, wait, waits_->role()) == Alert::none) continue;
      any = true;
      emit_wait(exam, wait, Alert::notice);
    }
  }
  if (!any) emit("empty", {}, "aucun retard");
  emit_if_truncated(list);
}

Alert Console::with_waits(const Event& event, Alert alert) {
  if (!waits_) return alert;
  if (!has_waits_) return alert_without_waits(event, alert, waits_->role());
  const bool is_further_mark = event.kind == EventKind::critical_raised && alert >= Alert::chime;
  if (is_further_mark || (event.kind == EventKind::task_opened && alert != Alert::none)) {
    waits_->note_task(event.exam, is_further_mark ? "critical_result" : event.text, alert);
    ask_waits_at_ = waits_rest_until_;  // the list has what to say
  }
  return alert;
}

void Console::note_printed(const replies::ExamRow& exam, Role addressee) {
  const auto pending = pending_instructions(exam, addressee);
  if (pending.empty() && !exam.has(TaskKind::call_technologist)) return;
  const std::uint32_t newest = pending.empty() ? before_first_instruction : pending.back().number;
  PrintedInstructions& printed = printed_instructions_[exam.id];
  printed.has_grown |= printed.through != 0 && newest > printed.through;
  printed.through = std::max(printed.through, newest);
}

void Console::show_instructions(const replies::ExamRow& exam, Role addressee, bool is_asked) {
  for (const replies::InstructionRow& one : pending_instructions(exam, addressee)) {
    if (!is_asked && one.number <= printed_instructions_[exam.id].through) continue;
    emit("instruction", json_with(one, "exam", exam.exam),
         bell_for(one.needs_person && !is_asked ? Alert::chime : Alert::notice) + exam.exam +
             " : CONSIGNE, " + call_item_text(one) +
             (addressee == Role::none ? "" : " (à confirmer : vu " + exam.exam + ')'));
  }
  note_printed(exam, addressee);
}

void Console::open_instructions(const replies::ExamDetail& exam, Role addressee) {
  const auto pending = pending_instructions(exam, addressee);
  if (pending.empty() || !session_ || !is_interactive()) return;  // a program may show nothing
  session_->send(AckInstructions{{exam.id, {}}, pending.back().number, true});
  if (std::ranges::any_of(pending, &replies::InstructionRow::needs_person))
    emit_usage(exam.exam + " : une consigne reste À CONFIRMER : vu " + exam.exam);
}

std::optional<std::uint32_t> Console::instructions_seen(const replies::ExamDetail& exam,
                                                        Role addressee) {
  const auto pending = pending_instructions(exam, addressee);
  const PrintedInstructions printed = printed_instructions_[exam.id];
  if (pending.empty()) return std::max(printed.through, before_first_instruction);
  const bool may_have_come_during_call = addressee == Role::none && printed.has_grown;
  if (printed.through >= pending.back().number && !may_have_come_during_call)
    return printed.through;
  show_instructions(exam, addressee, true);
  printed_instructions_[exam.id].has_grown = false;
  if (!is_interactive()) return printed.through != 0 ? printed.through : pending.back().number;
  emit_usage(
      "RIEN N'EST NOTÉ : voici les consignes actuelles. La même ligne encore : elle vaut "
      "pour toutes");
  return std::nullopt;
}

bool Console::confirm_instructions(const replies::ExamDetail& exam, Role addressee) {
  if (pending_instructions(exam, addressee).empty()) return true;
  const auto through = instructions_seen(exam, addressee);
  if (through) send_and_report(*session_, AckInstructions{{exam.id, {}}, *through});
  return through.has_value();
}

void Console::record_call(client::Session& session, const RecordCall& typed,
                          const std::function<void(bool)>& then) {
  const auto fail = [this, then](const std::string& text) {
    if (!text.empty()) emit_usage(text);
    if (then) then(false);
  };
  const auto record = [this, &session, typed, then, fail](const replies::ExamDetail& exam) {
    constexpr TaskKind call = TaskKind::call_technologist;
    // The room must also hear of a phoned hold that was lifted during the call.
    if (pending_instructions(exam).empty() && !exam.has(call) &&
        !printed_instructions_.contains(exam.id))
      return fail(exam.exam + " : aucune consigne à transmettre ; un résultat se note par dire");
    const auto through = instructions_seen(exam, Role::none);
    if (!through) return fail({});
    printed_instructions_.erase(exam.id);
    send_and_report(session, RecordCall{typed.exam, typed.to, *through}, then);
  };
  query<replies::ExamDetail>(place_.exam(typed.exam), record, fail);
}

/// A person may be on the phone when a newer result is printed, so their first one counts.
void Console::note_result(const replies::ExamRow& exam) {
  const bool awaits_call = !result_to_say(exam).empty();
  if (!awaits_call || !is_interactive()) printed_results_.erase(exam.id);
  if (awaits_call) printed_results_.try_emplace(exam.id, exam.result_index);
}

void Console::note_marks(const replies::ExamRow& exam) {
  if (exam.has(ExamFlag::critical)) printed_results_[exam.id] = exam.result_index;
}

void Console::note_answers(const replies::ExamDetail& exam) {
  // Below level 13, the room takes 0 for every answer.
  if (!exam.opinions.empty())
    printed_items_[{exam.id, TaskKind::unread_answer}] = std::max(exam.result_index, LogIndex{1});
}

void Console::tell_result(client::Session& session, TellResult call,
                          const std::function<void(bool)>& then) {
  if (const auto printed = printed_results_.find(call.exam); printed != printed_results_.end())
    call.seen = printed->second;
  send(session, call, [this, call, then](const Answer& answer) {
    const bool is_done = answer.code == Errc::ok;
    is_done ? tell_done(call, answer) : refused(call, answer);
    if (answer.reason.why == Why::newer_result) {
      show_newer_result(call.exam);
    } else if (is_done) {
      printed_results_.erase(call.exam);
      if (is_interactive()) show_critical(call.exam);
    }
    if (then) then(is_done);
  });
}

void Console::show_newer_result(ExamId exam) {
  fetch_exam(exam, [this, exam](const replies::ExamDetail& details) {
    show_critical(details);
    std::string text = details.exam + " : RESTE À TÉLÉPHONER, puis dire de nouveau";
    for (const replies::CallItem& item : result_to_say(details))
      text += "\n  " + call_item_text(item);
    emit("newer_result", {{"exam", details.exam}}, text);
    printed_results_[exam] = details.result_index;
  });
}

void Console::show_critical(const replies::ExamDetail& exam) const {
  if (!exam.critical_result) return;
  emit("critical", json_with(*exam.critical_result, "exam", exam.exam),
       exam.exam + " : " + critical_line(exam, Language::french) +
           marks_text(*exam.critical_result, Language::french));
}

void Console::show_critical(ExamId exam) const {
  fetch_exam(exam, [this](const auto& details) { show_critical(details); });
}

}  // namespace vigie::cli
