// From the records of a grid to shifts. Each name becomes the row that a full list would have for
// it, so that lists and grids share one reader of dates and times.
#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "messages/calendar/civil.hpp"
#include "messages/support/text.hpp"
#include "nodes/office/tables/columns/shift_hours.hpp"
#include "nodes/office/tables/layout/records.hpp"
#include "nodes/office/tables/review/replaced_periods.hpp"

namespace vigie::tables {
namespace {

/// As in "2/1/2027", where nothing but their order tells the day from the month.
bool begins_with_two_numbers(const std::string& text) {
  constexpr const char* digits = "0123456789";
  const std::size_t separator = text.find_first_not_of(digits);
  return (separator == 1 || separator == 2) &&
         text.find_first_of(digits, separator) == separator + 1;
}

/// Dates such as 2/1, 2/2 and 2/3, which are days of one month if the month comes first.
void refuse_month_first_dates(const std::deque<TableRow>& rows) {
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

/// A date such as 13/02 between 12/01 and 14/01.
void warn_of_stray_dates(const std::deque<TableRow>& rows) {
  std::vector<std::pair<LocalTime, const TableRow*>> days;
  for (const TableRow& row : rows) {
    const auto day = row.date_time(start_date_column(row)).day;
    if (day && (days.empty() || days.back().first != *day)) days.emplace_back(*day, &row);
  }
  const auto number = [&](std::size_t at) {
    return calendar::civil_time({days[at].first.value}).day;
  };
  for (std::size_t i = 1; i + 1 < days.size(); ++i) {
    const auto [day, row] = days[i];
    const LocalTime before = days[i - 1].first, after = days[i + 1].first;
    const bool fits_by_number = number(i - 1) <= number(i) && number(i) <= number(i + 1);
    if (!fits_by_number || after < before || after - before > 24_h * 7 ||
        (before < day && day < after))
      continue;
    row->warn(start_date_column(*row),
              {"this date has another month or year than those around it; check it",
               "cette date n'a pas le mois ou l'année de celles qui l'entourent ; vérifiez-la"});
  }
}

std::string clock_hours_text(ClockHours hours) {
  return time_text(LocalTime{} + hours.from) + "–" + time_text(LocalTime{} + hours.until);
}

class ShiftReader {
 public:
  ShiftReader(const BlockPart& part, BlockReading& reading, RosterContext& roster,
              SheetContext& sheet)
      : reading_(reading),
        account_(reading.account),
        roster_(roster),
        words_(roster.words),
        sheet_(sheet),
        grid_(part, words_, account_),
        records_(part, grid_, reading, words_, sheet) {}

  void read() {
    for (const GridField& line : grid_.lines) {
      if (line.column != Column::rpps && !line.headings.empty() &&
          (!line.column || &line != &grid_.lines.front()))
        warn_of_words(line.headings.back(), line.label);
    }
    for (std::size_t record = 0; record < grid_.record_count() && !grid_.lines.empty(); ++record) {
      const auto row = records_.read(record);
      if (!row || is_left_out(record)) continue;
      use_known(*row, false);
      for (const GridField& line : grid_.lines) {
        if (roster_.row_count > sheets::rows_max) return;
        read_cell(*row, grid_.at(record, line), line, label_of(record, line));
      }
    }
    if (absences_ > 1 && absences_ * 2 > grid_.record_count())
      reading_.block.terms.insert(Term::absence);
  }

 private:
  void warn_of_words(const Source& source, const Label& label) {
    if (label.is_understood()) return;
    account_.warn_once(
        source,
        bilingual(
            "read as a guard line, although \"{}\" is neither a centre nor hours; check its shifts",
            "lu comme une ligne de garde, bien que « {} » ne soit ni un centre ni un horaire ; "
            "vérifiez ses gardes",
            excerpt(support::join(label.unknown_words, " "))));
  }

  bool is_hidden(const Source& source) const {
    return source.is_in_hidden_row && !sheet_.sheet.is_filtered;
  }

  void warn_of_hidden(const Source& source) {
    account_.warn_once(source,
                       {"hidden shifts such as this one are not imported; unhide those that count",
                        "les gardes masquées comme celle-ci ne sont pas importées ; affichez "
                        "celles qui comptent"});
  }

  /// A hidden record, or one whose line is "Congé". In a remark, such a word only warns.
  bool is_left_out(std::size_t record) {
    const std::vector<Source> cells = grid_.cells(record);
    const auto leave_out = [&] {
      for (const Source& cell : cells) account_.excuse(cell);
      return true;
    };
    if (!cells.empty() &&
        std::ranges::all_of(cells, [&](const Source& one) { return is_hidden(one); })) {
      return warn_of_hidden(cells.front()), leave_out();
    }
    for (const Source& cell : cells) {
      const auto holds = [&](const GridField& field) {
        return grid_.at(record, field).cell == cell.cell;
      };
      if (cell.cell->number || words_.has_reader(cell) ||
          !words_.label(cell.text()).has(Term::absence) || std::ranges::any_of(grid_.lines, holds))
        continue;
      if (std::ranges::any_of(grid_.labels, holds)) {
        account_.warn(cell,
                      bilingual("\"{}\" is not a guard: not imported",
                                "« {} » n'est pas une garde : non importé", excerpt(cell.text())));
        return leave_out();
      }
      ++absences_;
      account_.warn(
          cell, bilingual("the shift is imported despite \"{}\"; delete it if it does not count",
                          "la garde est importée malgré « {} » ; effacez-la si elle ne compte pas",
                          excerpt(cell.text())));
    }
    return false;
  }

  /// Free text under Day, under Hours beside a start, or in a record without readers is not read.
  void use_known(const TableRow& row, bool has_reader) {
    for (const auto& [column, field] : grid_.known) {
      const Source source = row.source(column);
      const bool is_free_text = column == Column::day || !has_reader
                                    ? !words_.day(source)
                                    : column == Column::hours && row.source(Column::start) &&
                                          words_.label(source.text()).hours.empty();
      if (is_free_text) {
        account_.excuse(source);
      } else if (column >= Column::date) {
        account_.use(source, role_of(column, field.heading));
      }
    }
  }

  Label label_of(std::size_t record, const GridField& line) {
    Label label = line.label;
    const auto dates = grid_.known.find(Column::date);
    if (dates != grid_.known.end() && dates->second.label.has(Term::weekend))
      label.terms.insert(Term::weekend);
    for (const GridField& field : grid_.labels) {
      const Source source = grid_.at(record, field);
      account_.use(source, bilingual("guard line (\"{}\")", "ligne de garde (« {} »)",
                                     excerpt(field.heading)));
      warn_of_words(source, words_.label(source.text()));
      label.complete_from(words_.label(source.text()));
    }
    return label;
  }

  void read_cell(const TableRow& record, const Source& source, const GridField& line,
                 const Label& label) {
    note_order(label);
    const bool is_numbered = bool(record.source(Column::rpps));
    if (source && (is_hidden(source) || (source.cell->is_hidden && !is_numbered)))
      return warn_of_hidden(source);
    const bool is_one = is_numbered || record.source(Column::given_name) || source.cell->is_error;
    for (const NamedReader& one : is_one ? std::vector<NamedReader>{{source.text()}}
                                         : words_.readers.names_in(*source.cell)) {
      if (!is_one && words_.readers.matches(one.name).empty() &&
          words_.label(one.name).has(Term::unfilled)) {
        account_.excuse(source);
        account_.excuse(record.source(Column::centre));
        if ((line.column && grid_.lines.size() == 1) || !folded(one.name).empty() ||
            one.name.starts_with('?'))
          account_.warn(source, {"this slot has no reader: not imported",
                                 "ce créneau n'a pas de lecteur : non importé"});
        continue;
      }
      TableRow& row = reading_.rows.emplace_back(record);
      row.number = source.row;
      row.order = ++roster_.row_count;
      if (line.column != Column::rpps) row.set(Column::name, source, one.name);
      Label own = label;
      if (!one.hours.empty()) own.hours = one.hours;
      use_known(row, true);
      use_reader(row, source, line);
      if (check_day(row, source, line)) add_shifts(row, source, own);
    }
  }

  /// A grid of days by months, or of weekdays by weeks, has no guard lines.
  bool check_day(const TableRow& row, const Source& source, const GridField& line) {
    const WrittenDay& day = words_.day(row.source(Column::date));
    const bool is_week = line.label.has(Term::week) || line.label.month ||
                         (!line.headings.empty() && words_.day(line.headings.back()));
    const bool is_other_month =
        line.label.month && line.label.month != written_day_in(row.cell(Column::date)).month;
    if (!day || day.month || !(day.day ? is_other_month : is_week)) return true;
    account_.refuse(
        source,
        bilingual("the heading \"{}\" names other days; give each week or month its own dates",
                  "l'en-tête « {} » désigne d'autres jours ; donnez à chaque semaine ou mois ses "
                  "propres dates",
                  excerpt(line.heading)));
    return false;
  }

  void use_reader(const TableRow& row, const Source& source, const GridField& line) {
    account_.use(source,
                 line.column ? role_of(*line.column, line.heading)
                 : line.heading.empty()
                     ? heading_of(Column::name)
                     : bilingual("readers of \"{}\"", "lecteurs de « {} »", excerpt(line.heading)));
    for (const Column column : {Column::given_name, Column::rpps, Column::centre}) {
      if (row.has(column) && (source || column != Column::given_name))
        account_.use(row.source(column), role_of(column, grid_.known.at(column).heading));
    }
  }

  void add_shifts(TableRow& row, const Source& source, const Label& line) {
    const Person* reader = words_.readers.find(row);
    const SiteId title = sheet_.line.centres.empty() ? SiteId{} : *sheet_.line.centres.begin();
    const bool is_written = row.source(Column::centre) || line.centres.size() == 1;
    const SiteId centre = row.source(Column::centre)
                              ? words_.centres.find<SiteId>(row, Column::centre)
                          : is_written ? *line.centres.begin()
                                       : default_centre(row, reader, title);
    if (row.source(Column::centre)) centre_above_ = centre;
    if (!set_hours(row, source, line, centre)) return;
    for (const Shift& shift : shifts_in(row, {reader ? reader->id : PersonId{}, centre, {}, {}},
                                        roster_.clocks, is_in_utc(line))) {
      if (!reader || !read_.emplace(source.cell, shift).second) continue;
      reading_.shifts.push_back({shift, &row, !is_written && !title, title});
      const std::set<SiteId>& named = line.centres.empty() ? sheet_.mentioned : line.centres;
      if (named.empty() || named.contains(centre)) continue;
      account_.warn_once(
          source,
          bilingual(
              "a title or the sheet names {}, but this shift is at {}; check the centres",
              "un titre ou la feuille nomme {}, mais cette garde est à {} ; vérifiez les centres",
              name_of(*named.begin()), name_of(centre)));
    }
  }

  std::string name_of(SiteId centre) const {
    return display_name_of(*roster_.directory.site(centre));
  }

  SiteId default_centre(const TableRow& row, const Person* reader, SiteId title) {
    if (title || roster_.stated_centre || !reader) return title ? title : roster_.stated_centre;
    if (!reader->site) {
      row.refuse(Column::centre, "no centre", "le centre manque");
    } else if (centre_above_ && centre_above_ != reader->site && sheet_.sheet.name.empty()) {
      account_.warn_once(row.source(Column::centre),
                         bilingual("an empty centre is the reader's own, {}, and not {} as above; "
                                   "fill in cells that were merged",
                                   "un centre vide est celui du lecteur, {}, et non {} comme "
                                   "au-dessus ; remplissez les cellules qui étaient fusionnées",
                                   name_of(reader->site), name_of(centre_above_)));
    }
    return reader->site;
  }

  bool is_in_utc(const Label& line) const {
    return line.has(Term::utc) || sheet_.is_in_utc ||
           std::ranges::any_of(grid_.known,
                               [](const auto& one) { return one.second.label.has(Term::utc); });
  }

  /// A line after midnight ends its date's night, unless the grid begins with it.
  void note_order(const Label& line) {
    if (!is_by_nights_ && line.has_hours())
      is_by_nights_ = line.hours.empty() || line.hours.front().from >= night_end;
  }

  /// A row's own times must agree with those of its line. @return False: the row was refused.
  bool keep_own_times(TableRow& row, const Source& source, const Label& line) {
    const Label& written = words_.label(row.text(Column::hours));
    const auto both = two_times_in(row.text(Column::hours));
    const bool is_bare =
        both && !date_time_in({both->first}, 0).fault && !date_time_in({both->second}, 0).fault;
    if (!is_bare && written.hours.size() == 1 && written.is_understood() &&
        written.centres.empty() && !written.has(Term::utc)) {
      row.set(Column::hours, row.source(Column::hours), clock_hours_text(written.hours.front()));
    }
    if (line.hours.empty() || line.hours == written.hours) return true;
    if (row.source(Column::hours)) return refuse_hours(source);
    row.set(Column::hours, source, clock_hours_text(line.hours.front()));
    return true;
  }

  /// @return False: the row was refused.
  bool set_hours(TableRow& row, const Source& source, Label line, SiteId centre) {
    const Label& written = words_.label(row.text(Column::hours));
    const bool is_named =
        written.is_understood() && written.hours.empty() && written.centres.empty() &&
        !written.has(Term::vague_hours) &&
        (written.has_hours() || written.has(Term::weekend) || written.has(Term::guard));
    const bool lacks_times =
        (row.has(Column::start) || row.has(Column::hours)) && !line.has_hours();
    if (row.source(Column::start) || row.source(Column::end) ||
        (row.source(Column::hours) ? !is_named : lacks_times)) {
      return keep_own_times(row, source, line);
    }
    line.complete_from(written);
    line.complete_from(sheet_.line);
    const DateTime date = row.date_time(Column::date);
    if (date.fault || !centre) return false;
    if (!date.day || date.time.value_or(0_h) > 0_h) return true;  // shifts_in() names the cause
    const auto hours = roster_.hours.on(*date.day, centre, line);
    if (!hours) return refuse_hours(source);
    row.set(Column::hours, source, clock_hours_text(*hours));
    if (line.hours.empty()) note_default_hours(source, *hours);
    if (hours->from < night_end) place_after_midnight(row, source, *date.day);
    return true;
  }

  bool refuse_hours(const Source& source) {
    account_.refuse(
        source,
        {"the hours of this shift are unclear; write them once, such as 18h-8h in the heading",
         "les heures de cette garde sont incertaines ; écrivez-les une seule fois, par exemple "
         "18h-8h dans l'en-tête"});
    return false;
  }

  void note_default_hours(const Source& source, ClockHours hours) {
    account_.use(source, bilingual("{} from the directory", "{} d'après l'annuaire",
                                   clock_hours_text(hours)));
    account_.warn_once(
        source,
        {"no hours are written, so the directory's guard hours apply; check them in the calendar",
         "aucun horaire n'est écrit : les heures de garde de l'annuaire s'appliquent ; "
         "vérifiez-les dans le calendrier"});
  }

  void place_after_midnight(TableRow& row, const Source& source, LocalTime day) {
    if (!is_by_nights_.value_or(true)) {
      return account_.warn_once(
          source, {"a line that begins after midnight is read as the morning of its own date",
                   "une ligne qui commence après minuit est lue comme le matin de sa propre date"});
    }
    account_.warn_once(source, {"a line that begins after midnight is read as the end of its "
                                "date's night, on the next day",
                                "une ligne qui commence après minuit est lue comme la fin de la "
                                "nuit de sa date, le lendemain"});
    row.set(Column::date, row.source(Column::date), day_text(day + 24_h, Language::english));
    if (words_.day(row.source(Column::day)).fits(day)) row.set(Column::day, {});
  }

  BlockReading& reading_;
  CellAccount& account_;
  RosterContext& roster_;
  RosterWords& words_;
  SheetContext& sheet_;
  Grid grid_;
  RecordReader records_;
  std::size_t absences_ = 0;  ///< remarks such as "Congé"
  SiteId centre_above_;
  std::optional<bool> is_by_nights_;
  std::set<std::pair<const sheets::Cell*, Shift>> read_;  ///< a merged cell is met more than once
};

}  // namespace

void read_shifts(BlockReading& reading, RosterContext& roster, SheetContext& sheet) {
  for (const BlockPart& part : reading.block.parts) {
    for (const Source& heading : part.cells_in(part.header)) {
      if (!part.has_days_across) reading.table.headings[heading.column] = heading.text();
    }
    ShiftReader(part, reading, roster, sheet).read();
  }
  refuse_month_first_dates(reading.rows);
  warn_of_stray_dates(reading.rows);
}

}  // namespace vigie::tables
