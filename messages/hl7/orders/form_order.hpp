// Builds an order from what a person enters in a form. It shares the rules for sides, units and
// ages with the HL7 mapping, and fills in the fields that the report's ORU message echoes.
//
// The room recognises a repeated order by its bytes, also after an upgrade, so the same form must
// keep giving the same request.
#pragma once

#include <string>

#include "messages/hl7/orders/order.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::hl7 {

/// Plain UTF-8 text. All but `number` may be empty.
struct OrderForm {
  std::string number;
  std::string patient_number, name, given, sex;
  std::string birth_date;  ///< YYYYMMDD, YYYY, or an estimate in words
  std::string requester, phone;
  std::string procedure, question, history, weight;
  std::string allergy, pregnancy, implant, precaution, creatinine, creatinine_unit;
  Side side = Side::none;
};

/// Sets the identity and the PID that a report echoes.
void set_patient(const OrderForm& form, Sealed& payload);

/// The caller adds the hospital, the key's authority, the modality, the region and the urgency.
/// @errors bad_value: the number is blank or too long, or the identity does not fit the payload.
Result<Order> order_of(const OrderForm& form, Day today);

}  // namespace vigie::hl7
