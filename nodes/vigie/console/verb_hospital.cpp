// vigie hospital: the desk of a hospital's requester. What became of his requests comes up; he
// answers questions, cancels, raises, acknowledges critical results.
#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <set>
#include <utility>

#include "messages/types/exam_number.hpp"
#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/console/desk.hpp"
#include "nodes/vigie/console/words.hpp"
#include "nodes/vigie/text/hospital_text.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

class Hospital : public Console {
 public:
  using Console::Console;

 private:
  Result<void> begin() override {
    const Person* person =
        place_.directory ? place_.directory->person(place_.client.person) : nullptr;
    const Establishment* own =
        person ? place_.directory->establishment(person->establishment) : nullptr;
    if (!own) {
      return Error{
          Errc::bad_configuration,
          place_.file.string() + ": the directory beside this file gives the user no hospital"};
    }
    name_ = own->name;
    session_ = &client_->open(wish(Role::requester, Desk::none), handler());
    client_->subscribe(Desk::all, {}, [this](bool gap, LogIndex, const std::vector<Event>& events) {
      if (gap)
        return list(),
               list_messages(Role::requester, false);  // what was told meanwhile is not told again
      for (const Event& event : events) {
        if (day_service_.took(event) || take_message_event(event, Role::requester)) continue;
        const Alert alert = alerts_.take(event);
        if (event.exam && alert != Alert::none) heard(event, alert);
      }
    });
    emit_commands();
    return {};
  }

  CommandTable commands() override {
    const CommandTable own = {
        {"liste",
         "vos examens sans compte rendu, à vérifier, ou dont un résultat critique est à accuser",
         [this] { list(); }},
        step_command(ActionName::ack_instructions, [this](auto& line) { confirm(line.rest); }),
        {"messages", messages_help, [this] { list_messages(Role::requester, true); }}};
    return concatenated({own, plain_actions(Role::requester)});
  }

  void confirm(const std::string& number) {
    const auto id = typed_exam_number(*place_.directory, number);
    if (!id) return emit_usage("vu N : de quel examen ?");
    query<replies::ExamDetail>(place_.exam(*id), [this](const auto& exam) {
      if (pending_instructions(exam, Role::requester).empty())
        return emit("nothing", {}, exam.exam + " : aucune consigne à confirmer par le demandeur");
      confirm_instructions(exam, Role::requester);
    });
  }

  void on_shown(const replies::ExamDetail& exam) override {
    open_instructions(exam, Role::requester);
    note_marks(exam);
    if (!exam.unopened || exam.reports.empty()) return;
    const auto newest = std::ranges::max_element(exam.reports, {}, &replies::ReportRow::version);
    session_->send(AckReport{{exam.id, {}}, newest->version});
  }

  /// Told if it is of an exam of this hospital.
  void heard(const Event& event, Alert alert) {
    const auto tell = [this, event, alert](const auto& row) {
      const bool is_own = row.establishment == name_;
      if (!is_own || !row.parent.empty()) return;
      const std::string& number = row.exam;
      // Each reader has such an event. It concerns the hospital once, if its text is replaced.
      const bool is_second_reading = event.kind == EventKind::read_twice;
      if (is_second_reading &&
          (!presentation::replaced_report(row) || !replaced_.insert(number).second)) {
        return;
      }
      if (event.kind == EventKind::procedure_changed && !row.outdated_report) {
        return;
      }
      const Alert strength =
          alert < Alert::chime ? alert : presentation::exam_alert(row, Role::requester);
      emit("heard",
           {{"exam", number},
            {"event", name_of(event.kind)},
            {"placer_order", row.placer_order},
            {"critical", row.critical},
            {"reason", event_reason(event, row)},
            {"alert", name_of(strength)}},
           bell_for(strength) + hospital_text(event, row));
      show_instructions(row, Role::requester);
      show_critical(row);
      note_marks(row);
    };
    fetch_exam(event.exam, tell);
  }

  /// What is open, with the questions that wait; and what is to be acknowledged.
  void list() {
    query<replies::ExamList>(name_, [this](const auto& reply) { print_list(reply, false); });
    if (!client_->works_alone()) return;
    query_shared_room<replies::ExamList>(name_,
                                         [this](const auto& reply) { print_list(reply, true); });
  }

  void print_list(const replies::ExamList& reply, bool is_before_cut) {
    bool any = false;
    for (const auto& row : most_urgent_first(reply)) {
      if (!row.parent.empty()) continue;
      const bool is_ended = is_final(row.state) || is_ended_unread(row.state);
      const bool is_to_be_acked = row.has(ExamFlag::critical);
      const bool has_report = is_ended && !row.has(TaskKind::new_report);
      const bool has_instruction = !pending_instructions(row, Role::requester).empty();
      if (has_report && !is_to_be_acked && !row.outdated_report && !has_instruction) continue;
      if (!std::exchange(any, true) && is_before_cut) emit_shared_age();
      emit("exam", replies::to_json(row),
           fmt::format("{} {} {}, {}{}{}", row.exam, name_of(row.urgency),
                       state_text(row, Group::progress), order_text(row), change_note(row),
                       is_to_be_acked ? " (accuser " + row.exam + ')' : ""));
      show_instructions(row, Role::requester, true);
      if (is_to_be_acked && is_interactive()) show_critical(row.id);
      note_marks(row);
      if (row.state == ExamState::needs_info) heard(question_event(row.id), Alert::notice);
    }
    if (!any && !is_before_cut) {
      emit("empty", {},
           client_->works_alone() ? "rien en cours dans la salle locale" : "rien en cours");
    }
    emit_if_truncated(reply);
  }

  std::string name_;  ///< of the hospital
  std::set<std::string> replaced_;
  DayService day_service_;
  presentation::EventAlerts alerts_{Role::requester, place_.client.person};
};

}  // namespace

void add_hospital(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "hospital",
      "Open a hospital requester's console: follow exams, answer questions, cancel\nIt shows "
      "questions, refusals, protocols and reports, and lets you acknowledge critical results. "
      "Orders are sent with `vigie submit` or by phone. Type `aide` for the commands.");
  auto flags = std::make_shared<ConsoleFlags>();
  verb->add_option("--person", flags->people,
                   "Id or name of the user. Default: the owner of the -C file, or else the first "
                   "suitable person")
      ->expected(1);
  verb->add_option("--seconds", flags->run_seconds, "Exit after this many seconds");
  verb->callback(
      [&, flags] { code = run_all(globals, *flags, Role::requester, make_worker<Hospital>); });
}

}  // namespace vigie::cli
