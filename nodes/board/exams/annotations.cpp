#include "nodes/board/exams/annotations.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "messages/types/protocol/request_rank.hpp"
#include "messages/workflow/actions.hpp"
#include "messages/workflow/exam_name.hpp"
#include "messages/workflow/order_view.hpp"
#include "messages/workflow/protocols.hpp"
#include "messages/workflow/report_view.hpp"
#include "messages/workflow/risks.hpp"

namespace vigie::board {
namespace {

std::optional<std::string> alert_name(presentation::Alert alert) {
  if (alert == presentation::Alert::none) return std::nullopt;
  return std::string(name_of(alert));
}

void annotate_row(const ExamAnnotator& asker, replies::ExamRow& row,
                  const replies::ExamDetail* details) {
  const Role role = asker.role;
  const presentation::Situation situation{row,        details, asker.directory,
                                          asker.user, role,    asker.has_local_room};
  presentation::set_exam_names(row);
  row.allows = presentation::allowed_commands(situation, asker.roles);
  if (role != Role::none) {
    row.actions = presentation::valid_actions(situation);
    row.call_warning = presentation::call_warning(row);
    row.unread = presentation::unread_count(row, role);
    row.alert = alert_name(details ? presentation::exam_alert(*details, role)
                                   : presentation::exam_alert(row, role));
    for (replies::WaitRow& wait : row.waits)
      wait.alert = alert_name(presentation::wait_alert(row, wait, role));
    for (replies::TaskRow& task : row.tasks) {
      const auto alert = presentation::task_alert(task, row.urgency, role);
      const bool is_deferred = std::ranges::any_of(row.waits, [&](const replies::WaitRow& wait) {
        return wait.deferred_until && wait.wait == name_of(task.task);
      });
      const bool is_silent = is_deferred || row.idle_since;
      task.alert = alert_name(is_silent ? std::min(alert, presentation::Alert::notice) : alert);
      task.may_close = may_close(role, task.owner);
    }
  }
  row.checked.reset();
  row.question_open = false;
}

void add_labels(replies::ExamDetail& exam) {
  const auto label_report = [&exam](replies::ReportRow& report) {
    report.parts = presentation::report_parts(report.text);
    report.changes = presentation::report_changes(exam, report);
    if (!report.draft.empty()) report.draft_changes = presentation::draft_changes(report);
    std::string standing = presentation::report_standing(exam, report);
    if (standing != report.extras.name("kind", report.kind)) report.standing = std::move(standing);
  };
  for (replies::ReportRow& report : exam.reports) label_report(report);
  for (replies::ReportRow& report : exam.under_review) label_report(report);
  const auto add_label = [](auto& item) {
    item.said =
        presentation::label(presentation::Group::event, item.extras.name("event", item.event));
  };
  for (replies::TimelineRow& item : exam.timeline) add_label(item);
  for (replies::NoteRow& note : exam.notes) add_label(note);
}

void annotate_card(Json& json, const ExamCard& card) {
  if (card.in_progress) json["flags"].push_back(replies::in_progress_flag);
  if (card.vital_cue != VitalCue::none) json["flags"].push_back(flag_name(card.vital_cue));
  json.erase("unacked");
  for (const Concern one : list_of(card.unacked)) json["unacked"].push_back(name_of(one));
  json["name"] = presentation::exam_name(card);
  json["name_english"] = presentation::exam_name(card, Language::english);
  json["order"] = replies::to_json(presentation::bilingual_order(card));
  json["cautions"] = replies::to_json(presentation::cautions_of(card.sealed, card.age_class));
}

}  // namespace

Json reader_json(const SchemaJson& schema, const ReaderState& state) {
  Json json = schema.reader(state);
  if (state.card) annotate_card(json["card"], *state.card);
  return json;
}

void EventAnnotator::annotate(Json& rows, const std::vector<Event>& events, bool is_view,
                              const Directory& directory) {
  using presentation::Alert;
  const bool regulates = role_ == Role::regulator || role_ == Role::assistant;
  for (std::size_t i = 0; i < events.size(); ++i) {
    const Event& event = events[i];
    const Alert alert = is_view ? Alert::none : alerts_.take(event);
    if (alert != Alert::none) rows[i]["alert"] = name_of(alert);
    if (!event.card) continue;
    Json& card = rows[i]["card"];
    annotate_card(card, *event.card);
    // A held request comes back with the card that it was last sent with.
    const bool is_regulated =
        event.state <= ExamState::needs_info || event.state == ExamState::held;
    if (!regulates || !is_regulated) continue;
    card["alert"] = name_of(presentation::request_alert(*event.card));
    card["rank"] = static_cast<int>(request_rank(*event.card));
    card["proposed_urgency"] = name_of(presentation::proposed_urgency(*event.card));
    card["protocols"] = replies::to_json(
        presentation::protocol_advice(directory, *event.card, presentation::risks_of(*event.card)));
  }
}

void ExamAnnotator::annotate(replies::ExamRow& row) const { annotate_row(*this, row, nullptr); }

void ExamAnnotator::annotate(replies::ExamDetail& exam) const {
  annotate_row(*this, exam, &exam);
  exam.assignable_readers.reset();
  exam.supervised_reports.clear();
  add_labels(exam);
  exam.open_question = presentation::open_question(exam);
  exam.exchanges = presentation::exchanges_of(exam);
  if (!exam.withheld) exam.order = presentation::bilingual_order(exam);
  exam.cautions = presentation::cautions_of(exam.sealed, exam.age_class);
  const Protocol* protocol = directory.protocol(exam.protocol);
  exam.may_use_contrast = protocol && presentation::may_use_contrast(*protocol);
  if (role != Role::regulator) return;
  exam.checks = presentation::checks_for(directory, exam);
  exam.protocols = presentation::protocol_advice(directory, presentation::request_of_exam(exam),
                                                 presentation::risks_of(exam));
}

}  // namespace vigie::board
