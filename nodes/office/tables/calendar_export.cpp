#include <libical/ical.h>

#include "nodes/office/tables/export.hpp"

namespace vigie::tables {
namespace {

icaltimetype ical_time(UtcTime at) {
  return icaltime_from_timet_with_zone(at.value / 1000, 0, icaltimezone_get_utc_timezone());
}

icalcomponent* shift_event(const Directory& directory, const Shift& shift, UtcTime now,
                           Language language) {
  const Site& site = *directory.site(shift.site);
  const std::string& centre = display_name_of(site);
  const std::string uid = std::to_string(shift.person.value) + '-' + site.name + '-' +
                          std::to_string(shift.from.value / 1000) + '@' + directory.federation +
                          ".vigie";
  const std::string summary =
      (language == Language::french ? "Garde de téléradiologie, " : "Teleradiology guard, ") +
      centre;
  icalcomponent* event = icalcomponent_new_vevent();
  icalcomponent_set_uid(event, uid.c_str());
  icalcomponent_set_dtstamp(event, ical_time(now));
  icalcomponent_set_sequence(event, static_cast<int>(directory.version));
  icalcomponent_set_dtstart(event, ical_time(shift.from));
  icalcomponent_set_dtend(event, ical_time(shift.until));
  icalcomponent_set_summary(event, summary.c_str());
  icalcomponent_set_location(event, centre.c_str());
  return event;
}

}  // namespace

std::string export_calendar(const Directory& directory, PersonId reader, UtcTime now,
                            Language language) {
  icalcomponent* calendar = icalcomponent_new_vcalendar();
  icalcomponent_add_property(calendar, icalproperty_new_version("2.0"));
  icalcomponent_add_property(calendar, icalproperty_new_prodid("-//Vigie//Roster//EN"));
  for (const Shift& shift : directory.roster) {
    if (shift.person != reader) continue;
    icalcomponent_add_component(calendar, shift_event(directory, shift, now, language));
  }
  char* bytes = icalcomponent_as_ical_string_r(calendar);
  std::string text(bytes);
  icalmemory_free_buffer(bytes);
  icalcomponent_free(calendar);
  return text;
}

}  // namespace vigie::tables
