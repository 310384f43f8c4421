#include "nodes/office/tables/columns/shift_doubts.hpp"

#include <set>
#include <string>

#include "messages/calendar/civil.hpp"
#include "nodes/office/tables/columns/shift_hours.hpp"

namespace vigie::tables {
namespace {

/// As in "2/1/2027", where nothing but their order tells the day from the month.
bool begins_with_two_numbers(const std::string& text) {
  constexpr const char* digits = "0123456789";
  const std::size_t separator = text.find_first_not_of(digits);
  return (separator == 1 || separator == 2) &&
         text.find_first_of(digits, separator) == separator + 1;
}

}  // namespace

void warn_of_hours(const TableRow& row, const Shift& shift, const CentreClocks& clocks,
                   UtcTime now) {
  const Column date = start_date_column(row);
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

void warn_of_split_night(const TableRow& row, const Shift& shift, const Shift& above,
                         const CentreClocks& clocks) {
  if (above.site != shift.site || above.from < shift.until) return;
  const LocalTime start = clocks.local(shift.site, shift.from);
  if (start - midnight_of(start) >= 6_h || clocks.local(shift.site, above.until) != start + 24_h)
    return;
  row.warn(start_date_column(row), {"this shift is in the night before that of the row above; "
                                    "after midnight, write the next day's date",
                                    "cette garde a lieu la nuit qui précède celle de la ligne "
                                    "au-dessus ; après minuit, écrivez la date du lendemain"});
}

void refuse_month_first_dates(const std::vector<TableRow>& rows) {
  std::set<int> days, months;
  for (const TableRow& row : rows) {
    const std::string& text = row.text(start_date_column(row));
    const auto day = begins_with_two_numbers(text) ? date_time_in({text}, 0).day : std::nullopt;
    if (!day) return;
    const calendar::CivilTime civil = calendar::civil_time({day->value});
    days.insert(civil.day);
    months.insert(civil.month);
    if (civil.day > 12 || days.size() > 1) return;
  }
  if (months.size() < 3) return;
  rows.front().refuse(
      start_date_column(rows.front()),
      "\"{}\" and the other dates differ only in their second number, so the month may come first; "
      "write them as 2027-01-31, or save as XLSX",
      "« {} » et les autres dates ne diffèrent que par leur deuxième nombre : le mois vient "
      "peut-être en premier ; écrivez-les comme 2027-01-31, ou enregistrez en XLSX");
}

}  // namespace vigie::tables
