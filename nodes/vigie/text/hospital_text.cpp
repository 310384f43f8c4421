#include "nodes/vigie/text/hospital_text.hpp"

#include <algorithm>
#include <initializer_list>

#include "nodes/vigie/common/request.hpp"
#include "nodes/vigie/text/french_terms.hpp"
#include "nodes/vigie/text/message_text.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

/// The last version of its report: "correction".
std::string last_kind(const Json& exam) {
  std::string last;
  for (const Json& report : exam.value("reports", Json::array())) {
    if (report.value("version", 0) > 0) last = report.value("kind", "");
  }
  return last;
}

std::string what_happened(const Event& event, const Json& exam) {
  if (event.kind == EventKind::child_read) return "SECONDE LECTURE RENDUE :";
  if (presentation::asks_vital(event)) return "P0 DEMANDÉ :";
  if (event.kind != EventKind::report_revised) return said(event);
  const std::string last = last_kind(exam);
  if (last == "withdrawal") return "COMPTE RENDU RETIRÉ :";
  return last == "correction" ? "COMPTE RENDU RECTIFIÉ :" : "compte rendu complété :";
}

/// Those that say anything, a blank between each two.
std::string spaced(std::initializer_list<std::string> words) {
  std::string text;
  for (const std::string& word : words) {
    if (!word.empty()) text += (text.empty() ? "" : " ") + word;
  }
  return text;
}

/// "p2 (demandé p1)"
std::string urgency_text(const Json& exam) {
  const std::string urgency = exam.value("urgency", ""), asked = exam.value("asked_urgency", "");
  return asked == urgency || asked.empty() ? urgency : urgency + " (demandé " + asked + ')';
}

/// What a cut has made of its report.
std::string cut_note(const Json& exam) {
  if (const Json* replaced = presentation::replaced_report(exam)) {
    return ", le texte de " + replaced->value("author", "") +
           " reçu pendant la coupure est REMPLACÉ par un autre compte rendu";
  }
  const bool is_preliminary = has_flag(exam, "goes_preliminary") && !last_kind(exam).empty() &&
                              last_kind(exam) != "withdrawal";
  return is_preliminary ? ", PRÉLIMINAIRE (signé en autonomie)" : "";
}

/// Where its texts are, and what is to be done about them.
std::string where_to_read(const Json& exam) {
  const std::string number = exam.value("exam", ""), see = " (voir " + number + ')';
  const bool is_to_be_told = is_critical(exam) && last_kind(exam) != "withdrawal";
  if (!is_to_be_told) return see;
  return see + ' ' + critical_said(exam.value("critical", "")) + " (accuser " + number + ')';
}

}  // namespace

bool DayService::took(const Event& event) {
  if (event.kind == EventKind::exam_handed_over) given_ = event.index;
  return event.kind == EventKind::exam_cancelled && event.index == given_;
}

bool is_critical(const Json& exam) { return has_flag(exam, "critical"); }

std::string change_note(const Json& exam) {
  return presentation::has_outdated_report(exam) ? ", " + in_french(Group::code, "misses_change")
                                                 : "";
}

std::string reason_told(const Event& event, const Json& exam) {
  const bool is_its_own =
      event.kind == EventKind::info_requested || event.kind == EventKind::cancel_refused ||
      event.kind == EventKind::exam_held || event.kind == EventKind::images_wanted ||
      event.kind == EventKind::images_stalled;
  return is_its_own && !event.text.empty() ? event.text : exam.value("reason", "");
}

std::string hospital_text(const Event& event, const Json& exam) {
  const std::string text =
      what_happened(event, exam) + ' ' + exam.value("exam", "") + ", " + order_text(exam);
  switch (event.kind) {
    case EventKind::info_requested:
    case EventKind::exam_refused:
    case EventKind::request_refused_by_rule:
    case EventKind::exam_cancelled:
    case EventKind::exam_held:
    case EventKind::cancel_refused:
      if (reason_told(event, exam) == joined_reason) {
        return exam.value("exam", "") + ", " + order_text(exam) + " : " +
               in_french(Group::code, joined_reason);
      }
      return text + " : " + noted(reason_told(event, exam));
    case EventKind::images_wanted:
    case EventKind::images_stalled:
      return text + " : " + noted(event);
    case EventKind::exam_handed_over: {
      const std::string given = exam.value("given_to", "");
      return text + (given.empty() ? ", la garde le lit" : ", donné à " + given);
    }
    case EventKind::protocol_assigned:
    case EventKind::protocol_revised:
      return text + " : " + exam.value("protocol", "") + ", " + urgency_text(exam) +
             instructions_text(exam.value("instructions", ""));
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
    case EventKind::child_read: {
      std::string all;
      for (const Json& child : exam.value("children", Json::array())) {
        all += (all.empty() ? " (voir " : ", ") + child.get<std::string>();
      }
      return text + all + (all.empty() ? "" : ")");
    }
    default:
      return text;
  }
}

std::string given_text(const std::string& number, const Json& exam) {
  const std::string reader = exam.value("given_to", "");
  return "À RÉALISER QUAND MÊME : " + number + ", lu par " +
         (reader.empty() ? "le service de jour" : reader) + " et non par la garde";
}

std::string to_acquire_text(const Json& exam) {
  const std::string procedure = procedure_said(exam.value("procedure", ""));
  return in_french(Group::state, exam.value("state", "")) + " : " +
         spaced({exam.value("exam", ""), exam.value("urgency", ""),
                 child_said(exam.value("age_class", "")), exam.value("protocol", "")}) +
         (procedure.empty() ? "" : ", " + procedure) +
         instructions_text(exam.value("instructions", ""));
}

std::string request_text(const std::string& exam, const ExamCard& card,
                         const std::string& hospital) {
  std::string text =
      spaced({exam, std::string(name_of(card.urgency)), child_said(name_of(card.age_class)),
              in_french(Group::modality, name_of(card.modality)),
              in_french(Group::region, name_of(card.region)), procedure_said(card.procedure)}) +
      ", " + hospital + warnings_text(card.flags);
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

std::vector<Json> notes_of(const Json& exam) {
  std::vector<Json> notes;
  for (const Json& item : exam.value("timeline", Json::array())) {
    if (item.value("event", "") == name_of(EventKind::info_provided)) notes.push_back(item);
  }
  // A long timeline has lost its beginning: the last answers belong to the last such events.
  const Json answers = exam.value("answers", Json::array());
  notes.erase(notes.begin(),
              notes.end() - static_cast<std::ptrdiff_t>(std::min(notes.size(), answers.size())));
  for (std::size_t i = 0; i < notes.size(); ++i) {
    notes[i]["text"] = answers[answers.size() - notes.size() + i];
  }
  for (const Json& note : exam.value("notes", Json::array())) notes.push_back(note);
  std::stable_sort(notes.begin(), notes.end(), [](const Json& a, const Json& b) {
    return a.value("at", "") < b.value("at", "");
  });
  return notes;
}

bool is_withdrawn(const Json& exam, const Json& report) {
  const std::string_view withdrawal = name_of(ReportKind::withdrawal);
  const int version = report.value("version", 0);
  if (version == 0 || report.value("kind", "") == withdrawal) return false;
  const Json& all = exam.at("reports");
  return std::any_of(all.begin(), all.end(), [&](const Json& later) {
    return later.value("kind", "") == withdrawal && later.value("version", 0) > version;
  });
}

std::string order_text(const Json& exam) {
  const std::string order = exam.value("placer_order", "");
  if (exam.value("order_authority", "") == phone_authority) {
    return "par téléphone, sans ordre encore";
  }
  return order.empty() ? order : "ordre " + order;
}

std::string exam_line(const Json& exam) {
  return spaced({exam.value("exam", ""), in_french(Group::modality, exam.value("modality", "")),
                 procedure_said(exam.value("procedure", ""))}) +
         ", " + exam.value("establishment", "") + ", " + state_text(exam);
}

Json wanted_of(const Json& reply, const std::set<std::string>& hospitals) {
  for (const Json& row : reply.value("exams", Json::array())) {
    const std::string state = row.value("state", "");
    const bool is_over = state == "CANCELLED" || state == "REFUSED";
    if (!is_over && hospitals.contains(row.value("establishment", ""))) return row;
  }
  return nullptr;
}

}  // namespace vigie::cli
