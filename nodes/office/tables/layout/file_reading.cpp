#include "nodes/office/tables/layout/file_reading.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "messages/calendar/civil.hpp"
#include "messages/support/text.hpp"
#include "nodes/office/sheets/table.hpp"

namespace vigie::tables {
namespace {

constexpr std::size_t blocks_max = 1000;

void tidy_sheet(sheets::Sheet& sheet) {
  for (sheets::Row& row : sheet.rows) {
    for (sheets::Cell& cell : row.cells) {
      // A CSV export that was saved again as a workbook still has its apostrophes.
      const bool is_marked = !sheet.name.empty() && cell.text.starts_with('\'') &&
                             cell.text.find_first_of("0123456789=+@") != std::string::npos;
      cell.text = tidied(is_marked ? sheets::without_text_marks(cell.text) : cell.text);
    }
    while (!row.cells.empty() && row.cells.back().text.empty()) row.cells.pop_back();
  }
  std::erase_if(sheet.rows, [](const sheets::Row& row) { return row.cells.empty(); });
  sheet.name = tidied(sheet.name);
}

Message no_header(Subject subject) {
  if (subject == Subject::roster) {
    return {
        "no header with columns such as Date and Name, and no grid of days and guard lines with "
        "readers' names in its cells",
        "aucun en-tête avec des colonnes comme Date et Nom, ni grille de jours et de lignes de "
        "garde avec des noms de lecteurs dans les cases"};
  }
  return {"no header with columns such as Name, RPPS and Centre, or Hospital and FINESS",
          "aucun en-tête avec des colonnes comme Nom, RPPS et Centre, ou Hôpital et FINESS"};
}

Message other_table(TableKind kind) {
  if (kind == TableKind::shifts) {
    return {"this table has shifts, which are imported into the roster",
            "ce tableau contient des gardes, à importer dans le tableau de garde"};
  }
  return {"this table has no dates: people and hospitals are imported into the directory",
          "ce tableau n'a pas de dates : personnes et hôpitaux s'importent dans l'annuaire"};
}

/// A list of leaves has a first and a last day, and no times.
bool has_only_whole_days(const BlockReading& reading, RosterWords& words) {
  return !reading.rows.empty() && std::ranges::all_of(reading.rows, [&](const TableRow& row) {
    const WrittenDay &start = words.day(row.source(Column::start)),
                     &end = words.day(row.source(Column::end));
    return start.month && end.month && !start.time && !end.time;
  });
}

void warn_of_notes(BlockReading& reading, const sheets::Sheet& sheet) {
  for (const sheets::Note& note : sheet.notes) {
    reading.account.warn({.row = note.row, .column = note.column},
                         unapplied_remark(tidied(note.text)));
  }
}

/// A copy of last month's sheet may still have its title or its dates.
void warn_of_other_month(BlockReading& reading, RosterWords& words) {
  const FoundTable& table = reading.table;
  const std::string name =
      words.label(table.sheet).month ? table.sheet : table.file.substr(table.file.rfind('/') + 1);
  // A month in digits is often that of the day on which the file was saved.
  if (std::ranges::none_of(split(folded(name), " "), month_named)) return;
  const Label& label = words.label(name);
  const auto months_to = [&](int month) { return (month + 12 - label.month) % 12; };
  const auto within = std::ranges::count_if(reading.shifts, [&](const ListedShift& one) {
    return months_to(calendar::civil_time(one.shift.from).month) <= months_to(label.last_month);
  });
  if (!label.month || within * 4 >= std::ssize(reading.shifts)) return;
  reading.account.warn(
      {},
      bilingual("most shifts are not in the month that \"{}\" names; check the title and the dates",
                "la plupart des gardes ne sont pas dans le mois qu'indique « {} » ; vérifiez le "
                "titre et les dates",
                name));
}

std::set<Shift> shift_set(const BlockReading& reading) {
  std::set<Shift> shifts;
  for (const ListedShift& one : reading.shifts) shifts.insert(one.shift);
  return shifts;
}

/// Whether two blocks staff one centre at the same time, for longer than a handover.
bool have_rival_shifts(const auto& blocks) {
  std::multimap<UtcTime, std::pair<Shift, const BlockReading*>> all;
  for (const BlockReading* block : blocks) {
    for (const ListedShift& one : block->shifts)
      all.emplace(one.shift.from, std::pair(one.shift, block));
  }
  std::map<SiteId, std::pair<UtcTime, const BlockReading*>> latest;
  for (const auto& [from, one] : all) {
    auto& [until, block] = latest[one.first.site];
    if (from + 1_h < until && block != one.second) return true;
    if (one.first.until > until) latest[one.first.site] = {one.first.until, one.second};
  }
  return false;
}

}  // namespace

void FileReading::read(const std::vector<ImportFile>& files) {
  for (const ImportFile& file : files) read_file(file);
  for (const std::string& name : unmatched_) {
    findings_.problems.push_back(
        {bilingual("\"{}\" is not a sheet or a block with shifts",
                   "« {} » n'est pas une feuille ou un bloc de gardes", excerpt(tidied(name)))});
  }
  if (roster_.row_count > sheets::rows_max || candidates_.size() > blocks_max) {
    findings_.problems.push_back({bilingual("the files have more than {} shifts or {} tables",
                                            "les fichiers ont plus de {} gardes ou {} tableaux",
                                            sheets::rows_max, blocks_max)});
  }
}

void FileReading::read_file(const ImportFile& file) {
  const std::string name = excerpt(tidied(file.name));
  sheets::Workbook& book = books_.emplace_back(sheets::read_workbook(file.bytes, is_heading));
  if (book.problem) return void(findings_.problems.emplace_back(*book.problem).file = name);
  Candidates found;
  for (sheets::Sheet& sheet : book.sheets) {
    tidy_sheet(sheet);
    if (!sheet.rows.empty() || sheet.is_hidden || sheet.problem) read_sheet(name, sheet, found);
  }
  if (found.empty())
    return findings_.problems.push_back({no_header(options_.subject), 0, 0, "", name});
  if (!options_.blocks.empty()) {
    choose_as_asked(found);
  } else if (choose_by_default(found)) {
    report_exclusions(found);
  }
  const sheets::Sheet* noted = nullptr;
  for (Candidate* one : found) {
    if (!one->exclusion && std::exchange(noted, one->sheet) != one->sheet)
      warn_of_notes(*one, *noted);
    take(*one);
  }
}

void FileReading::read_sheet(const std::string& file, const sheets::Sheet& sheet,
                             Candidates& found) {
  SheetContext context{sheet, DaySequence(options_.now)};
  const Label& file_label = words_.label(file.substr(file.rfind('/') + 1));
  if (options_.period) context.days.state(*options_.period);
  if (!options_.period && file_label.unknown_words.size() < 2) context.days.state(file_label);
  const Label& name = words_.label(sheet.name);
  context.state(name);
  std::vector<Block> blocks = find_blocks(sheet.rows, words_, options_.subject == Subject::roster);
  if (blocks.empty())
    blocks.push_back({{{.titles = SheetRows(sheet.rows).first(0), .body = sheet.rows}}});
  for (Block& block : blocks) {
    if (candidates_.size() > blocks_max) return;
    Candidate& one = *found.emplace_back(&candidates_.emplace_back());
    one.sheet = &sheet;
    one.table = {block.parts.front().kind, file, sheet.name, sheet.serial_of_1970};
    block.terms.insert(name.terms.begin(), name.terms.end());
    if (sheet.name.empty() && file_label.has(Term::absence)) block.terms.insert(Term::absence);
    if (&block != &blocks.front() && !block.unknown_words.empty()) context.line = {};
    one.block = std::move(block);
    read_block(one, context);
  }
}

void FileReading::read_block(Candidate& one, SheetContext& context) {
  const bool has_shifts = one.table.kind == TableKind::shifts;
  if (one.sheet->is_hidden) {
    one.exclusion = Message{"the sheet is hidden", "la feuille est masquée"};
  } else if (one.block.parts.front().header.empty()) {
    one.exclusion = one.sheet->problem ? one.sheet->problem->cause : no_header(options_.subject);
  } else if (has_shifts != (options_.subject == Subject::roster)) {
    one.exclusion = other_table(one.table.kind);
  } else if (!has_shifts) {
    read_items(one);
  } else {
    read_shifts(one, roster_, context);
    warn_of_other_month(one, words_);
    const BlockPart& first = one.block.parts.front();
    if (!one.rows.empty() || !one.findings.problems.empty()) {
      one.id = std::to_string(++last_id_);
    } else if (first.has_days_across || !first.body.empty()) {
      one.exclusion =
          Message{"no shift was found: each needs a day, and a reader's name in a visible cell",
                  "aucune garde trouvée : chacune demande un jour, et le nom d'un lecteur dans une "
                  "case visible"};
    }
  }
}

/// A number is a block's, even if a sheet has it as its name.
void FileReading::choose_as_asked(const Candidates& found) {
  for (Candidate* one : found) {
    if (one->id.empty()) continue;
    one->exclusion = Message{"not chosen", "non choisi"};
    for (const std::string& asked : options_.blocks) {
      const bool is_id = asked.size() < 4 && !asked.starts_with('0') && support::all_digits(asked);
      if (is_id ? asked != one->id : folded(asked) != folded(one->table.sheet)) continue;
      one->exclusion.reset();
      unmatched_.erase(asked);
    }
  }
}

/// Gives each of the others its exclusion.
FileReading::Candidates FileReading::plausible_among(const Candidates& found) {
  std::set<std::set<Shift>> rosters;
  Candidates open;
  const bool has_current = std::ranges::any_of(found, [](const Candidate* one) {
    return !one->id.empty() && !one->block.terms.contains(Term::old_version) &&
           !one->block.terms.contains(Term::absence);
  });
  for (Candidate* one : found) {
    if (one->id.empty()) continue;
    if (one->block.terms.contains(Term::absence) || has_only_whole_days(*one, words_)) {
      one->exclusion =
          bilingual("it seems to list absences or wishes; to import it, choose it (--sheet {})",
                    "il semble s'agir d'absences ou de souhaits ; pour l'importer, choisissez-le "
                    "(--sheet {})",
                    one->id);
    } else if (has_current && one->block.terms.contains(Term::old_version)) {
      one->exclusion = bilingual(
          "it seems to be an old version or a draft; to import it, choose it (--sheet {})",
          "il semble s'agir d'une ancienne version ou d'un brouillon ; pour l'importer, "
          "choisissez-le (--sheet {})",
          one->id);
    } else if (one->findings.problems.empty() && !rosters.insert(shift_set(*one)).second) {
      one->exclusion =
          Message{"it repeats the shifts of another", "il répète les gardes d'un autre"};
    } else {
      open.push_back(one);
    }
  }
  return open;
}

/// Several blocks count together only if their names are understood and they complement each other,
/// as months or centres do. @return False: the user must choose.
bool FileReading::choose_by_default(const Candidates& found) {
  const Candidates open = plausible_among(found);
  const auto is_unknown = [&](const Candidate* one) {
    const Label& name = words_.label(one->table.sheet);
    const bool is_plain = name.is_understood() && !name.has(Term::total) && !name.has(Term::reader);
    // A title may name the hospital, if it heads a roster or is the same everywhere.
    const std::set<std::string>& words = one->block.unknown_words;
    const bool is_shared = std::ranges::includes(
        (one == open.front() ? open.back() : open.front())->block.unknown_words, words);
    const bool heads_roster = one == open.front() && one->block.terms.contains(Term::guard);
    return (!is_shared && !heads_roster) || one->block.terms.contains(Term::other_subject) ||
           (!is_plain && open.front()->sheet != open.back()->sheet);
  };
  if (open.size() < 2 || (std::ranges::none_of(open, is_unknown) && !have_rival_shifts(open)))
    return true;
  std::vector<std::string> choices;
  for (Candidate* one : open) {
    one->exclusion = Message{"not chosen", "non choisi"};
    choices.push_back(support::join_filled({'[' + one->id + ']', one->table.sheet}, " "));
  }
  findings_.problems.push_back(
      {bilingual("several sheets or blocks could be shifts; choose those that count (--sheet): {}",
                 "plusieurs feuilles ou blocs peuvent être des gardes ; choisissez ceux qui "
                 "comptent (--sheet) : {}",
                 support::join(choices, ", ")),
       0, 0, "", open.front()->table.file});
  return false;
}

/// A block that is not for this import is a warning, or a problem if the file has no other.
void FileReading::report_exclusions(const Candidates& found) {
  const bool has_any =
      std::ranges::any_of(found, [](const Candidate* one) { return !one->exclusion; });
  for (const Candidate* one : found) {
    if (!one->exclusion || (has_any && one->sheet->is_hidden)) continue;
    const BlockPart& part = one->block.parts.front();
    const SheetRows first = part.borrows_header ? part.body : part.header;
    const Message cause = has_any ? bilingual("table ignored: {0}", "tableau ignoré : {1}",
                                              one->exclusion->english, one->exclusion->french)
                                  : *one->exclusion;
    (has_any ? findings_.warnings : findings_.problems)
        .push_back(one->table.problem_at(first.empty() ? 0 : first.front().number, 0, cause));
  }
}

void FileReading::take(Candidate& one) {
  std::vector<Source> cells;
  CellRange range;
  for (const BlockPart& part : one.block.parts) {
    for (const Source& cell : part.cells()) range.add(cells.emplace_back(cell));
  }
  const std::string extent = cells.empty() || one.sheet->problem ? "" : range.text();
  BlockAccount& account = accounts.emplace_back(
      BlockAccount{one.id, support::join_filled({one.table.file, one.table.sheet, extent}, ", "),
                   !one.exclusion});
  if (one.exclusion) {
    return account.unused.push_back(bilingual("all cells ({0})", "toutes les cellules ({1})",
                                              one.exclusion->english, one.exclusion->french));
  }
  account.used = one.account.used();
  account.unused = one.account.report_unused(std::move(cells));
  if (one.sheet->problem)
    findings_.problems.emplace_back(*one.sheet->problem).file = one.table.file;
  std::ranges::move(one.findings.problems, std::back_inserter(findings_.problems));
  std::ranges::move(one.findings.warnings, std::back_inserter(findings_.warnings));
  shifts.insert(shifts.end(), one.shifts.begin(), one.shifts.end());
  for (TableRow& row : one.rows) {
    row.report_to(findings_);
    if (one.table.kind != TableKind::shifts)
      (one.table.kind == TableKind::people ? people : hospitals).push_back(std::move(row));
  }
}

}  // namespace vigie::tables
