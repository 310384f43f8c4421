#include "nodes/vigie/text/french_terms.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "messages/hl7/syntax/message.hpp"
#include "nodes/vigie/common/text_input.hpp"

namespace vigie::cli {
namespace {

struct Entry {
  std::string_view name;
  std::string_view word;  ///< as typed; empty: nobody types it
  std::string_view reads;
};

constexpr std::array tasks = {
    Entry{"call_technologist", "manipulateur", "appeler le manipulateur"},
    Entry{"find_patient", "patient", "trouver le patient"},
    Entry{"call_reader", "lecteur", "appeler un lecteur"},
    Entry{"critical_result", "critique", "résultat critique à dire"},
    Entry{"undelivered", "remise", "compte rendu non remis"},
    Entry{"call_hospital", "hopital", "appeler l'hôpital"},
    Entry{"images_after_report", "images", "regarder les images venues après le compte rendu"},
    Entry{"new_report", "compte-rendu", "un nouveau compte rendu, l'autre est retiré"},
    Entry{"hand_over", "garde", "garde finie à l'hôpital"},
    Entry{"identity", "identite", "identité à vérifier"},
    Entry{"review_change", "modification", "examen modifié après le protocole : à revoir"},
    Entry{"ack_change", "relecture", "examen modifié : vérifier le compte rendu signé"},
    Entry{"urgency_asked", "urgence", "l'hôpital demande une URGENCE VITALE"},
    // No task of the room, but somebody waits for an answer.
    Entry{"cancel_asked", "", "annulation demandée"}};

constexpr std::array others = {
    // Regions and skills: `chest` is both.
    Entry{"head", "tete", "tête"}, Entry{"neck", "cou", "cou"}, Entry{"chest", "thorax", "thorax"},
    Entry{"abdomen_pelvis", "abdomen", "abdomen et pelvis"}, Entry{"spine", "rachis", "rachis"},
    Entry{"limb", "membre", "membre"}, Entry{"whole_body", "corps-entier", "corps entier"},
    Entry{"general", "generale", "générale"}, Entry{"neuro", "neuro", "neuroradiologie"},
    Entry{"body", "viscerale", "viscérale"}, Entry{"msk", "osteo", "ostéo-articulaire"},
    Entry{"paediatric", "pediatrie", "pédiatrie"},
    // Roles that own tasks.
    Entry{"assistant", "", "assistant"}, Entry{"regulator", "", "régulateur"},
    Entry{"reader", "", "lecteur"}, Entry{"duty_head", "", "chef de garde"},
    Entry{"support", "", "support"},
    // What keeps one reader, or several, from an exam.
    Entry{"eligible", "", "peuvent le lire"}, Entry{"modality", "", "pas cette modalité"},
    Entry{"skill", "", "pas cette compétence"}, Entry{"age", "", "pas cet âge"},
    Entry{"group", "", "pas dans cet accord"}, Entry{"site_unreachable", "", "centre injoignable"},
    Entry{"not_free", "", "pas libres"}, Entry{"excluded", "", "déjà décliné ou rendu"},
    Entry{"privileges", "", "pas d'habilitation"}, Entry{"reserved", "", "gardé pour un autre"},
    Entry{"roster", "", "hors du tableau de garde"},
    Entry{"shift_end", "", "fin de garde trop proche"},
    // Readings once more.
    Entry{"opinion", "", "avis"}, Entry{"recourse", "", "recours"},
    Entry{"second_opinion", "", "seconde lecture"}, Entry{"supervision", "", "relecture"},
    Entry{"region", "", "une région"},
    Entry{"replacement", "", "nouvelle lecture après rétractation"},
    // Sides.
    Entry{"left", "gauche", "GAUCHE"}, Entry{"right", "droit", "DROIT"},
    Entry{"both", "bilateral", "BILATÉRAL"},
    // Reports, and what became of them.
    Entry{"preliminary", "", "préliminaire"}, Entry{"final", "", "final"},
    Entry{"late", "", "tardif, à côté de l'examen"}, Entry{"addendum", "", "complément"},
    Entry{"correction", "", "rectification"}, Entry{"withdrawal", "", "rétractation"},
    Entry{"pending", "", "PAS ENCORE REMIS"}, Entry{"acked", "", "remis"},
    Entry{"failed", "", "non remis"},
    // Who is on the roster.
    Entry{"present", "", "présent"}, Entry{"absent", "", "ABSENT"},
    Entry{"to come", "", "à venir"}};

template <std::size_t count>
const Entry* entry_of(const std::array<Entry, count>& all, std::string_view name) {
  const auto at =
      std::find_if(all.begin(), all.end(), [&](const Entry& e) { return e.name == name; });
  return at == all.end() ? nullptr : &*at;
}

}  // namespace

std::string task_said(std::string_view name) {
  const Entry* known = entry_of(tasks, name);
  return std::string(known ? known->reads : name);
}

std::string side_text(std::string_view side) {
  if (side.empty()) return {};
  return (side == name_of(Side::both) ? ", " : ", CÔTÉ ") + in_french(side);
}

std::string task_word(std::string_view name) {
  const Entry* known = entry_of(tasks, name);
  return std::string(known ? known->word : name);
}

std::string task_decided_by(std::string_view name, const std::string& exam) {
  if (name == "hand_over") return "garder " + exam + " MOTIF ou donner " + exam + " A_QUI";
  if (name == "identity") return "meme-patient " + exam + " L_AUTRE ou autre-patient " + exam;
  if (name == "urgency_asked") {
    return "urgence " + exam + " p0 MOTIF ou fait " + exam + " urgence MOTIF";
  }
  if (name != "cancel_asked") return {};
  return "annuler " + exam + " MOTIF ou maintenir " + exam + " MOTIF";
}

std::string task_typed(std::string_view name, const std::string& exam) {
  const std::string decided = task_decided_by(name, exam);
  return decided.empty() ? "fait " + exam + ' ' + task_word(name) + " COMMENTAIRE" : decided;
}

std::string task_text(const nlohmann::ordered_json& task, const std::string& exam,
                      const std::string& phone, Role hearer) {
  static const std::set<std::string> calls = {"call_hospital", "call_technologist",
                                              "critical_result"};
  const std::string name = task.value("task", "");
  const std::string number = calls.contains(name) && !phone.empty() ? " au " + phone : "";
  const std::string owner = task.value("owner", "");
  return task_said(name) + number + " (" + in_french(owner) +
         (task.value("overdue", false) ? ", EN RETARD" : "") +
         (may_close(hearer, owner) ? " ; " + task_typed(name, exam) : "") + ')';
}

bool may_close(Role hearer, std::string_view owner) {
  return hearer == Role::duty_head || owner == name_of(hearer) ||
         (hearer == Role::regulator && owner == name_of(Role::assistant));
}

std::string in_french(std::string_view name) {
  const Entry* known = entry_of(others, name);
  return std::string(known ? known->reads : name);
}

std::string report_said(std::string_view kind) {
  const bool is_whole = kind == "preliminary" || kind == "final" || kind == "late";
  return (is_whole ? "compte rendu " : "") + in_french(kind);
}

std::string critical_said(std::string_view code) {
  const bool is_named = !code.empty() && code != "CRITIQUE";
  return "RÉSULTAT CRITIQUE" + (is_named ? ' ' + std::string(code) : std::string());
}

std::string child_said(std::string_view age_class) {
  if (age_class == "infant") return "NOURRISSON";
  return age_class == "child" ? "ENFANT" : "";
}

std::string procedure_said(std::string_view procedure) {
  const std::string_view text = hl7::piece(procedure, '^', 2);
  return std::string(text.empty() ? hl7::piece(procedure, '^', 1) : text);
}

std::string name_typed(const std::string& typed) {
  const std::string wanted = slug(typed);
  const auto is = [&](const Entry& e) {
    return !e.word.empty() && slug(std::string(e.word)) == wanted;
  };
  if (const auto at = std::find_if(tasks.begin(), tasks.end(), is); at != tasks.end()) {
    return std::string(at->name);
  }
  const auto at = std::find_if(others.begin(), others.end(), is);
  return at == others.end() ? typed : std::string(at->name);
}

}  // namespace vigie::cli
