// Formats timestamps for HL7 v2 (TS) in the recipient's local time.
#pragma once

#include <string>

#include "messages/types/time.hpp"

namespace vigie::hl7 {

/// A moment as the hospital's clock shows it. utc 0: absent.
struct LocalTime {
  UtcTime utc;
  int offset_minutes = 0;
};
/// HL7 TS: "20260106164418+0100"; empty for utc 0.
std::string timestamp(LocalTime time);

}  // namespace vigie::hl7
