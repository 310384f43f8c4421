// Converts UTC to a hospital's local time. Pure: the offsets of its time zone are an input.
#pragma once

#include <string_view>
#include <utility>
#include <vector>

#include "messages/calendar/expand.hpp"
#include "messages/hl7/reports/report.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::delivery {

class LocalClock {
 public:
  /// Mainland France.
  LocalClock() = default;
  /// @param offsets Ascending. What is earlier than the first is as that.
  explicit LocalClock(std::vector<calendar::Offset> offsets) : offsets_(std::move(offsets)) {}

  /// Ahead of UTC; negative to the west.
  int offset_minutes(UtcTime utc) const;
  hl7::LocalTime at(UtcTime utc) const { return {utc, utc ? offset_minutes(utc) : 0}; }
  /// What a hospital wrote by these clocks (HL7 TS, to the minute at least): its own offset from
  /// UTC counts where it names one. utc 0: it is no such time.
  hl7::LocalTime read(std::string_view written) const;
  /// 0 to 23.
  int hour(UtcTime utc) const;

 private:
  std::vector<calendar::Offset> offsets_;
};

}  // namespace vigie::delivery
