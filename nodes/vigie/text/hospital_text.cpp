#include "nodes/vigie/text/hospital_text.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "messages/support/text.hpp"
#include "messages/workflow/exam_name.hpp"
#include "nodes/vigie/common/request.hpp"
#include "nodes/vigie/text/message_text.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

/// The kind of the last version of its report.
ReportKind last_kind(const replies::ExamDetail& exam) {
  ReportKind last = ReportKind::none;
  for (const auto& report : exam.reports) {
    if (report.version.value > 0) last = report.kind;
  }
  return last;
}

std::string what_happened(const Event& event, const replies::ExamDetail& exam) {
  if (event.kind == EventKind::child_read) return "SECONDE LECTURE RENDUE :";
  if (presentation::asks_vital(event)) return "P0 DEMANDÉ :";
  if (event.kind != EventKind::report_revised) return said(event);
  const ReportKind last = last_kind(exam);
  if (last == ReportKind::withdrawal) return "COMPTE RENDU RETIRÉ :";
  return last == ReportKind::correction ? "COMPTE RENDU RECTIFIÉ :" : "compte rendu complété :";
}

/// "p2 (demandé p1)"
std::string urgency_text(const replies::ExamRow& exam) {
  if (exam.asked_urgency == exam.urgency) return std::string(name_of(exam.urgency));
  return fmt::format("{} (demandé {})", name_of(exam.urgency), name_of(exam.asked_urgency));
}

/// What a cut has made of its report.
std::string cut_note(const replies::ExamDetail& exam) {
  if (const auto* replaced = presentation::replaced_report(exam)) {
    return ", le texte de " + replaced->author +
           " reçu pendant la coupure est REMPLACÉ par un autre compte rendu";
  }
  const bool is_preliminary = exam.has(ExamFlag::goes_preliminary) &&
                              last_kind(exam) != ReportKind::none &&
                              last_kind(exam) != ReportKind::withdrawal;
  return is_preliminary ? ", PRÉLIMINAIRE (signé en autonomie)" : "";
}

/// Where its texts are, and what is to be done about them.
std::string where_to_read(const replies::ExamDetail& exam) {
  const std::string number = exam.exam, see = " (voir " + number + ')';
  const bool needs_notice =
      exam.has(ExamFlag::critical) && last_kind(exam) != ReportKind::withdrawal;
  if (!needs_notice) return see;
  return see + ' ' + critical_said(exam.critical) + " (accuser " + number + ')';
}

}  // namespace

bool DayService::took(const Event& event) {
  if (event.kind == EventKind::exam_handed_over) given_ = event.index;
  return event.kind == EventKind::exam_cancelled && event.index == given_;
}

Event question_event(ExamId exam) {
  Event asked;
  asked.kind = EventKind::info_requested;
  asked.exam = exam;
  return asked;
}

std::string change_note(const replies::ExamRow& exam) {
  return exam.outdated_report ? ", " + in_french(Group::code, "misses_change") : "";
}

std::string event_reason(const Event& event, const replies::ExamDetail& exam) {
  const bool is_its_own =
      event.kind == EventKind::info_requested || event.kind == EventKind::cancel_refused ||
      event.kind == EventKind::exam_held || event.kind == EventKind::images_wanted ||
      event.kind == EventKind::images_stalled;
  return is_its_own && !event.text.empty() ? event.text : exam.reason;
}

std::string hospital_text(const Event& event, const replies::ExamDetail& exam) {
  const std::string text = what_happened(event, exam) + ' ' + exam.exam + ", " + order_text(exam);
  switch (event.kind) {
    case EventKind::info_requested:
    case EventKind::exam_refused:
    case EventKind::request_refused_by_rule:
    case EventKind::exam_cancelled:
    case EventKind::exam_held:
    case EventKind::cancel_refused:
      if (event_reason(event, exam) == joined_reason) {
        return exam.exam + ", " + order_text(exam) + " : " + in_french(Group::code, joined_reason);
      }
      return text + " : " + noted(event_reason(event, exam));
    case EventKind::images_wanted:
    case EventKind::images_stalled:
      return text + " : " + noted(event);
    case EventKind::exam_handed_over: {
      const std::string& given = exam.given_to;
      return text + (given.empty() ? ", la garde le lit" : ", donné à " + given);
    }
    case EventKind::protocol_assigned:
    case EventKind::protocol_revised:
      return text + " : " + exam.protocol + ", " + urgency_text(exam) +
             instructions_text(exam.instructions);
    case EventKind::urgency_set:
      if (presentation::asks_vital(event))
        return text + " : les régulateurs décident, p1 en attendant";
      return text + " : " + urgency_text(exam);
    case EventKind::report_preliminary:
    case EventKind::report_validated:
    case EventKind::report_revised:
    case EventKind::read_twice:
    case EventKind::procedure_changed:
      return text + cut_note(exam) + change_note(exam) + where_to_read(exam);
    case EventKind::report_outdated:
    case EventKind::report_confirmed:
      return text + where_to_read(exam);
    case EventKind::critical_raised:
      return fmt::format("{0} (voir {1}, puis accuser {1})", text, exam.exam);
    case EventKind::child_read:
      // With this instruction, opening the exam itself shows the opinion and records that.
      if (std::ranges::contains(exam.to_hospital, replies::CallSubject::second_opinion,
                                &replies::InstructionRow::kind))
        return text + where_to_read(exam);
      if (exam.children.empty()) return text;
      return fmt::format("{} (voir {})", text, support::join(exam.children, ", "));
    default:
      return text;
  }
}

std::string given_text(const std::string& number, const replies::ExamDetail& exam) {
  const std::string& reader = exam.given_to;
  return "À RÉALISER QUAND MÊME : " + number + ", lu par " +
         (reader.empty() ? "le service de jour" : reader) + " et non par la garde";
}

std::string to_acquire_text(const replies::ExamDetail& exam) {
  const bool awaits_review =
      exam.has(TaskKind::review_change) && exam.unreviewed != std::vector{Concern::urgency};
  const std::string procedure = presentation::exam_name(exam);
  return in_french(Group::state, name_of(exam.state)) + " : " +
         support::join_filled({exam.exam, std::string(name_of(exam.urgency)),
                               child_said(name_of(exam.age_class)), exam.protocol},
                              " ") +
         (procedure.empty() ? "" : ", " + procedure) + instructions_text(exam.instructions) +
         (awaits_review ? ", protocole PAS ENCORE REVU par le régulateur" : "");
}

std::string request_text(const std::string& exam, const ExamCard& card,
                         const std::string& hospital) {
  std::string text =
      support::join_filled({exam, std::string(name_of(card.urgency)),
                            child_said(name_of(card.age_class)), presentation::exam_name(card)},
                           " ") +
      ", " + hospital + warnings_text(card.flags);
  if (card.vital_cue != VitalCue::none)
    text += ", " + in_french(Group::flag, flag_name(card.vital_cue));
  return card.callback_phone.empty() ? text : text + ", rappel " + card.callback_phone;
}

std::string request_heading(const Event& event) {
  switch (event.kind) {
    case EventKind::request_submitted:
    case EventKind::request_amended:
    case EventKind::regulation_released:
    case EventKind::info_provided:
      return "demande :";
    case EventKind::urgency_set:
      return presentation::asks_vital(event) ? std::string() : said(event);  // that rings by itself
    case EventKind::regulation_overdue:
    case EventKind::order_linked:
    case EventKind::exam_resumed:
      return said(event);
    default:
      return {};
  }
}

bool ends_regulation(const Event& event) {
  return event.kind == EventKind::exam_cancelled || event.kind == EventKind::exam_held ||
         event.kind == EventKind::request_refused_by_rule;
}

std::string ending_text(const Event& event, bool is_given) {
  if (is_given) return said(HandOver{}) + " : " + noted(event);
  if (event.kind == EventKind::request_refused_by_rule) {
    return "refusé, une échographie ne se lit pas à distance : " + noted(event);
  }
  return said(event) + ' ' + noted(event);
}

std::vector<replies::NoteRow> notes_of(const replies::ExamDetail& exam) {
  std::vector<replies::NoteRow> notes;
  for (const auto& item : exam.timeline) {
    if (item.event == EventKind::info_provided) notes.push_back({item.at, item.event, item.by, {}});
  }
  // A long timeline has lost its beginning: the last answers belong to the last such events.
  const auto& answers = exam.answers;
  notes.erase(notes.begin(),
              notes.end() - static_cast<std::ptrdiff_t>(std::min(notes.size(), answers.size())));
  for (std::size_t i = 0; i < notes.size(); ++i) {
    notes[i].text = answers[answers.size() - notes.size() + i];
  }
  for (const auto& note : exam.notes) notes.push_back(note);
  std::ranges::stable_sort(notes, {}, &replies::NoteRow::at);
  return notes;
}

bool is_withdrawn(const replies::ExamDetail& exam, const replies::ReportRow& report) {
  if (!report.version || report.kind == ReportKind::withdrawal) return false;
  return std::ranges::any_of(exam.reports, [&](const replies::ReportRow& later) {
    return later.kind == ReportKind::withdrawal && later.version > report.version;
  });
}

std::string order_text(const replies::ExamRow& exam) {
  const std::string& order = exam.placer_order;
  if (exam.order_authority == phone_authority) {
    return "par téléphone, sans ordre encore";
  }
  return order.empty() ? order : "ordre " + order;
}

std::string exam_line(const replies::ExamDetail& exam) {
  return support::join_filled({exam.exam, presentation::exam_name(exam)}, " ") + ", " +
         exam.establishment + ", " + state_text(exam);
}

const replies::ExamRow* wanted_of(const replies::ExamList& reply,
                                  const std::set<std::string>& hospitals) {
  for (const auto& row : reply.exams) {
    if (!is_ended_unread(row.state) && hospitals.contains(row.establishment)) return &row;
  }
  return nullptr;
}

}  // namespace vigie::cli
