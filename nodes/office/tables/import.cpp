#include "nodes/office/tables/import.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <tuple>
#include <utility>

#include "messages/codec/directory_codec.hpp"
#include "messages/types/limits.hpp"
#include "messages/types/node/identities.hpp"
#include "messages/types/node/key_change.hpp"
#include "messages/types/node/new_id.hpp"
#include "nodes/office/sheets/reader.hpp"
#include "nodes/office/tables/merging.hpp"
#include "nodes/office/tables/review/roster_review.hpp"

namespace vigie::tables {
namespace {

Message no_header(Subject subject) {
  if (subject == Subject::roster) {
    return {"no header with columns such as Date, Start, End, Name, RPPS and Centre",
            "aucun en-tête avec des colonnes comme Date, Début, Fin, Nom, RPPS et Centre"};
  }
  return {"no header with columns such as Name, RPPS and Centre, or Hospital and FINESS",
          "aucun en-tête avec des colonnes comme Nom, RPPS et Centre, ou Hôpital et FINESS"};
}

Message other_table(const FoundTable& table) {
  if (table.kind == TableKind::shifts) {
    return {"this table has shifts, which are imported into the roster",
            "ce tableau contient des gardes, à importer dans le tableau de garde"};
  }
  return {
      "this table has no columns Start and End: people and hospitals are imported into the "
      "directory",
      "ce tableau n'a pas de colonnes Début et Fin : personnes et hôpitaux s'importent dans "
      "l'annuaire"};
}

/// A sheet that is not for this import is a warning, or a problem if the file has no other.
void find_tables(const ImportFile& file, Subject subject, std::vector<FoundTable>& tables,
                 Findings& findings) {
  const std::string name = excerpt(tidied(file.name));
  sheets::Workbook book = sheets::read_workbook(file.bytes, is_heading);
  if (book.problem) return void(findings.problems.emplace_back(*book.problem).file = name);
  std::vector<sheets::Problem> skipped;
  bool has_any = false;
  for (sheets::Sheet& sheet : book.sheets) {
    if (sheet.rows.empty()) continue;
    const std::string sheet_name = sheet.name = tidied(sheet.name);
    auto table = find_table(name, std::move(sheet), subject == Subject::roster);
    if (!table) {
      skipped.push_back({no_header(subject), 0, 0, "", name, sheet_name});
    } else if ((table->kind == TableKind::shifts) != (subject == Subject::roster)) {
      skipped.push_back(table->problem_at(table->header.number, 0, other_table(*table)));
    } else {
      has_any = true;
      if (const auto& limit = table->sheet.problem)
        findings.problems.emplace_back(*limit).file = name;
      if (check_layout(*table, findings)) tables.push_back(std::move(*table));
    }
  }
  if (!has_any && skipped.empty()) skipped.push_back({no_header(subject), 0, 0, "", name});
  for (sheets::Problem& problem : skipped) {
    if (has_any) {
      problem.cause.english.insert(0, "sheet ignored: ");
      problem.cause.french.insert(0, "feuille ignorée : ");
    }
    (has_any ? findings.warnings : findings.problems).push_back(std::move(problem));
  }
}

bool check_count(std::size_t count, std::size_t most, const Message& what, Findings& findings) {
  if (count <= most) return true;
  findings.problems.push_back(
      {bilingual("{0} {1}: the limit is {3}", "{0} {2} : la limite est de {3}", count, what.english,
                 what.french, most)});
  return false;
}

void merge_tables(const std::vector<FoundTable>& tables, const ImportOptions& options,
                  ImportPlan& plan, Findings& findings) {
  const auto hospitals = rows_of(tables, TableKind::hospitals, findings);
  const auto people = rows_of(tables, TableKind::people, findings);
  const auto shifts = rows_of(tables, TableKind::shifts, findings);
  const bool fits =
      check_count(hospitals.size(), limits::establishments_count, {"hospitals", "hôpitaux"},
                  findings) &&
      check_count(people.size(), limits::people_count, {"people", "personnes"}, findings) &&
      check_count(shifts.size(), limits::roster_count, {"shifts", "gardes"}, findings);
  if (!fits) return;
  if (!hospitals.empty()) merge_hospitals(hospitals, options, plan);
  if (!people.empty()) merge_people(people, options, plan);
  if (!shifts.empty()) merge_shifts(shifts, options, plan, findings);
}

PublishRoster roster_change(const Directory& before, const Directory& after) {
  const std::set<Shift> was(before.roster.begin(), before.roster.end());
  const std::set<Shift> is(after.roster.begin(), after.roster.end());
  PublishRoster change;
  change.version = before.version;
  for (std::size_t i = 0; i < before.roster.size(); ++i) {
    if (!is.contains(before.roster[i])) change.removed.push_back(static_cast<std::uint16_t>(i));
  }
  for (const Shift& shift : after.roster) {
    if (!was.contains(shift)) change.added.push_back(shift);
  }
  return change;
}

void check_sizes(const Directory& before, const Directory& after, Role role, Findings& findings) {
  check_count(after.establishments.size(), limits::establishments_count,
              {"hospitals after the import", "hôpitaux après l'import"}, findings);
  check_count(after.entities.size(), limits::establishments_count,
              {"legal entities after the import", "entités juridiques après l'import"}, findings);
  check_count(after.people.size(), limits::people_count,
              {"people after the import", "personnes après l'import"}, findings);
  check_count(after.roster.size(), limits::roster_count,
              {"shifts after the import", "gardes après l'import"}, findings);
  if (role != Role::administrator) {
    check_count(roster_change(before, after).added.size(), limits::published_shifts_count,
                {"new shifts in one import without the role administrator",
                 "nouvelles gardes en un import sans le rôle administrateur"},
                findings);
  }
}

/// What no single row is the cause of.
void check_whole(const Directory& before, Directory& after, const ImportOptions& options,
                 Findings& findings) {
  const auto refuse = [&](Message cause) { findings.problems.push_back({std::move(cause)}); };
  check_sizes(before, after, options.role, findings);
  if (!findings.problems.empty()) return;
  if (const auto sorted = after.normalise(); !sorted) {
    return refuse(
        {text_of(sorted.error(), Language::english), text_of(sorted.error(), Language::french)});
  }
  if (options.subject == Subject::directory && options.level >= Level{10}) {
    Directory trial = after;
    if (const auto kept = keep_history(before, trial); !kept) {
      refuse({text_of(kept.error(), Language::english), text_of(kept.error(), Language::french)});
    }
  }
  if (options.subject == Subject::directory) {
    review_privileges(before, after, options.now, findings);
    check_count(codec::encode_directory(after).size() / 1024, limits::directory_bytes / 1024,
                {"KiB of directory", "Kio d'annuaire"}, findings);
  }
  if (has_administrator(before, options.now) && !has_administrator(after, options.now)) {
    refuse({"no administrator would have a key that stays valid",
            "plus aucun administrateur n'aurait de clé qui reste valide"});
  }
  if (options.level < Level{9} && (options.subject == Subject::roster || needs_level_9(after))) {
    refuse({"this import needs level 9: upgrade every centre, then see `vigie level`",
            "cet import demande le niveau 9 : mettez tous les centres à jour, puis voyez `vigie "
            "level`"});
  }
}

/// By place. Of several errors in one cell, the first explains the others.
void order_problems(std::vector<sheets::Problem>& problems, bool are_errors) {
  const auto place = [](const sheets::Problem& p) {
    return std::tie(p.file, p.sheet, p.row, p.column);
  };
  std::ranges::stable_sort(problems, {}, place);
  const auto is_repeat = [&](const sheets::Problem& a, const sheets::Problem& b) {
    return place(a) == place(b) && ((are_errors && a.column > 0) || a.cause == b.cause);
  };
  problems.erase(std::unique(problems.begin(), problems.end(), is_repeat), problems.end());
}

std::vector<replies::ImportProblem> problem_rows(const std::vector<sheets::Problem>& problems,
                                                 Language language) {
  constexpr std::size_t rows_max = 5000;
  std::vector<replies::ImportProblem> rows;
  for (const sheets::Problem& problem : problems) {
    if (rows.size() == rows_max) break;
    rows.push_back({problem.file, problem.sheet, problem.row,
                    sheets::column_letters(problem.column), problem.heading,
                    problem.cause.in(language)});
  }
  return rows;
}

}  // namespace

std::uint32_t new_id(const Directory& directory, PartyKind kind, UtcTime now) {
  if (directory.keys.empty()) {  // no federation runs with it yet
    const auto after = [](const auto& items) {
      return items.empty() ? 1 : items.back().id.value + 1;
    };
    return kind == PartyKind::person ? after(directory.people) : after(directory.establishments);
  }
  return new_live_id(directory, kind, now);
}

bool ImportPlan::has_effect() const {
  return std::ranges::any_of(
      changes, [](const Change& change) { return change.action != Change::Action::kept; });
}

ImportPlan plan_import(const Directory& directory, const std::vector<ImportFile>& files,
                       const ImportOptions& options) {
  ImportPlan plan;
  plan.directory = directory;
  Findings findings;
  std::vector<FoundTable> tables;
  if (check_count(files.size(), import_files_max, {"files", "fichiers"}, findings)) {
    for (const ImportFile& file : files) find_tables(file, options.subject, tables, findings);
  }
  merge_tables(tables, options, plan, findings);
  if (findings.problems.empty() && plan.has_effect()) {
    ++plan.directory.version;
    check_whole(directory, plan.directory, options, findings);
  }
  if (!findings.problems.empty()) plan = {};
  order_problems(plan.problems = std::move(findings.problems), true);
  order_problems(plan.warnings = std::move(findings.warnings), false);
  return plan;
}

Command import_command(const Directory& before, const ImportPlan& plan, Role role) {
  if (role == Role::administrator) return ApplyDirectory{plan.directory};
  return roster_change(before, plan.directory);
}

replies::ImportPreview preview_of(const ImportPlan& plan, std::uint32_t version,
                                  Language language) {
  constexpr std::array actions = {"added", "changed", "removed", "kept"};
  std::vector<sheets::Problem> warnings = plan.removal_warnings;
  warnings.insert(warnings.end(), plan.gaps.begin(), plan.gaps.end());
  warnings.insert(warnings.end(), plan.warnings.begin(), plan.warnings.end());
  replies::ImportPreview preview{.version = version,
                                 .problem_count = plan.problems.size(),
                                 .problems = problem_rows(plan.problems, language),
                                 .warning_count = warnings.size(),
                                 .warnings = problem_rows(warnings, language),
                                 .unchanged = plan.unchanged,
                                 .has_effect = plan.has_effect(),
                                 .removals_to_confirm = plan.removals_to_confirm};
  for (const sheets::Message& period : plan.periods) preview.periods.push_back(period.in(language));
  for (const Change& change : plan.changes) {
    preview.changes.push_back({actions.at(static_cast<std::size_t>(change.action)),
                               std::string(name_of(change.table)), change.subject,
                               change.detail.in(language)});
  }
  for (const auto& [day, entries] : plan.calendar) {
    preview.calendar.push_back({day_text(day, language)});
    for (const auto& [kind, centre, hours, text] : entries) {
      preview.calendar.back().entries.push_back({kind, centre, hours, text.in(language)});
    }
  }
  return preview;
}

}  // namespace vigie::tables
