#include "nodes/vigie/text/french_terms.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <set>

#include "messages/hl7/orders/changes.hpp"
#include "nodes/vigie/common/text_input.hpp"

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
  if (name == "identity") return "meme-patient " + exam + " L_AUTRE ou autre-patient " + exam;
  if (name == "urgency_asked") {
    return "urgence " + exam + " p0 MOTIF ou fait " + exam + " urgence MOTIF";
  }
  if (name == "study_identity" || name == "study_offered") {
    return "voir " + exam + ", puis rattacher " + exam +
           " ETUDE MOTIF ou ecarter-etude HOPITAL ETUDE MOTIF";
  }
  if (name != "cancel_asked") return {};
  return "annuler " + exam + " MOTIF ou maintenir " + exam + " MOTIF";
}

std::string task_typed(std::string_view name, const std::string& exam) {
  const std::string decided = task_decided_by(name, exam);
  if (!decided.empty()) return decided;
  const std::string first = name == name_of(TaskKind::settle_late) ||
                                    name == name_of(TaskKind::review_local) ||
                                    name == name_of(TaskKind::local_conflict) ||
                                    name == name_of(TaskKind::refused_message)
                                ? "voir " + exam + ", puis "
                                : "";
  return first + "fait " + exam + ' ' + task_word(name) + " COMMENTAIRE";
}

std::string task_text(const replies::TaskRow& task, const std::string& exam,
                      const std::string& phone, Role hearer) {
  using enum TaskKind;
  static const std::set calls = {call_hospital,  call_technologist, critical_result,
                                 phone_hospital, phone_preliminary, refused_message};
  const std::string name = task.extras.name("task", task.task);
  return fmt::format(
      "{}{} ({}{}{})", in_french(Group::task, name),
      calls.contains(task.task) && !phone.empty() ? " au " + phone : "",
      in_french(Group::role, task.extras.name("owner", task.owner)),
      task.overdue ? ", EN RETARD" : "",
      presentation::may_close(hearer, task.owner) ? " ; " + task_typed(name, exam) : "");
}

std::string report_said(std::string_view kind) {
  const bool is_noun = kind == "addendum" || kind == "correction";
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

std::string procedure_said(std::string_view procedure) { return hl7::procedure_words(procedure); }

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

}  // namespace vigie::cli
