#include "nodes/vigie/text/sayings.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <set>

#include "messages/workflow/actions.hpp"
#include "messages/workflow/alerts.hpp"
#include "messages/workflow/report_view.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/text/wait_text.hpp"

namespace vigie::cli {
namespace {

/// What may be typed at a console for a protocol name.
struct TypedWord {
  std::string_view name, word;
};

constexpr TypedWord typed_words[] = {
    // Tasks.
    {"call_technologist", "manipulateur"},
    {"find_patient", "patient"},
    {"call_reader", "lecteur"},
    {"critical_result", "critique"},
    {"undelivered", "remise"},
    {"call_hospital", "hopital"},
    {"images_after_report", "images"},
    {"new_report", "compte-rendu"},
    {"hand_over", "garde"},
    {"identity", "identite"},
    {"review_change", "modification"},
    {"ack_change", "relecture"},
    {"urgency_asked", "urgence"},
    {"phone_hospital", "telephone"},
    {"settle_late", "tardif"},
    {"study_identity", "identite-images"},
    {"study_offered", "etude"},
    {"study_gone", "suppression"},
    {"unread_message", "message"},
    {"phone_preliminary", "preliminaire"},
    {"review_local", "autonomie"},
    {"local_conflict", "desaccord"},
    {"refused_message", "hl7"},
    {"order_awaited", "demande-ecrite"},
    {"phoned_before", "deja-lu"},
    {"stale_exam", "sans-suite"},
    {"images_stalled", "incomplet"},
    {"unapproved_scan", "hors-protocole"},
    {"unsent_revision", "non-envoye"},
    {"wrong_chart", "dossier"},
    {"ai_result", "ia"},
    {"unread_answer", "avis-non-lu"},
    {"unconfirmed_side", "cote"},
    // The waits that are not tasks.
    {"order", "annonce"},
    {"regulator", "regulation"},
    {"protocol", "protocole"},
    {"answer", "reponse"},
    {"scan", "debut"},
    {"images", "acquisition"},
    {"more_images", "complement"},
    {"hold", "reprise"},
    {"transfer", "transfert"},
    {"reader", "attribution"},
    {"report", "lecture"},
    {"final_report", "signature"},
    {"colleague", "confrere"},
    {"delivery", "reception"},
    {"filing", "integration"},
    {"instruction", "consigne"},
    {"message", "non-lu"},
    {"cancellation", "annulation"},
    {"late_report", "arbitrage"},
    // Regions and skills: `chest` is both.
    {"head", "tete"},
    {"neck", "cou"},
    {"chest", "thorax"},
    {"abdomen_pelvis", "abdomen"},
    {"spine", "rachis"},
    {"limb", "membre"},
    {"whole_body", "corps-entier"},
    {"general", "generale"},
    {"neuro", "neuro"},
    {"body", "viscerale"},
    {"msk", "osteo"},
    {"paediatric", "pediatrie"},
    // Sides.
    {"left", "gauche"},
    {"right", "droit"},
    {"both", "bilateral"}};

using presentation::permits;
using replies::ActionName;

/// Time reminds, by number; what somebody gives as a reason may be a number too.
bool is_reminder(const Event& event) {
  switch (event.kind) {
    case EventKind::regulation_overdue:
    case EventKind::info_overdue:
    case EventKind::images_missing:
    case EventKind::images_stalled:
    case EventKind::exam_held:
      return !event.by && !event.text.empty() &&
             event.text.find_first_not_of("0123456789") == std::string::npos;
    default:
      return false;
  }
}

}  // namespace

std::string in_french(Group group, std::string_view name) {
  return presentation::label(group, name, Language::french);
}

std::string side_text(std::string_view side) {
  if (side.empty()) return {};
  return (side == name_of(Side::both) ? ", " : ", CÔTÉ ") + in_french(Group::side, side);
}

std::string task_word(std::string_view name) {
  const auto* known = std::ranges::find(typed_words, name, &TypedWord::name);
  return std::string(known == std::end(typed_words) ? name : known->word);
}

std::string task_decided_by(std::string_view name, const std::string& exam) {
  if (name == "hand_over") return "garder " + exam + " MOTIF ou donner " + exam + " A_QUI";
  if (name == "identity")
    return fmt::format(
        "voir {0}, puis identifier {0} MOTIF (prend l'identité donnée par l'hôpital) ou fait {0} "
        "identite MOTIF (garde la sienne ; deux examens sous un numéro : meme-patient {0} "
        "L_AUTRE ou autre-patient {0})",
        exam);
  if (name == "phoned_before") {
    return fmt::format("voir {0}, puis meme-patient {0} L_AUTRE ou fait {0} deja-lu MOTIF", exam);
  }
  if (name == "urgency_asked") {
    return "urgence " + exam + " p0 MOTIF ou fait " + exam + " urgence MOTIF";
  }
  if (name == "images_stalled") {
    return fmt::format("voir {0}, puis complet {0} IMAGES ou fait {0} incomplet MOTIF", exam);
  }
  if (name == "study_offered") {
    return fmt::format("voir {0}, puis rattacher {0} ETUDE MOTIF ou fait {0} etude MOTIF", exam);
  }
  if (name == "study_identity") {
    return "voir " + exam + ", puis rattacher " + exam +
           " ETUDE MOTIF ou ecarter-etude HOPITAL ETUDE MOTIF";
  }
  if (name != "cancel_asked") return {};
  return "annuler " + exam + " MOTIF ou maintenir " + exam + " MOTIF";
}

std::string outdated_report_commands(const std::string& exam, Role hearer) {
  return hearer == Role::reader ? fmt::format("valider {0}, rectifier {0} ou retracter {0}", exam)
                                : "valider " + exam;
}

std::string task_typed(std::string_view name, const std::string& exam, Role hearer) {
  const std::string decided = task_decided_by(name, exam);
  if (!decided.empty()) return decided;
  if (name == "call_technologist") return "transmis " + exam + " A_QUI";
  if (name == "critical_result" || name == "call_hospital" || name == "phone_preliminary") {
    return permits(ActionName::tell_result, hearer)
               ? "dire " + exam + " A_QUI TEXTE"
               : fmt::format("fait {} {} A_QUI", exam, task_word(name));
  }
  if (name == "unsent_revision") {
    return fmt::format(
        "son auteur le reprend par completer {0} ou rectifier {0} ; pour y renoncer : fait {0} "
        "non-envoye MOTIF",
        exam);
  }
  if (name == "ack_change") {
    return fmt::format("voir {0}, puis fait {0} relecture COMMENTAIRE ; s'il est suspendu : {1}",
                       exam, outdated_report_commands(exam, hearer));
  }
  if (name == "unconfirmed_side")
    return fmt::format("voir {0}, puis rectifier {0} ou fait {0} cote COMMENTAIRE", exam);
  if (name == "undelivered")
    return "fait " + exam + " remise COMMENTAIRE : un envoi refusé ne sera plus retenté";
  const bool needs_look = name == "settle_late" || name == "review_local" ||
                          name == "local_conflict" || name == "refused_message" ||
                          name == "unapproved_scan" || name == "wrong_chart" ||
                          name == "ai_result" || name == "unread_answer";
  return fmt::format("{}fait {} {} COMMENTAIRE", needs_look ? "voir " + exam + ", puis " : "", exam,
                     task_word(name));
}

std::string task_text(const replies::TaskRow& task, const std::string& exam,
                      const std::string& phone, Role hearer) {
  using enum TaskKind;
  static const std::set calls = {call_hospital,  call_technologist, critical_result,
                                 phone_hospital, phone_preliminary, refused_message,
                                 order_awaited,  unapproved_scan,   wrong_chart,
                                 find_patient,   images_stalled,    study_gone};
  const std::string name = task.extras.name("task", task.task);
  const std::string& number = task.phone.empty() ? phone : task.phone;
  std::string call = calls.contains(task.task) && !number.empty() ? " au " + number : "";
  for (const replies::CallItem& item : task.say) call += " « " + call_item_text(item) + " »";
  return fmt::format("{}{} ({}{}{})", in_french(Group::task, name), call,
                     in_french(Group::role, task.extras.name("owner", task.owner)),
                     task.overdue ? ", EN RETARD" : "",
                     may_close(hearer, task.owner) ? " ; " + task_typed(name, exam, hearer) : "");
}

std::string call_context(const replies::ExamRow& exam, const replies::TaskRow& task) {
  const auto is_about_scan = [](const replies::CallItem& item) {
    return item.to == Role::technologist && item.kind != replies::CallSubject::message;
  };
  const auto warning = presentation::call_warning(exam);
  if (!warning || std::ranges::none_of(task.say, is_about_scan)) return {};
  return " ; " + in_french(Group::code, *warning);
}

std::string report_said(std::string_view kind) {
  const bool is_noun = kind.ends_with("addendum") || kind.ends_with("correction");
  return (is_noun ? "" : "compte rendu ") + in_french(Group::report, kind);
}

std::string critical_said(std::string_view code) {
  const bool is_named = !code.empty() && code != "CRITIQUE";
  return in_french(Group::flag, "critical") + (is_named ? ' ' + std::string(code) : std::string());
}

std::string child_said(std::string_view age_class) {
  const bool is_child =
      presentation::emphasis_of(Group::age, age_class) != presentation::Emphasis::none;
  return is_child ? in_french(Group::age, age_class) : std::string();
}

std::string name_typed(const std::string& typed) {
  const std::string wanted = slug(typed);
  for (const TypedWord& one : typed_words) {
    if (slug(std::string(one.word)) == wanted) return std::string(one.name);
  }
  return typed;
}

std::string bell_for(Alert alert) {
  if (alert == Alert::alarm) return "\a!! ";
  return alert >= Alert::chime ? "\a" : "";
}

std::string said(const Command& command) {
  if (const auto* pin = std::get_if<Pin>(&command)) return pin->on ? "épinglage" : "désépinglage";
  if (const auto* answer = std::get_if<AnswerCancel>(&command)) {
    return answer->granted ? "annulation acceptée" : "annulation refusée";
  }
  if (const auto* duty = std::get_if<TakeDuty>(&command); duty && duty->deputy) {
    return "adjoint nommé";
  }
  if (const auto* revised = std::get_if<ReviseReport>(&command)) {
    if (revised->kind == ReportKind::withdrawal) return "retrait du compte rendu";
    return revised->kind == ReportKind::correction ? "rectification du compte rendu"
                                                   : "addendum au compte rendu";
  }
  if (const auto* given = std::get_if<HandOver>(&command)) {
    return given->kept ? "gardé par la garde" : "donné au service de jour";
  }
  if (const auto* settled = std::get_if<SettleStudy>(&command)) {
    if (settled->action == StudyAction::link) return "rattachement de l'étude";
    return settled->action == StudyAction::unlink ? "détachement de l'étude" : "étude écartée";
  }
  const CommandInfo& info = command_info(command.index());
  return std::string(info.french.empty() ? info.name : info.french);
}

std::string said(EventKind kind) {
  const std::string_view french = french_of(kind);
  return std::string(french.empty() ? name_of(kind) : french);
}

std::string said(const Event& event) {
  const bool reminds = is_reminder(event);
  if (event.kind == EventKind::exam_held && reminds) return "toujours en attente :";
  if (event.kind == EventKind::task_opened) return "à faire :";
  if (event.kind == EventKind::duty_taken && event.text == "deputy")
    return "la garde a un adjoint :";
  if (presentation::asks_vital(event)) return "l'hôpital demande P0 :";
  if (event.kind != EventKind::images_stalled) return said(event.kind);
  return reminds ? "les images n'arrivent plus :" : "images illisibles :";
}

std::string said(const Event& event, Role hearer) {
  const bool is_read = permits(ActionName::grant_cancel, Role::reader, event.state);
  const bool answers = permits(ActionName::grant_cancel, hearer, event.state);
  if (event.kind != EventKind::cancel_asked || answers) return said(event);
  return std::string("annulation demandée, ") +
         (is_read ? "son lecteur répond :" : "un régulateur répond :");
}

std::string typed_next(const Event& event, Role hearer, const std::string& exam) {
  if (presentation::asks_vital(event)) {
    return permits(ActionName::set_urgency, hearer) ? "urgence " + exam + " p0 MOTIF"
                                                    : std::string();
  }
  if (event.kind == EventKind::exam_without_reader && permits(ActionName::direct, hearer)) {
    return "confier " + exam + " LECTEUR MOTIF";
  }
  if (event.kind == EventKind::report_outdated && permits(ActionName::confirm_report, hearer))
    return "voir " + exam + ", puis " + outdated_report_commands(exam, hearer);
  if (event.kind == EventKind::report_late && permits(ActionName::keep_late, hearer)) {
    const std::string see = "voir " + exam, aside = "ecarter " + exam;
    if (permits(ActionName::adopt_late, hearer, event.state))
      return see + ", puis adopter " + exam + " ou " + aside;
    return is_final(event.state) ? see + ", puis " + aside : see;
  }
  TaskKind task = TaskKind::none;
  if (event.kind != EventKind::task_opened || !task_kind_of(event.text, task)) return {};
  const bool is_authors = task == TaskKind::ai_result &&
                          (is_final(event.state) || event.state == ExamState::preliminary);
  return may_close(hearer, is_authors ? Role::reader : owner_of(task))
             ? task_typed(event.text, exam, hearer)
             : std::string();
}

std::string warnings_text(ExamFlag flags) {
  std::string text;
  for (const std::string& name : replies::flag_names(flags)) {
    if (presentation::emphasis_of(Group::flag, name) == presentation::Emphasis::none) continue;
    text += ", " + in_french(Group::flag, name);
  }
  return text;
}

std::string state_text(const replies::ExamRow& exam, Group wording) {
  const bool is_second = !exam.parent.empty();  // it is sent to nobody
  if (is_second && exam.state == ExamState::delivered) return "signé, pour l'examen d'origine";
  if (exam.submitted && wording == Group::state) return "préliminaire, attend un confrère";
  const bool is_withdrawn = exam.has(TaskKind::new_report);
  return is_withdrawn ? in_french(Group::task, name_of(TaskKind::new_report))
                      : in_french(wording, exam.extras.name("state", exam.state));
}

std::string state_text(const replies::ExamDetail& exam) {
  if (exam.given_to.empty()) return state_text(exam, Group::state);
  return "DONNÉ AU SERVICE DE JOUR (" + exam.given_to + ')';
}

std::vector<replies::TaskRow> tasks_of(const replies::ExamRow& exam) {
  std::vector<replies::TaskRow> tasks = exam.tasks;
  if (!exam.has(ExamFlag::cancel_asked)) return tasks;
  const bool is_read = permits(ActionName::grant_cancel, Role::reader, exam.state);
  // This is no TaskKind, so the row holds its name as it would hold one from a newer node.
  tasks.push_back(replies::read<replies::TaskRow>(
      {{"task", "cancel_asked"}, {"owner", name_of(is_read ? Role::reader : Role::regulator)}}));
  return tasks;
}

std::string noted(const std::string& text) {
  for (const Group group : {Group::code, Group::task, Group::purpose}) {
    if (presentation::has_label(group, text)) return in_french(group, text);
  }
  return text;
}

std::string noted(const Event& event) {
  const bool is_of_images = event.kind == EventKind::images_stalled;
  if (is_of_images && event.text == "declined") return "un lecteur les a déclinées";
  if (presentation::asks_vital(event)) return event.text + " en attendant";
  const bool is_answered =
      event.kind == EventKind::info_provided && event.card && !event.card->answers.empty();
  if (event.kind == EventKind::study_unlinked) {
    if (event.text == "misfit") return "(autre date ou autre modalité)";
    return event.text == "identity" ? "(identité à vérifier)" : "(par un régulateur)";
  }
  if (is_answered) return ": " + event.card->answers.back();
  if (!is_reminder(event)) return noted(event.text);
  if (is_of_images && event.card) return std::to_string(event.card->images) + " reçues";
  return "rappel " + event.text;
}

std::string why_not(const Answer& refusal) {
  Reason reason = refusal.reason;
  const std::string unsent = presentation::unsent_text_reason(reason, Language::french);
  if (!unsent.empty()) return unsent;
  const bool is_of_state = reason.why == Why::state && !reason.about.empty();
  if (is_of_state) reason.about.front() = in_french(Group::state, reason.about.front());
  const bool is_of_reader = reason.why == Why::filter && !reason.about.empty();
  if (is_of_reader) reason.about.front() = in_french(Group::filter, reason.about.front());
  std::string more = text_of(reason, Language::french);
  if (is_of_state && refusal.code == Errc::wrong_state) return "impossible, " + more;
  // The node's own words, for a refusal without a reason or with one of a newer release.
  if (name_of(refusal.reason.why).empty()) more = refusal.text;
  const std::string code(errc_info(refusal.code).french);
  return more.empty() ? code : code + " (" + more + ')';
}

std::string directed(const replies::ExamDetail& exam, const std::string& reader) {
  const std::string& has_it = exam.reader;
  if (exam.reserved_for == reader) return "gardé pour " + reader;
  if (has_it == reader)
    return (exam.state == ExamState::offered ? "proposé à " : "en lecture par ") + reader;
  const std::string asked = "demandé à " + reader;
  if (exam.exam.empty()) return asked;
  return asked + ", qui lit et décide ; " +
         (has_it.empty() ? "un autre peut le recevoir avant" : "en attendant proposé à " + has_it);
}

}  // namespace vigie::cli
