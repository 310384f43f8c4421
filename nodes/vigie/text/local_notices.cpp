#include "nodes/vigie/text/local_notices.hpp"

#include <fmt/core.h>

#include "messages/support/text.hpp"
#include "nodes/vigie/common/hours.hpp"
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

std::string confirmation_text(const replies::LocalRoom& reply) {
  if (reply.state != LocalState::awaiting) return {};
  if (reply.may_confirm.value_or(false)) {
    return "vérifiez par téléphone que les autres centres sont bien injoignables, puis confirmer : "
           "les demandes de ses hôpitaux seront lues ici jusqu'au retour de la liaison";
  }
  const std::string names = reply.confirmers ? support::join(*reply.confirmers, ", ") : "";
  return "la confirmation revient à " +
         (names.empty() ? "un chef de site, un chef de garde ou, à défaut, un radiologue du centre"
                        : names);
}

std::string shared_room_summary(const replies::ExamList& list) {
  std::uint32_t all = 0;
  std::vector<std::string> urgent;
  for (const auto& [urgency, by_state] : list.counts) {
    std::uint32_t waiting = 0;
    for (const auto& [state, count] : by_state) {
      all += count;
      if (!is_in_hand(state)) waiting += count;
    }
    if (waiting == 0 || urgency > Urgency::p1) continue;
    urgent.push_back(fmt::format("{} {}", waiting, name_of(urgency)));
  }
  if (all == 0) return {};
  return fmt::format(
      "salle commune, à la coupure : {} examen{} en cours{} (partagee)", all, all == 1 ? "" : "s",
      urgent.empty() ? "" : ", dont " + support::join(urgent, " et ") + " SANS LECTEUR");
}

std::string exam_row_text(const replies::ExamRow& row) {
  const std::string region = row.extras.name("region", row.region);
  std::string text = fmt::format(
      "{} {} {}, {}, {}", row.exam, name_of(row.urgency), state_text(row), row.establishment,
      in_french(Group::modality, row.extras.name("modality", row.modality)));
  if (!region.empty() && region != "unknown") text += ' ' + in_french(Group::region, region);
  const std::string procedure = procedure_said(row.procedure);
  text += (procedure.empty() ? "" : ", " + procedure) + side_text(name_of(row.side));
  if (row.withheld == replies::Withheld::reason_required) {
    text += ", côté masqué (voir " + row.exam + " --reason MOTIF)";
  }
  for (const auto& change : row.stored_changes.value_or(std::vector<std::string>())) {
    text += ", " + in_french(Group::code, "stored_" + change);
  }
  return text;
}

std::string phone_prompt(const std::string& phone) {
  return "TÉLÉPHONEZ le résultat " + (phone.empty() ? "à l'hôpital" : "au " + phone);
}

}  // namespace vigie::cli
