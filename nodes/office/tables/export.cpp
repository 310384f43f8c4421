#include "nodes/office/tables/export.hpp"

#include <fmt/core.h>
#include <libical/ical.h>

#include <array>
#include <set>
#include <span>

#include "messages/types/node/identities.hpp"
#include "nodes/office/tables/columns/cell_texts.hpp"
#include "nodes/office/tables/columns/centre_clocks.hpp"

namespace vigie::tables {
namespace {

sheets::Table with_header(TableKind kind, std::span<const Column> columns, Language language) {
  sheets::Table table{title_of(kind, language), {{}}};
  for (const Column column : columns) table.rows[0].emplace_back(heading_of(column).in(language));
  return table;
}

template <class Item>
sheets::Table items_table(const Directory& directory, TableKind kind,
                          const std::vector<Item>& items, std::span<const Column> columns,
                          Language language) {
  sheets::Table table = with_header(kind, columns, language);
  for (const Item& item : items) {
    std::vector<sheets::Value>& row = table.rows.emplace_back();
    for (const Column column : columns) {
      std::string text = cell_text(directory, item, column, language);
      text.empty() ? row.emplace_back() : row.emplace_back(std::move(text));
    }
  }
  return table;
}

Result<sheets::Table> shifts_table(const Directory& directory, const ExportOptions& options) {
  constexpr std::array columns = {Column::date, Column::start, Column::end,
                                  Column::name, Column::rpps,  Column::centre};
  const auto clocks = CentreClocks::of(directory);
  if (!clocks) return clocks.error();
  sheets::Table table = with_header(TableKind::shifts, columns, options.language);
  std::set<LocalTime> days;
  for (const Shift& shift : directory.roster) {
    const LocalTime day = midnight_of(clocks->local(shift.site, shift.from));
    if (options.centre && shift.site != options.centre) continue;
    if (day < options.first_day.value_or(day) || day > options.last_day.value_or(day)) continue;
    days.insert(day);
    const Person& reader = *directory.person(shift.person);
    table.rows.push_back({day_text(day, options.language), clocks->start_text(shift),
                          clocks->end_text(shift, options.language), reader.name, reader.rpps,
                          directory.site(shift.site)->name});
  }
  if (days.empty() || !(options.first_day || options.last_day)) return table;
  // Without its period, an import could take the other days of the month for deleted.
  table.rows.insert(table.rows.begin(),
                    std::vector<sheets::Value>{
                        std::string(options.language == Language::french ? "Période" : "Period"),
                        day_text(options.first_day.value_or(*days.begin()), options.language),
                        day_text(options.last_day.value_or(*days.rbegin()), options.language)});
  table.title_rows = 1;
  return table;
}

Result<sheets::Table> table_of(const Directory& d, TableKind kind, const ExportOptions& options) {
  if (kind == TableKind::shifts) return shifts_table(d, options);
  if (kind == TableKind::people) {
    return items_table(d, kind, without_retired(d).people, person_columns, options.language);
  }
  return items_table(d, kind, d.establishments, hospital_columns, options.language);
}

icaltimetype ical_time(UtcTime at) {
  return icaltime_from_timet_with_zone(at.value / 1000, 0, icaltimezone_get_utc_timezone());
}

icalcomponent* shift_event(const Directory& directory, const Shift& shift, UtcTime now,
                           Language language) {
  const Site& site = *directory.site(shift.site);
  const std::string& centre = display_name_of(site);
  const std::string uid = fmt::format("{}-{}-{}@{}.vigie", shift.person.value, site.name,
                                      shift.from.value / 1000, directory.federation);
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

Result<std::string> export_tables(const Directory& directory, const ExportOptions& options) {
  std::vector<sheets::Table> tables;
  for (const TableKind kind : options.tables) {
    auto table = table_of(directory, kind, options);
    if (!table) return table.error();
    tables.push_back(std::move(table).value());
  }
  return sheets::write_tables(tables, options.format, options.language);
}

std::string export_calendar(const Directory& directory, PersonId reader, UtcTime now,
                            Language language) {
  icalcomponent* calendar = icalcomponent_new_vcalendar();
  icalcomponent_add_property(calendar, icalproperty_new_version("2.0"));
  icalcomponent_add_property(calendar, icalproperty_new_prodid("-//Vigie//Roster//EN"));
  for (const Shift& shift : directory.roster) {
    if (shift.person != reader) continue;
    icalcomponent_add_component(calendar, shift_event(directory, shift, now, language));
  }
  // RFC 5545 requires a component, and a time zone shows nothing in the reader's calendar.
  if (icalcomponent_count_components(calendar, ICAL_ANY_COMPONENT) == 0) {
    icalcomponent_add_component(
        calendar, icalcomponent_new_from_string(
                      "BEGIN:VTIMEZONE\nTZID:UTC\nBEGIN:STANDARD\nDTSTART:19700101T000000\n"
                      "TZOFFSETFROM:+0000\nTZOFFSETTO:+0000\nEND:STANDARD\nEND:VTIMEZONE\n"));
  }
  char* bytes = icalcomponent_as_ical_string_r(calendar);
  std::string text(bytes);
  icalmemory_free_buffer(bytes);
  icalcomponent_free(calendar);
  return text;
}

}  // namespace vigie::tables
