// The hours of a guard line on one day: those of its label, or else the guard hours of the
// directory's calendar.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "messages/calendar/holidays.hpp"
#include "nodes/office/tables/columns/centre_clocks.hpp"
#include "nodes/office/tables/layout/roster_words.hpp"

namespace vigie::tables {

class LineHours {
 public:
  /// A centre has the commonest calendar of its own hospitals, among those of its time zone.
  LineHours(const Directory& directory, const CentreClocks& clocks);

  /// Nothing: the label is unclear, such as "matin" or "jour / nuit".
  std::optional<ClockHours> on(LocalTime day, SiteId centre, const Label& line) const;

 private:
  struct Rule {
    Millis evening, morning;
    std::vector<calendar::Holiday> holidays;
  };
  std::map<SiteId, Rule> rules_;
};

}  // namespace vigie::tables
