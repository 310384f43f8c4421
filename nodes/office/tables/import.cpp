#include "nodes/office/tables/import.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <tuple>
#include <utility>

#include "messages/codec/directory_codec.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/node/identities.hpp"
#include "messages/types/node/key_change.hpp"
#include "messages/types/node/new_id.hpp"
#include "messages/types/protocol/wire.hpp"
#include "nodes/office/tables/layout/file_reading.hpp"
#include "nodes/office/tables/merging.hpp"
#include "nodes/office/tables/review/roster_review.hpp"

namespace vigie::tables {
namespace {

std::set<SiteId> named_centres(const Directory& directory, const ImportOptions& options,
                               Findings& findings) {
  const NameIndex centres = centre_index(directory);
  std::set<SiteId> named;
  for (const std::string& name : options.centres) {
    if (const auto& found = centres.matches(tidied(name)); found.size() == 1) {
      named.insert({static_cast<SiteId::rep>(*found.begin())});
    } else {
      findings.problems.push_back(
          {bilingual("\"{}\" is not one of the centres", "« {} » n'est pas l'un des centres",
                     excerpt(tidied(name)))});
    }
  }
  return named;
}

bool check_count(std::size_t count, std::size_t most, const Message& what, Findings& findings) {
  if (count <= most) return true;
  findings.problems.push_back(
      {bilingual("{0} {1}: the limit is {3}", "{0} {2} : la limite est de {3}", count, what.english,
                 what.french, most)});
  return false;
}

void merge_files(const Directory& directory, const std::vector<ImportFile>& files,
                 const ImportOptions& options, ImportPlan& plan, Findings& findings) {
  const auto clocks = CentreClocks::of(directory);
  if (!clocks) return findings.problems.push_back({{clocks.error().what, clocks.error().what}});
  const std::set<SiteId> named = named_centres(directory, options, findings);
  FileReading found(directory, *clocks, options, named.size() == 1 ? *named.begin() : SiteId{},
                    findings);
  found.read(files);
  plan.blocks = std::move(found.accounts);
  const bool fits =
      check_count(found.hospitals.size(), limits::establishments_count, {"hospitals", "hôpitaux"},
                  findings) &&
      check_count(found.people.size(), limits::people_count, {"people", "personnes"}, findings) &&
      check_count(found.shifts.size(), limits::roster_count, {"shifts", "gardes"}, findings);
  if (!fits) return;
  if (!found.hospitals.empty()) merge_hospitals(found.hospitals, options, plan);
  if (!found.people.empty()) merge_people(found.people, options, plan);
  if (!found.shifts.empty()) merge_shifts(found.shifts, named, *clocks, options, plan, findings);
}

/// Predicts what the room drops, so that the plan's directory can be checked and encoded.
void expire_shifts(const Directory& before, UtcTime now, ImportPlan& plan, Findings& findings) {
  std::vector<Shift>& roster = plan.directory.roster;
  std::set<Shift> dropped(roster.begin(), roster.end());
  drop_finished_shifts(roster, now);
  for (const Shift& shift : roster) dropped.erase(shift);
  plan.expired.assign(dropped.begin(), dropped.end());
  for (const Shift& shift : before.roster) dropped.erase(shift);
  if (dropped.empty()) return;
  findings.warnings.push_back(
      {bilingual("shifts of the file that are too old to be stored: {}",
                 "gardes du fichier trop anciennes pour être conservées : {}", dropped.size())});
}

/// @param expired Left to the room, because a site lead may not remove another centre's.
PublishRoster roster_change(const Directory& before, const Directory& after,
                            const std::vector<Shift>& expired = {}) {
  const std::set<Shift> was(before.roster.begin(), before.roster.end());
  std::set<Shift> is(after.roster.begin(), after.roster.end());
  is.insert(expired.begin(), expired.end());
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
  if (options.subject == Subject::directory && !options.is_offline) {
    Directory trial = after;
    if (const auto kept = keep_history(before, trial, level_min, options.now); !kept) {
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

std::vector<std::string> texts_in(const std::vector<Message>& messages, Language language) {
  std::vector<std::string> texts;
  for (const Message& message : messages) texts.push_back(message.in(language));
  return texts;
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
  if (check_count(files.size(), import_files_max, {"files", "fichiers"}, findings)) {
    merge_files(directory, files, options, plan, findings);
  }
  if (findings.problems.empty() && plan.has_effect()) {
    ++plan.directory.version;
    if (!options.is_offline) expire_shifts(directory, options.now, plan, findings);
    check_whole(directory, plan.directory, options, findings);
  }
  if (!findings.problems.empty()) plan.blocks = std::exchange(plan, {}).blocks;
  order_problems(plan.problems = std::move(findings.problems), true);
  order_problems(plan.warnings = std::move(findings.warnings), false);
  return plan;
}

Command import_command(const Directory& before, const ImportPlan& plan, Role role) {
  if (role == Role::administrator) return ApplyDirectory{plan.directory};
  return roster_change(before, plan.directory, plan.expired);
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
  preview.periods = texts_in(plan.periods, language);
  for (const auto& [id, place, is_chosen, used, unused] : plan.blocks) {
    preview.blocks.push_back(
        {id, place, is_chosen, texts_in(used, language), texts_in(unused, language)});
  }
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
