#include "nodes/hospital/refusals.hpp"

namespace vigie::hospital {

bool is_not_now(Errc code) {
  switch (code) {
    case Errc::no_leader:
    case Errc::busy:
    case Errc::stopping:
    case Errc::timeout:
    case Errc::unreachable:
    case Errc::disk_full:
    case Errc::io_error:
    case Errc::limit_reached:
    case Errc::stale:  // the exam changed after each lookup
    // These concern this node's membership, not the hospital's message.
    case Errc::unknown_key:
    case Errc::unauthorised:
    case Errc::level_too_low:
    case Errc::unknown_command:
    case Errc::quarantined:
    case Errc::apply_halted:
      return true;
    default:
      return false;
  }
}

hl7::Refusal refusal_of(Errc code) {
  using hl7::ErrorCode;
  switch (code) {
    case Errc::unknown_key_order:
    case Errc::unknown_exam:
      return {ErrorCode::unknown_key,
              {"ORC", 1, 2},
              "Demande inconnue",
              {},
              hl7::RefusalCause::unknown_order};
    case Errc::unknown_establishment:
      return {ErrorCode::unknown_key, {"MSH", 1, 4}, "Établissement inconnu"};
    case Errc::other_patient:
      return {ErrorCode::unknown_key, {"PID", 1, 3}, "Numéro de demande d'un autre patient"};
    case Errc::wrong_state:
      return {ErrorCode::table_value, {"ORC", 1, 1}, "L'état de la demande ne le permet pas"};
    case Errc::acquisition_begun:
      return {ErrorCode::table_value,
              {"ORC", 1, 1},
              "Acquisition commencée : l'examen sera interprété",
              {},
              hl7::RefusalCause::acquisition_begun};
    case Errc::program_fault:
      return internal_error();
    case Errc::too_large:
      return {ErrorCode::data_type, {}, "Message trop volumineux"};
    case Errc::bad_value:
    case Errc::malformed:
      return {ErrorCode::data_type, {}, "Valeur refusée"};
    default:
      return {ErrorCode::table_value, {}, "Demande refusée : " + std::string(errc_name(code))};
  }
}

void add_caveat(hl7::Refusal& refusal, std::string_view text) {
  refusal.text += text;
  if (refusal.cause == hl7::RefusalCause::acquisition_begun)
    refusal.cause = hl7::RefusalCause::other;
}

hl7::Refusal ultrasound_refusal(const std::string& recourse) {
  hl7::Refusal refusal =
      hl7::clinical_refusal("Échographie non réalisée en téléradiologie" +
                            (recourse.empty() ? "" : " ; recours : " + recourse));
  refusal.cause = hl7::RefusalCause::ultrasound;
  return refusal;
}

hl7::Refusal internal_error() {
  constexpr hl7::ErrorCode application_internal_error{207};
  return {application_internal_error, {}, "Erreur interne de Vigie : à régler par téléphone"};
}

bool is_internal_error(const hl7::Refusal& refusal) {
  return refusal.code == internal_error().code;
}

}  // namespace vigie::hospital
