// The values by which a hospital files a report: the patient and the order's numbers.
#pragma once

#include "messages/types/exam.hpp"

namespace vigie::hl7 {

/// True if one of them became known or was corrected, so that a report must be sent again.
bool changes_filing(const Request& before, const Request& after);

}  // namespace vigie::hl7
