#include "messages/calendar/local_time.hpp"

#include "messages/calendar/civil.hpp"

namespace vigie::calendar {

std::string offset_text(Millis ahead) {
  const std::int64_t minutes = (ahead < 0_ms ? -ahead.value : ahead.value) / (1_min).value;
  return (ahead < 0_ms ? '-' : '+') + digits(minutes / 60, 2) + ':' + digits(minutes % 60, 2);
}

}  // namespace vigie::calendar
