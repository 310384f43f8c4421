#include "nodes/tables/columns/shift_doubts.hpp"

#include <set>
#include <string>

#include "nodes/tables/columns/shift_hours.hpp"

namespace vigie::tables {

void warn_of_hours(const TableRow& row, const Shift& shift, const CentreClocks& clocks,
                   UtcTime now) {
  const Column date = row.text(Column::date).empty() ? start_column(row) : Column::date;
  if (shift.until <= now) {
    row.warn(date, {"this shift is in the past; check its date",
                    "cette garde est dans le passé ; vérifiez sa date"});
  } else if (shift.from > now + 24_h * 366) {
    row.warn(date, {"this shift is more than a year ahead; check its date",
                    "cette garde est dans plus d'un an ; vérifiez sa date"});
  }
  const LocalTime start = clocks.local(shift.site, shift.from);
  const Millis length = clocks.local(shift.site, shift.until) - start;
  const bool is_day_and_night = length == 24_h && start - midnight_of(start) <= 14_h;
  const bool is_usual = shift.until - shift.from >= 1_h && (length <= 20_h || is_day_and_night);
  if (is_usual) return;
  const std::int64_t minutes = (shift.until - shift.from).value / (1_min).value;
  row.warn(start_column(row),
           message("this shift lasts {} h {} min; check its start and end",
                   "cette garde dure {} h {} min ; vérifiez son début et sa fin",
                   {std::to_string(minutes / 60), std::to_string(minutes % 60)}));
}

void warn_of_sheet_name(const TableRow& row, const Shift& shift, const Directory& directory,
                        const NameIndex& centres) {
  const std::string& sheet = row.table().sheet.name;
  std::set<std::uint32_t> named = centres.matches(sheet);
  for (const std::string& word : split(folded(sheet), " ")) {
    const bool may_be_month = word.size() <= 3;  // "mar", which may also be a centre's code
    if (!may_be_month) named.insert(centres.matches(word).begin(), centres.matches(word).end());
  }
  if (named.empty() || named.contains(shift.site.value)) return;
  row.warn(Column::centre, message("the sheet is named \"{}\", but this shift is at {}; only the "
                                   "column Centre, or else the reader's own centre, counts",
                                   "la feuille s'appelle « {} », mais cette garde est à {} ; seule "
                                   "compte la colonne Centre, ou à défaut le centre du lecteur",
                                   {excerpt(sheet), display_name_of(*directory.site(shift.site))}));
}

}  // namespace vigie::tables
