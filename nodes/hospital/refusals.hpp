// Maps the waiting room's error codes to what a hospital is answered.
#pragma once

#include <string>

#include "messages/hl7/syntax/refusal.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::hospital {

/// True if the cause is this node or this moment, so that the same message may succeed later.
bool is_not_now(Errc code);
/// The HL7 error for any other code.
hl7::Refusal refusal_of(Errc code);
/// Adds something that the exam does not show, so that a late cancellation is listed after all.
void add_caveat(hl7::Refusal& refusal, std::string_view text);
/// @param recourse Where the hospital can have an ultrasound done; may be empty.
hl7::Refusal ultrasound_refusal(const std::string& recourse);
/// The node threw an exception on this message. AE, because AR would have it sent again for ever.
hl7::Refusal internal_error();
bool is_internal_error(const hl7::Refusal& refusal);

}  // namespace vigie::hospital
