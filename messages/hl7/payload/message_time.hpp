// Writes and compares HL7 timestamps. Hospitals write times with or without a zone, and to any
// precision, so each timestamp stands for an interval and only disjoint intervals decide.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::hl7 {

/// A moment as the hospital's clock shows it. utc 0: absent.
struct LocalTime {
  UtcTime utc;
  int offset_minutes = 0;
};
/// HL7 TS: "20260106164418+0100"; empty for utc 0.
std::string timestamp(LocalTime time);

struct TimeReference {
  /// How many minutes the hospital's clocks are ahead of UTC; empty: mainland France.
  std::function<int(UtcTime)> offset_minutes = {};
  UtcTime now = {};  ///< 0: unknown
};

/// `written` if it is an HL7 timestamp of a day at least; else empty.
std::string valid_timestamp(std::string_view written);

/// `one` was certainly written before `other`: by ORC-9 (EVN-2) where both have one and they tell,
/// else by MSH-7. A time far in the future comes from a wrong clock, and makes no plausible message
/// older. In the hour that the end of summer time repeats, a time without a zone decides nothing.
bool is_older(const MessageTime& one, const MessageTime& other, const TimeReference& reference);

}  // namespace vigie::hl7
