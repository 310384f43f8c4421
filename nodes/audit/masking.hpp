// Keeps patients' names and numbers out of the reasons that the trail records.
#pragma once

#include <string>

#include "messages/types/protocol/audit.hpp"

namespace vigie::audit {

/// Access::reason with "***" in place of:
/// - each word of the names and numbers of the access's patients, and of its search terms, whatever
///   its case and accents;
/// - each number or date of six digits or more that stands alone;
/// - each word without a digit, if the access has neither a patient nor terms to compare with.
std::string masked_reason(const Access& access);

}  // namespace vigie::audit
