#include "nodes/office/tables/layout/records.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace vigie::tables {
namespace {

/// As "le samedi, début à 13h" does, unlike the opening hours of an office.
bool qualifies_hours(const Label& remark) {
  return remark.mentions_time() && !remark.is_understood() &&
         (remark.has(Term::guard) || remark.has(Term::weekend) || remark.has(Term::night) ||
          std::ranges::any_of(remark.unknown_words, [](const std::string& word) {
            return weekday_named(word).has_value();
          }));
}

}  // namespace

bool SheetContext::state(const Label& title) {
  if (title.has(Term::absence) || title.has(Term::total) || title.has(Term::other_subject))
    return false;
  const bool is_dated =
      (title.month || title.year) && (title.unknown_words.size() < 4 || title.has(Term::guard));
  if (is_dated) days.state(title);
  if (!title.centres.empty() && (title.is_understood() || title.centres != line.centres)) {
    mentioned = title.centres;
    line.centres = title.is_understood() && mentioned.size() == 1 ? mentioned : std::set<SiteId>{};
  }
  // "Gardes de nuit et de week-end" does not limit them to the night.
  const bool is_timed = title.hours.empty()
                            ? title.has_hours() && title.is_understood() &&
                                  !title.has(Term::weekend) && !title.has(Term::vague_hours)
                            : title.is_understood() || title.has(Term::guard);
  if ((is_timed || title.has(Term::weekend)) && std::exchange(has_read_record, false)) {
    line.hours.clear();
    line.terms.clear();
  }
  if (is_timed) {
    if (line.hours != title.hours)
      line.hours.insert(line.hours.end(), title.hours.begin(), title.hours.end());
    line.terms.insert(title.terms.begin(), title.terms.end());
  }
  is_in_utc |= title.has(Term::utc);
  return title.has(Term::utc) || is_dated || is_timed ||
         (!title.centres.empty() && !line.centres.empty());
}

RecordReader::RecordReader(const BlockPart& part, const Grid& grid, BlockReading& reading,
                           RosterWords& words, SheetContext& sheet)
    : grid_(grid), reading_(reading), words_(words), sheet_(sheet) {
  for (const sheets::Row& row : part.titles) read_title(part.cells_in({&row, 1}), true);
  for (const auto& [column, field] : grid.known) {
    const bool is_corner = (column == Column::date || column == Column::day) &&
                           !words_.label(field.heading).has(Term::daytime);
    if (is_corner) read_title(field.headings, true);
  }
}

bool RecordReader::read_period(const std::vector<Source>& cells) {
  if (cells.size() < 3 || !is_listed(folded(cells[0].text()), "periode|period")) return false;
  const auto first = date_time_in(*cells[1].cell, sheet_.sheet.serial_of_1970).day;
  const auto last = date_time_in(*cells[2].cell, sheet_.sheet.serial_of_1970).day;
  if (!first || !last || reading_.table.period) return false;
  sheet_.days.state(*(reading_.table.period = DayRange{*first, *last}));
  for (std::size_t i = 0; i < 3; ++i) reading_.account.use(cells[i], {"period", "période"});
  return true;
}

void RecordReader::read_title(const std::vector<Source>& cells, bool is_above_header) {
  if (cells.empty() || (is_above_header && read_period(cells))) return;
  const std::string text = joined_text(cells);
  const Label& title = words_.label(text);
  if (std::ranges::any_of(cells, [&](const Source& one) { return words_.is_surely_reader(one); }))
    return;
  const bool is_used =
      (is_above_header || title.is_understood() || (cells.size() == 1 && !title.centres.empty())) &&
      sheet_.state(title);
  const bool is_nota_bene = text.starts_with("NB :") || text.starts_with("NB:");
  if (!is_used && cells.size() == 1 && (is_nota_bene || qualifies_hours(title)))
    return reading_.account.warn(cells.front(), unapplied_remark(text));
  const bool is_harmless =
      (title.is_understood() && !title.has(Term::absence) && !title.has(Term::other_subject) &&
       !title.has(Term::old_version) && !title.is_line()) ||
      title.has(Term::total) || (is_above_header && cells.size() < 3);
  for (const Source& cell : cells) {
    if (is_used)
      reading_.account.use(cell, bilingual("title \"{}\"", "titre « {} »", excerpt(cell.text())));
    if (is_harmless || weekday_named(cell.text())) reading_.account.excuse(cell);
  }
  const bool is_overruled = std::ranges::any_of(grid_.lines, [&](const GridField& line) {
    return (title.has_hours() && line.label.has_hours()) ||
           (!title.centres.empty() && !line.label.centres.empty());
  });
  if (is_used && !is_above_header && (!title.is_understood() || is_overruled)) {
    reading_.account.warn(
        cells.front(),
        {"this title is not applied in full; check the rows below it",
         "ce titre n'est pas entièrement appliqué ; vérifiez les lignes qui le suivent"});
  }
}

/// A row that looks like a shift is one, so that a mistyped date or name is refused, not skipped.
bool RecordReader::is_record(std::size_t record, bool can_continue) const {
  const auto has_digit = [&](Column column) {
    return grid_.at(record, column).text().find_first_of("0123456789") != std::string::npos;
  };
  const Source date =
      grid_.at(record, grid_.known.contains(Column::date) ? Column::date : Column::day);
  const WrittenDay& day = words_.day(date);
  if (day.month || words_.day(grid_.at(record, Column::start)).month) return true;
  const std::vector<Source> cells = grid_.cells(record);
  if (cells.empty() || words_.label(cells.front().text()).has(Term::total)) return false;
  const auto dates = grid_.known.find(Column::date);
  const bool has_full_dates =
      dates != grid_.known.end() && dates->second.dates > dates->second.day_numbers;
  if (day && (!has_full_dates || day.weekdays)) return true;
  const bool has_times = has_digit(Column::start) || has_digit(Column::hours);
  return std::ranges::any_of(
             grid_.lines,
             [&](const GridField& line) {
               const Source name = grid_.at(record, line);
               if (!words_.has_reader(name)) return name && has_times && cells.size() > 2;
               if (!date) return has_times || can_continue || bool(grid_.at(record, Column::start));
               return has_times || date.cell->is_error || date.text().starts_with('#') ||
                      (!day && has_digit(Column::date));
             }) ||
         (!date && can_continue &&
          (has_times || (!grid_.labels.empty() && grid_.at(record, grid_.labels.front()))));
}

/// CSV keeps a merged cell only in its first row. In a list, though, no centre means the reader's.
void RecordReader::continue_previous(TableRow& row, const TableRow& previous) {
  const auto take = [&](std::initializer_list<Column> columns) {
    if (std::ranges::any_of(columns, [&](Column one) { return bool(row.source(one)); })) return;
    for (const Column column : columns) {
      if (previous.source(column)) row.set(column, previous.source(column));
    }
  };
  if (!grid_.known.contains(Column::name) && !grid_.known.contains(Column::rpps) &&
      !row.source(Column::centre) && previous.source(Column::centre)) {
    reading_.account.warn_once(row.source(Column::centre),
                               {"an empty centre is read as the centre before it",
                                "un centre vide est lu comme le centre précédent"});
    take({Column::centre});
  }
  if (!row.has(Column::date) || row.source(Column::date) || !previous.source(Column::date) ||
      words_.day(row.source(Column::start)).month)
    return;
  reading_.account.warn_once(
      row.source(Column::date),
      {"an empty date, here and further on, is read as the date before it, as in a merged cell",
       "une date vide, ici et plus loin, est lue comme la date précédente, comme dans une cellule "
       "fusionnée"});
  take({Column::date});
  take({Column::start, Column::end, Column::hours});
}

bool RecordReader::complete_day(TableRow& row, Column column) {
  const bool is_date = column == Column::date;
  const Source source = row.source(is_date && !row.has(column) ? Column::day : column);
  WrittenDay written = words_.day(source);
  if (written.has_year) {
    if (const auto day = date_time_in(*source.cell, sheet_.sheet.serial_of_1970).day)
      sheet_.days.pass(*day);
    return true;
  }
  const bool is_partial =
      is_date ? written && (written.day || !words_.day(row.source(Column::start)).month)
              : written.month && (written.time || column == Column::end_date);
  if (!is_partial) return true;
  if (is_date && !written.weekdays) written.weekdays = words_.day(row.source(Column::day)).weekdays;
  const bool is_guess = !written.weekdays && (sheet_.days.guesses_year() || !written.month);
  const auto day = sheet_.days.complete(written);
  if (!day) {
    reading_.account.refuse(
        source,
        bilingual("the date of \"{}\" is unknown, or does not fit its weekday or month; write it "
                  "in full, or give each week or month its own dates, with the month and year in a "
                  "title or as the period (--from, --to)",
                  "la date de « {} » est inconnue, ou contredit son jour de la semaine ou son mois "
                  "; écrivez-la en entier, ou donnez à chaque semaine ou mois ses propres dates, "
                  "avec le mois et l'année en titre ou comme période (--from, --to)",
                  excerpt(source.text())));
    return false;
  }
  if (is_guess && !std::exchange(sheet_.has_guessed_day, true)) {
    reading_.account.warn(
        source,
        bilingual("\"{0}\" is read as {1}; check the month and the year",
                  "« {0} » est lu comme {2} ; vérifiez le mois et l'année", excerpt(source.text()),
                  day_text(*day, Language::english), day_text(*day, Language::french)));
  }
  const std::string digits = day_text(*day, Language::french).substr(5);
  row.set(column, source, written.time ? digits + ' ' + time_text(*day + *written.time) : digits);
  return true;
}

std::optional<TableRow> RecordReader::read(std::size_t record) {
  std::optional<TableRow> previous = std::exchange(previous_, std::nullopt);
  if (!grid_.is_adjacent(record)) previous.reset();
  const std::vector<Source> cells = grid_.cells(record);
  if (!is_record(record, previous.has_value())) return read_title(cells, false), std::nullopt;
  TableRow row(reading_.table, 0, reading_.findings);
  for (const auto& [column, field] : grid_.known) row.set(column, grid_.at(record, column));
  if (previous) continue_previous(row, *previous);
  previous_ = row;
  sheet_.has_read_record = true;
  if (!cells.empty() && !words_.day(cells.front()) && words_.label(cells.front().text()).month) {
    read_title({cells.front()}, false);  // a column of months
  }
  for (const Column column : {Column::date, Column::start, Column::end, Column::end_date}) {
    if (!complete_day(row, column)) return std::nullopt;
  }
  return row;
}

}  // namespace vigie::tables
