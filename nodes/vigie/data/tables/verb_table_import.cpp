#include <unistd.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <iostream>
#include <nlohmann/json.hpp>

#include "nodes/office/sheets/reader.hpp"
#include "nodes/office/tables/cells/words.hpp"
#include "nodes/office/tables/typed_values.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/data/tables/import_target.hpp"
#include "nodes/vigie/data/tables/plan_text.hpp"
#include "nodes/vigie/data/tables/verb_tables.hpp"

namespace vigie::cli {
namespace {

struct TableImportFlags {
  tables::Subject subject = tables::Subject::directory;
  std::vector<std::string> files;
  std::string directory_file, first_day, last_day;
  Language language = Language::english;
  std::uint32_t if_version = 0;
  bool is_dry = false, is_confirmed = false;
  bool only_adds = false, discards_swaps = false, takes_console = false;
  bool replaces_all_centres = false, allows_renames = false;
};

Result<std::vector<tables::ImportFile>> read_import_files(const std::vector<std::string>& names) {
  std::vector<tables::ImportFile> files;
  for (const std::string& name : names) {
    auto bytes = read_file_up_to(name, sheets::file_bytes_max);
    if (!bytes) return bytes.error();
    files.push_back({std::filesystem::path(name).filename(), std::move(bytes).value()});
  }
  return files;
}

bool asks_and_hears_yes(Language language) {
  std::cout << (language == Language::french ? "Appliquer ces changements ? [o/N] "
                                             : "Apply these changes? [y/N] ")
            << std::flush;
  std::string answer;
  std::getline(std::cin, answer);
  return tables::is_listed(tables::folded(answer), "y|yes|o|oui");
}

/// After the plan was shown. @return The exit code.
int confirm_and_apply(const Globals& globals, const TableImportFlags& flags,
                      const ImportTarget& target, const tables::ImportPlan& plan) {
  if (flags.if_version && flags.if_version != target.directory.version) {
    return complain({Errc::busy, "the directory is at version " +
                                     std::to_string(target.directory.version) + ", not " +
                                     std::to_string(flags.if_version) + ": nothing was imported"});
  }
  const bool may_ask = !globals.json && ::isatty(STDIN_FILENO);
  if (!flags.is_confirmed && !(may_ask && asks_and_hears_yes(flags.language))) {
    std::cerr << "vigie: nothing was imported" << (may_ask ? "\n" : ": add --yes to apply this\n");
    return Exit::usage;
  }
  const auto applied = target.apply(target.directory, plan);
  return applied ? int{Exit::ok} : complain(applied.error());
}

sheets::Message applied_text(const TableImportFlags& flags, const tables::ImportPlan& plan) {
  if (flags.directory_file.empty()) {
    return tables::message("imported: the directory is at version {}",
                           "importé : l'annuaire est à la version {}",
                           {std::to_string(plan.directory.version)});
  }
  return tables::message("imported into {}; the previous file, with its comments, is {}.bak",
                         "importé dans {} ; l'ancien fichier, avec ses commentaires, est {}.bak",
                         {flags.directory_file, flags.directory_file});
}

Result<void> set_import_options(tables::ImportOptions& options, const TableImportFlags& flags) {
  options.subject = flags.subject;
  options.now = utc_now();
  options.only_adds = flags.only_adds;
  options.discards_swaps = flags.discards_swaps;
  options.replaces_all_centres = flags.replaces_all_centres;
  options.allows_renames = flags.allows_renames;
  if (flags.first_day.empty() && flags.last_day.empty()) return {};
  const auto period = tables::typed_days("--from", flags.first_day, "--to", flags.last_day);
  if (!period) return period.error();
  options.period = *period;
  return {};
}

void add_roster_import_options(CLI::App& verb, TableImportFlags& flags) {
  auto* add = verb.add_flag("--add", flags.only_adds, "only add shifts, and remove none");
  auto* from = verb.add_option("--from", flags.first_day,
                               "the first day whose shifts are replaced, such as 01/03/2027");
  from->excludes(add)->needs(
      verb.add_option("--to", flags.last_day, "the last such day")->needs(from));
  verb.add_flag("--all-centres", flags.replaces_all_centres,
                "also remove the period's shifts at centres that have no row in the files")
      ->excludes(add);
  verb.add_flag("--discard-swaps", flags.discards_swaps,
                "let the files override the changes made by duty heads and site leads");
  verb.add_flag("--take", flags.takes_console,
                "as a duty head or site lead, close your open console or screen");
}

int import_tables(const Globals& globals, const TableImportFlags& flags) {
  const auto files = read_import_files(flags.files);
  if (!files) return complain(files.error());
  auto target = flags.directory_file.empty()
                    ? live_target(globals, flags.subject, flags.takes_console)
                    : file_target(flags.directory_file);
  if (!target) return complain(target.error());
  if (const auto set = set_import_options(target->options, flags); !set)
    return complain(set.error());
  const tables::ImportPlan plan = tables::plan_import(target->directory, *files, target->options);
  if (!globals.json) std::cout << plan_text(plan, flags.language) << std::flush;
  const bool is_due = plan.has_effect() && !flags.is_dry;
  int code = plan.problems.empty() ? Exit::ok : Exit::refused;
  if (is_due) code = confirm_and_apply(globals, flags, *target, plan);
  const bool is_applied = is_due && code == Exit::ok;
  if (globals.json) {
    Json row = to_json(tables::preview_of(plan, target->directory.version, flags.language));
    row["applied"] = is_applied;
    tell(globals, row, {});
  } else if (is_applied) {
    std::cout << applied_text(flags, plan).in(flags.language) << '\n';
  }
  return code;
}

}  // namespace

void add_table_import(CLI::App& parent, tables::Subject subject, Globals& globals, int& code) {
  const bool is_roster = subject == tables::Subject::roster;
  const std::string purpose =
      is_roster
          ? "import shifts from a spreadsheet\nThe files replace their centres' shifts in a "
            "period: "
            "by default their days, or the whole month that they correct. They keep the shifts "
            "that a duty head or site lead has changed."
          : "import people and hospitals from spreadsheets\nAdds and changes them by RPPS and "
            "FINESS number, and removes none.";
  CLI::App& verb = *parent.add_subcommand(
      "import", purpose +
                    " Prints the changes (+ added, ~ changed, - removed, = kept) and asks before "
                    "it applies all of them. Exit 65: errors, and nothing was imported. Exit 75: "
                    "the directory changed in the meantime. See ops/docs/spreadsheets.md.");
  verb.fallthrough();
  const auto flags = std::make_shared<TableImportFlags>();
  flags->subject = subject;
  verb.add_option("FILE", flags->files, "CSV or XLSX files")
      ->required()
      ->expected(1, tables::import_files_max);
  verb.add_option("--directory", flags->directory_file,
                  "change this directory.toml instead of the live federation; it is rewritten "
                  "without its comments");
  auto* dry = verb.add_flag("--dry-run", flags->is_dry, "only print the errors or the changes");
  verb.add_flag("-y,--yes", flags->is_confirmed, "apply the changes without asking")->excludes(dry);
  verb.add_option("--if-version", flags->if_version,
                  "apply only to this version of the directory, as --dry-run --json printed it");
  add_language_option(verb, flags->language, "language of the errors and changes");
  if (is_roster) {
    add_roster_import_options(verb, *flags);
  } else {
    verb.add_flag("--rename", flags->allows_renames,
                  "let a known RPPS or FINESS number get a wholly different name");
  }
  verb.callback([&globals, &code, flags] { code = import_tables(globals, *flags); });
}

}  // namespace vigie::cli
