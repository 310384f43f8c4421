#include "nodes/office/tables/columns/shift_hours.hpp"

#include <optional>

namespace vigie::tables {
namespace {

/// A year outside 2000 to 2099 is a typing error.
constexpr LocalTime earliest_shift{946'684'800'000}, latest_shift{4'102'444'800'000};

/// One end of a shift, as its cells give it.
struct Boundary {
  Column column;
  DateTime written;

  LocalTime shown() const { return *written.day + *written.time; }
};

Column end_column(const TableRow& row) {
  const bool is_in_hours = row.text(Column::end).empty() && row.has(Column::hours);
  return is_in_hours ? Column::hours : Column::end;
}

DateTime time_cell(const TableRow& row, Column column, bool is_start) {
  if (column != Column::hours) {
    DateTime found = row.date_time(column);
    // A workbook does not tell a date from that date at 00:00.
    if (row.cell(column).number && found.day && !found.time) found.time = 0_ms;
    return found;
  }
  const auto both = two_times_in(row.text(column));
  return both ? date_time_in({is_start ? both->first : both->second}, 0) : DateTime{};
}

/// Nothing: a cell was refused.
std::optional<Boundary> boundary_in(const TableRow& row, bool is_start) {
  const Column column = is_start ? start_column(row) : end_column(row);
  const Column date_column = is_start ? Column::date : Column::end_date;
  const std::size_t problems = row.problem_count();
  const DateTime date = row.date_time(date_column);
  DateTime found = time_cell(row, column, is_start);
  if (row.problem_count() > problems) return std::nullopt;
  if (row.text(column).empty() && date.day) found = date;
  if (!row.text(date_column).empty() && (!date.day || (found.day && found.day != date.day))) {
    row.refuse(date_column, "\"{}\" is not the date of this shift",
               "« {} » n'est pas la date de cette garde");
  } else if (found.fault || !found.time || (is_start && *found.time > 24_h)) {
    row.refuse(column, column == Column::hours
                           ? Message{"write two times, such as 18h-8h",
                                     "écrivez deux heures, par exemple 18h-8h"}
                           : Message{"the time is missing, such as 18:00 or 18h",
                                     "l'heure manque, par exemple 18:00 ou 18h"});
  } else if (is_start && !found.day && !date.day) {
    row.refuse(date_column, "the date is missing", "la date manque");
  }
  if (row.problem_count() > problems) return std::nullopt;
  if (!found.day) found.day = date.day;
  return Boundary{column, found};
}

/// Refuses a weekday or hours that contradict the other cells. Labels such as "nuit" state neither.
void check_repeated_cells(const TableRow& row, const Boundary& start, const Boundary& end) {
  const auto weekday = weekday_named(row.text(Column::day));
  const auto day = date_time_in(row.cell(Column::day), row.table().serial_of_1970).day;
  if ((weekday && *weekday != weekday_of(*start.written.day)) ||
      (day && day != start.written.day)) {
    row.refuse(Column::day, "\"{}\" is not the day of this shift's date",
               "« {} » n'est pas le jour de la date de cette garde");
  }
  const auto differs = [&](const Boundary& boundary, bool is_start) {
    const auto time = time_cell(row, Column::hours, is_start).time;
    return time && (*time - *boundary.written.time).value % (24_h).value != 0;
  };
  if (differs(start, true) || differs(end, false)) {
    row.refuse(Column::hours, "\"{}\" contradicts the start or the end in this row",
               "« {} » contredit le début ou la fin de cette ligne");
  }
}

/// Nothing: the cell was refused.
std::optional<UtcTime> instant_of(const TableRow& row, const Boundary& boundary, SiteId centre,
                                  const CentreClocks& clocks) {
  const LocalTime shown = boundary.shown();
  const auto refuse = [&](std::string_view english, std::string_view french,
                          const auto&... values) {
    const Message cause = bilingual(english, french, values...);
    const std::string time = ' ' + time_text(shown) + ' ';
    row.refuse(boundary.column, {day_text(shown, Language::english) + time + cause.english,
                                 day_text(shown, Language::french) + time + cause.french});
    return std::nullopt;
  };
  if (shown < earliest_shift || shown >= latest_shift) {
    return refuse("is not in the years 2000 to 2099", "n'est pas dans les années 2000 à 2099");
  }
  if (const auto ahead = boundary.written.ahead) {
    const UtcTime at = calendar::utc_time(shown, *ahead);
    if (*ahead == 0_ms || *ahead == clocks.ahead(centre, at)) return at;
    return refuse("has the offset {}, but {} is at {} then; leave the offset out",
                  "porte le décalage {}, mais {} est alors à {} ; retirez le décalage",
                  calendar::offset_text(*ahead), clocks.zone(centre),
                  calendar::offset_text(clocks.ahead(centre, at)));
  }
  const std::vector<UtcTime> instants = clocks.instants(centre, shown);
  if (instants.size() == 1) return instants.front();
  if (instants.empty()) {
    return refuse("does not exist: the clocks go forward that night",
                  "n'existe pas : on passe à l'heure d'été cette nuit-là");
  }
  const auto written = [&](UtcTime at) {
    return time_text(shown) + ' ' + calendar::offset_text(clocks.ahead(centre, at));
  };
  return refuse("occurs twice, as the clocks go back; write \"{}\" for the first or \"{}\"",
                "a lieu deux fois, au passage à l'heure d'hiver ; écrivez « {} » pour la première "
                "fois ou « {} »",
                written(instants[0]), written(instants[1]));
}

/// At the first midnight, or after 12 hours for a shift that begins then.
std::vector<Shift> in_two_parts(const TableRow& row, const Shift& shift, LocalTime start) {
  const Millis to_midnight = midnight_of(start) + 24_h - start;
  Shift first = shift, second = shift;
  first.until = second.from =
      shift.from + (to_midnight >= 1_h && to_midnight <= 20_h ? to_midnight : 12_h);
  row.warn(end_column(row),
           {"the clocks go back, so this guard lasts more than 24 hours: it becomes two "
            "consecutive shifts",
            "avec le passage à l'heure d'hiver, cette garde dure plus de 24 heures : elle devient "
            "deux gardes consécutives"});
  return {first, second};
}

}  // namespace

Column start_column(const TableRow& row) {
  const bool is_in_hours = row.text(Column::start).empty() && row.has(Column::hours);
  return is_in_hours ? Column::hours : Column::start;
}

Column start_date_column(const TableRow& row) {
  return row.text(Column::date).empty() ? start_column(row) : Column::date;
}

std::vector<Shift> shifts_in(const TableRow& row, Shift shift, const CentreClocks& clocks,
                             bool is_in_utc) {
  auto start = boundary_in(row, true), end = boundary_in(row, false);
  if (!start || !end || !shift.site) return {};
  check_repeated_cells(row, *start, *end);
  for (DateTime* written : {&start->written, &end->written}) {
    if (is_in_utc && !written->ahead) written->ahead = 0_ms;
  }
  if (!end->written.day) {
    end->written.day = midnight_of(start->shown());
    if (end->shown() <= start->shown()) end->written.day = *end->written.day + 24_h;
  }
  const auto from = instant_of(row, *start, shift.site, clocks);
  const auto until = instant_of(row, *end, shift.site, clocks);
  if (!from || !until) return {};
  shift.from = *from;
  shift.until = *until;
  const Millis length = shift.until - shift.from;
  if (length > 0_ms && length <= shift_max) return {shift};
  const LocalTime begins = clocks.local(shift.site, shift.from);
  if (length > 0_ms && clocks.local(shift.site, shift.until) - begins <= shift_max) {
    return in_two_parts(row, shift, begins);
  }
  row.refuse(end->column,
             length > 0_ms ? Message{"the shift lasts more than 24 hours; use one row for each day",
                                     "la garde dure plus de 24 heures ; faites une ligne par jour"}
                           : Message{"the shift does not end after it begins",
                                     "la garde ne finit pas après son début"});
  return {};
}

}  // namespace vigie::tables
