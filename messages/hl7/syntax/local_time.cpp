#include "messages/hl7/syntax/local_time.hpp"

#include "messages/calendar/civil.hpp"

namespace vigie::hl7 {

std::string timestamp(LocalTime time) {
  if (!time.utc) return {};
  using calendar::digits;
  const auto shown = calendar::civil_time(time.utc, 1_min * time.offset_minutes);
  const int ahead = time.offset_minutes < 0 ? -time.offset_minutes : time.offset_minutes;
  return digits(shown.year, 4) + digits(shown.month, 2) + digits(shown.day, 2) +
         digits(shown.hour, 2) + digits(shown.minute, 2) + digits(shown.second, 2) +
         (time.offset_minutes < 0 ? "-" : "+") + digits(ahead / 60, 2) + digits(ahead % 60, 2);
}

}  // namespace vigie::hl7
