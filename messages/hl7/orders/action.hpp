// Table 1.1 of the interface: what a message means. ORC-1 and ORC-5 first, then OBR-4.1; never
// MSH-9 alone. Internal to the mapping.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/syntax/group.hpp"
#include "messages/hl7/syntax/refusal.hpp"

namespace vigie::hl7 {

struct Kind {
  std::string type;     ///< ORM, OMI, OMG, ADT
  std::string trigger;  ///< O01, O23, O19, A08...
};

inline Refusal refuse(ErrorCode code, Place place, std::string text) {
  return {code, std::move(place), std::move(text)};
}
inline Place orc_place(const Group& group, int field) {
  return {"ORC", group.orc->occurrence, field};
}

/// ORM^O01, OMI^O23, OMG^O19, any ADT; an absent trigger is that of the type.
/// @errors message_type, event_code, required_field.
Checked<Kind> kind_of(const Message& message);

/// Who a patient is has changed: A08 and A31, and the merges and new numbers of all versions (A18,
/// A30, A34, A36, A39, A40, A43, A46, A47).
bool is_identity_event(std::string_view trigger);
/// By MSH-9.1: a result, a document, or other routine traffic that orders no imaging. Only the
/// hazards that it states are taken.
bool is_result_type(std::string_view type);

/// An account or a visit goes to the patient of the PID (A35, A41, A42, A44, A45, A49, A50).
bool is_move_event(std::string_view trigger);

/// What ORC-1 says beyond the action.
struct Control {
  bool states_order = false;    ///< NW, XO and their like; not a status
  bool is_replaced = false;     ///< RP, RQ, RU
  bool is_replacement = false;  ///< RO
  bool is_held = false;         ///< HD, or ORC-5 HD
  bool goes_on = false;         ///< RL, or an ORC-5 that an order on hold cannot have
  bool is_complete = false;     ///< NW with ORC-5 CM
};
Control control_of(const Group& group, Action action);

/// Codes of the context items that say what became of the exam, and of the patient's stay.
inline constexpr std::string_view status_code = "status", stay_code = "stay";
/// Adds what OBR-25 says of an exam that was ordered before.
void add_result_status(const Group& group, Action action, std::vector<ContextItem>& context);
/// Adds that the patient has left or died. An ordinary movement adds nothing.
void add_end_of_stay(const Group& group, std::string_view trigger,
                     std::vector<ContextItem>& context);

/// What OBR-4.1 of profile tlr says; nullopt: nothing that decides.
std::optional<Action> by_procedure(std::string_view code);

/// What an order group asks for. A contradiction between ORC-1 and OBR-4.1 is never guessed at.
/// @errors table_value, required_field.
Checked<Action> action_of(const Group& group, const Kind& kind);

}  // namespace vigie::hl7
