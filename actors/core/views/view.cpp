#include "actors/core/views/view.hpp"

#include "messages/calendar/civil.hpp"

namespace vigie::views {

std::string iso_utc(UtcTime at) {
  if (!at) return {};
  using calendar::digits;
  const calendar::CivilTime t = calendar::civil_time(at);
  return digits(t.year, 4) + '-' + digits(t.month, 2) + '-' + digits(t.day, 2) + 'T' +
         digits(t.hour, 2) + ':' + digits(t.minute, 2) + ':' + digits(t.second, 2) + '.' +
         digits(t.ms, 3) + 'Z';
}

}  // namespace vigie::views
