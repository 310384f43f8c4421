#include "nodes/vigie/text/local_notices.hpp"

#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/text/french_terms.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {

std::string local_state_text(const std::string& site, const LocalStatus& status, bool is_active) {
  const std::string since = " depuis " + clock_text(status.since);
  switch (status.state) {
    case LocalState::awaiting:
      return site + " attend" + since + " une CONFIRMATION POUR FONCTIONNER EN AUTONOMIE";
    case LocalState::open:
      if (!is_active) {
        return site + " fonctionne en autonomie" + since + " ; vous êtes dans la salle commune";
      }
      return site + " FONCTIONNE EN AUTONOMIE" + since +
             " : les nouvelles demandes sont traitées ici, dans la salle d'attente locale ; "
             "partagee : la salle commune, telle qu'elle était à " +
             clock_text(status.shared_as_of);
    case LocalState::returning:
      return site + " REJOINT LA FÉDÉRATION" + since +
             " : les lectures en cours se terminent ici, les autres examens passent dans la salle "
             "commune";
    case LocalState::closed:
      break;
  }
  return (site.empty() ? "le centre" : site) + " ne fonctionne pas en autonomie";
}

std::string confirmation_text(const Json& reply) {
  if (field(reply, "state") != name_of(LocalState::awaiting)) return {};
  if (reply.value("may_confirm", false)) {
    return "vérifiez par téléphone que les autres centres sont bien injoignables, puis confirmer : "
           "les demandes de ses hôpitaux seront lues ici jusqu'au retour de la liaison";
  }
  std::string names;
  for (const Json& name : reply.value("confirmers", Json::array())) {
    names += (names.empty() ? "" : ", ") + text_of(name);
  }
  return "la confirmation revient à " +
         (names.empty() ? "un chef de site, un chef de garde ou, à défaut, un radiologue du centre"
                        : names);
}

std::string shared_room_summary(const Json& list) {
  const Json counts = list.value("counts", Json::object());
  int all = 0;
  std::string urgent;
  for (const auto& [urgency, by_state] : counts.items()) {
    int waiting = 0;
    for (const auto& [state, count] : by_state.items()) {
      all += count.get<int>();
      if (state != "READING" && state != "PRELIMINARY") waiting += count.get<int>();
    }
    if (waiting == 0 || urgency > "p1") continue;
    urgent += (urgent.empty() ? "" : " et ") + std::to_string(waiting) + ' ' + urgency;
  }
  if (all == 0) return {};
  return "salle commune, à la coupure : " + std::to_string(all) +
         (all == 1 ? " examen" : " examens") + " en cours" +
         (urgent.empty() ? "" : ", dont " + urgent + " SANS LECTEUR") + " (partagee)";
}

std::string exam_row_text(const Json& row) {
  const std::string number = field(row, "exam"), region = field(row, "region");
  std::string text = number + ' ' + field(row, "urgency") + ' ' + state_text(row) + ", " +
                     field(row, "establishment") + ", " +
                     in_french(Group::modality, field(row, "modality"));
  if (!region.empty() && region != "unknown") text += ' ' + in_french(Group::region, region);
  const std::string procedure = procedure_said(field(row, "procedure"));
  text += (procedure.empty() ? "" : ", " + procedure) + side_text(field(row, "side"));
  if (field(row, "withheld") == "reason_required") {
    text += ", côté masqué (voir " + number + " --reason MOTIF)";
  }
  for (const Json& change : row.value("stored_changes", Json::array())) {
    text += ", " + in_french(Group::code, "stored_" + text_of(change));
  }
  return text;
}

std::string phone_prompt(const std::string& phone) {
  return "TÉLÉPHONEZ le résultat " + (phone.empty() ? "à l'hôpital" : "au " + phone);
}

}  // namespace vigie::cli
