#include "nodes/vigie/text/shifts.hpp"

#include "nodes/vigie/common/hours.hpp"

namespace vigie::cli {

Shift shift_in(const replies::ShiftRow& row) {
  return {row.reader_id, row.site_id, UtcTime{row.from_ms}, UtcTime{row.until_ms}};
}

std::vector<Shift> shifts_in(const std::vector<replies::ShiftRow>& rows) {
  std::vector<Shift> shifts;
  for (const auto& row : rows) shifts.push_back(shift_in(row));
  return shifts;
}

std::string zone_of(const Place& place, const Shift& shift) {
  return place.directory ? zone_of_centre(*place.directory, shift.site) : std::string();
}

std::string shift_text(const Place& place, const Shift& shift) {
  if (!shift.person) return "personne";
  const std::string zone = zone_of(place, shift);
  return place.person(shift.person) + ' ' + place.site(shift.site) + ' ' +
         hours_text(shift.from, shift.until, zone) + (zone.empty() ? "" : " (" + zone + ')');
}

const Shift* next_shift(const Directory& directory, UtcTime now) {
  const Shift* next = nullptr;
  for (const Shift& shift : directory.roster) {
    if (shift.from > now && (!next || shift.from < next->from)) next = &shift;
  }
  return next;
}

}  // namespace vigie::cli
