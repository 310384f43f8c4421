// Patient merges, for the messages that still come under the former number. The memo of that number
// names the next one, and the memo of the surviving number has the patient's current identity.
#pragma once

#include <optional>
#include <string_view>

#include "messages/hl7/orders/order.hpp"
#include "nodes/hospital/memory/memo_set.hpp"
#include "nodes/hospital/plan/patient_match.hpp"

namespace vigie::hospital {

/// If MRG has only a patient number or only an INS, adds the other from its alias.
/// @return true: `message` has changed, which happens at most once.
bool complete_prior(const MemoSet& memos, hl7::Order& message);
/// Ignores a message that neither merges patients nor corrects the identity of a merged one.
void remember_merge(MemoSet& memos, const hl7::Order& message);
std::optional<Successor> successor_of(const MemoSet& memos, const hl7::Order& order,
                                      std::string_view federation);

}  // namespace vigie::hospital
