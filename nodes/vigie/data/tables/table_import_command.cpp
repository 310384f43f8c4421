#include <unistd.h>

#include <CLI/CLI.hpp>
#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iostream>
#include <nlohmann/json.hpp>
#include <string>

#include "config/settings/directory_file.hpp"
#include "nodes/office/sheets/reader.hpp"
#include "nodes/office/tables/cells/words.hpp"
#include "nodes/office/tables/import.hpp"
#include "nodes/office/tables/typed_values.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/data/subcommands.hpp"
#include "nodes/vigie/data/tables/import_text.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {
namespace {

// What an import changes: the live federation, or a directory file.

struct ImportTarget {
  Directory directory;
  tables::ImportOptions options;
  /// All or nothing. @errors Errc::busy: the directory has changed since it was read.
  std::function<Result<void>(const Directory& before, const tables::ImportPlan&)> apply;
};

constexpr std::size_t directory_file_bytes_max = 64 * 1024 * 1024;

Error changed_meanwhile() {
  return {Errc::busy,
          "the directory has changed since the changes above were computed, so nothing was "
          "imported: run the import again"};
}

Result<Role> importing_role(const Live& live, tables::Subject subject) {
  const Welcome& welcome = live.client->welcome();
  const Person* person = live.directory.person(live.place.client.person);
  for (const Role role : {Role::administrator, Role::duty_head, Role::site_lead}) {
    const bool is_held = person && person->roles.contains(role) &&
                         (welcome.key_role == Role::none || welcome.key_role == role);
    if (is_held && (role == Role::administrator || subject == tables::Subject::roster)) return role;
  }
  return Error{Errc::unauthorised,
               subject == tables::Subject::roster
                   ? "only an administrator, a duty head or a site lead imports a roster"
                   : "only an administrator imports people and hospitals"};
}

Result<void> replace_with_backup(const std::filesystem::path& file, const std::string& text) {
  namespace fs = std::filesystem;
  std::error_code failed;
  const fs::perms permissions = fs::status(file, failed).permissions();
  if (!failed)
    fs::copy_file(file, file.string() + ".bak", fs::copy_options::overwrite_existing, failed);
  if (failed) return Error{Errc::io_error, file.string() + ": " + failed.message()};
  return files::replace(file, text, {.permissions = permissions, .has_other_writers = true});
}

/// Its first `bytes_max` + 1 bytes, so that the caller can tell that it is too large.
Result<std::string> read_file_up_to(const std::string& file, std::size_t bytes_max) {
  std::ifstream in(file, std::ios::binary);
  std::string bytes;
  std::array<char, 65536> part{};
  while (in && bytes.size() <= bytes_max) {
    in.read(part.data(), part.size());
    bytes.append(part.data(), static_cast<std::size_t>(in.gcount()));
  }
  if (!in && !in.eof()) return Error{Errc::not_found, file + ": " + std::strerror(errno)};
  return bytes;
}

/// @param takes_console Close a console that the duty head or site lead has open.
/// @errors Errc::unauthorised: the client file's person has no role that may import `subject`.
Result<ImportTarget> live_target(const Globals& globals, tables::Subject subject,
                                 bool takes_console) {
  auto asked = ask_for_directory(globals, true);
  if (!asked) return asked.error();
  const auto live = std::make_shared<Live>(std::move(asked).value());
  const auto role = importing_role(*live, subject);
  if (!role) return role.error();
  ImportTarget target{live->directory, {}, {}};
  target.options.role = *role;
  target.options.own_centre = live->directory.person(live->place.client.person)->site;
  target.apply = [&globals, live, role = *role, takes_console](
                     const Directory& before, const tables::ImportPlan& plan) -> Result<void> {
    if (role == Role::administrator) {
      const auto answer = send_directory(globals, live->place, *live->client, plan.directory);
      if (answer) return {};
      return answer.error().code == Errc::busy ? changed_meanwhile() : answer.error();
    }
    if (!takes_console) {
      const auto is_free = check_no_desk(globals, *live->client, live->place, role);
      if (!is_free) {
        return Error{Errc::busy, live->place.name +
                                     " has a console or screen open. Import at the board, or add "
                                     "--take to close it"};
      }
    }
    const auto answer =
        accepted(send_once(globals, *live->client, {live->place.client.person, role},
                           tables::import_command(before, plan, role)));
    if (answer) return {};
    return answer.error().code == Errc::stale ? changed_meanwhile() : answer.error();
  };
  return target;
}

/// Rewrites the file, and keeps what it had as FILE.bak.
Result<ImportTarget> file_target(const std::string& file) {
  auto text = read_file_up_to(file, directory_file_bytes_max);
  if (!text) return text.error();
  auto directory = settings::load_directory(file);
  if (!directory) return directory.error();
  ImportTarget target{std::move(directory).value(), {}, {}};
  target.options.is_offline = true;
  target.apply = [file, text = std::move(text).value()](
                     const Directory& before, const tables::ImportPlan& plan) -> Result<void> {
    const auto now = read_file_up_to(file, directory_file_bytes_max);
    if (!now || *now != text) return changed_meanwhile();
    Directory next = plan.directory;
    next.version = before.version;  // a founding directory is version 1
    std::error_code failed;
    const auto path = std::filesystem::canonical(file, failed);  // a link stays a link
    return replace_with_backup(failed ? std::filesystem::path(file) : path,
                               settings::write_directory(next));
  };
  return target;
}

struct TableImportFlags {
  tables::Subject subject = tables::Subject::directory;
  std::vector<std::string> files, centres, blocks;
  std::string directory_file, first_day, last_day;
  Language language = Language::english;
  std::uint32_t if_version = 0;
  bool is_dry = false, is_confirmed = false, allows_removals = false;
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

bool is_answered_yes(const sheets::Message& question, Language language) {
  std::cout << question.in(language) << (language == Language::french ? " ? [o/N] " : "? [y/N] ")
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
  const auto agrees = [&](const sheets::Message& question) {
    return may_ask && is_answered_yes(question, flags.language);
  };
  if (plan.removals_to_confirm > 0 && !flags.allows_removals &&
      (flags.is_confirmed || !agrees({"Confirm the removals in the warnings above",
                                      "Confirmer les retraits signalés ci-dessus"}))) {
    const sheets::Message refusal{
        "nothing was imported: the removals need consent (--allow-removals)",
        "rien n'a été importé : les retraits doivent être confirmés (--allow-removals)"};
    std::cerr << "vigie: " << refusal.in(flags.language) << '\n';
    return Exit::usage;
  }
  if (!flags.is_confirmed && !agrees({"Apply these changes", "Appliquer ces changements"})) {
    std::cerr << "vigie: nothing was imported" << (may_ask ? "\n" : ": add --yes to apply this\n");
    return Exit::usage;
  }
  const auto applied = target.apply(target.directory, plan);
  return applied ? int{Exit::ok} : complain(applied.error());
}

sheets::Message applied_text(const TableImportFlags& flags, const tables::ImportPlan& plan) {
  if (flags.directory_file.empty()) {
    return support::bilingual("imported: the directory is at version {}",
                              "importé : l'annuaire est à la version {}", plan.directory.version);
  }
  return support::bilingual("imported into {}; the previous file, with its comments, is {}.bak",
                            "importé dans {} ; l'ancien fichier, avec ses commentaires, est {}.bak",
                            flags.directory_file, flags.directory_file);
}

Result<void> set_import_options(tables::ImportOptions& options, const TableImportFlags& flags) {
  options.subject = flags.subject;
  options.now = utc_now();
  options.only_adds = flags.only_adds;
  options.discards_swaps = flags.discards_swaps;
  options.replaces_all_centres = flags.replaces_all_centres;
  options.centres = flags.centres;
  options.blocks = flags.blocks;
  options.allows_renames = flags.allows_renames;
  if (flags.first_day.empty() && flags.last_day.empty()) return {};
  const auto period = tables::typed_days("--from", flags.first_day, "--to", flags.last_day);
  if (!period) return period.error();
  options.period = *period;
  return {};
}

void add_roster_import_options(CLI::App& subcommand, TableImportFlags& flags) {
  auto* add = subcommand.add_flag("--add", flags.only_adds, "only add shifts, and remove none");
  auto* from = subcommand.add_option("--from", flags.first_day,
                                     "the first day whose shifts are replaced, such as 01/03/2027");
  from->needs(subcommand.add_option("--to", flags.last_day, "the last such day")->needs(from));
  auto* site = subcommand
                   .add_option("--site", flags.centres,
                               "a centre whose shifts are replaced; may be repeated. If there is "
                               "one, rows without a centre are at it")
                   ->allow_extra_args(false);
  subcommand
      .add_option(
          "--sheet", flags.blocks,
          "a sheet to import, by name, or a block, by its number in the preview; may be repeated")
      ->allow_extra_args(false);
  subcommand.add_flag("--allow-removals", flags.allows_removals,
                      "consent to the removals that the preview asks to confirm; --yes does not");
  subcommand
      .add_flag("--all-centres", flags.replaces_all_centres,
                "also remove the period's shifts at centres that have no row in the files")
      ->excludes(add)
      ->excludes(site);
  subcommand.add_flag("--discard-swaps", flags.discards_swaps,
                      "let the files override the changes made by duty heads and site leads");
  subcommand.add_flag("--take", flags.takes_console,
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
  const auto preview = tables::preview_of(plan, target->directory.version, flags.language);
  if (!globals.json) write_import_preview(std::cout, preview, flags.language);
  const bool is_due = plan.has_effect() && !flags.is_dry;
  int code = plan.problems.empty() ? Exit::ok : Exit::refused;
  if (is_due) code = confirm_and_apply(globals, flags, *target, plan);
  const bool is_applied = is_due && code == Exit::ok;
  if (globals.json) {
    Json row = to_json(preview);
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
            "FINESS number, and retires the people who are marked as having left.";
  CLI::App& subcommand = *parent.add_subcommand(
      "import", purpose +
                    " Prints the changes (+ added, ~ changed, - removed, = kept) and asks before "
                    "it applies all of them. Exit 65: errors, and nothing was imported. Exit 75: "
                    "the directory changed in the meantime. See ops/docs/spreadsheets.md.");
  const auto flags = std::make_shared<TableImportFlags>();
  flags->subject = subject;
  subcommand.add_option("FILE", flags->files, "CSV or XLSX files")
      ->required()
      ->expected(1, tables::import_files_max);
  subcommand.add_option(
      "--directory", flags->directory_file,
      "change this directory.toml instead of the live federation; it is rewritten "
      "without its comments");
  auto* dry =
      subcommand.add_flag("--dry-run", flags->is_dry, "only print the errors or the changes");
  subcommand.add_flag("-y,--yes", flags->is_confirmed, "apply the changes without asking")
      ->excludes(dry);
  subcommand.add_option(
      "--if-version", flags->if_version,
      "apply only to this version of the directory, as --dry-run --json printed it");
  add_language_option(subcommand, flags->language, "language of the errors and changes");
  if (is_roster) {
    add_roster_import_options(subcommand, *flags);
  } else {
    subcommand.add_flag("--rename", flags->allows_renames,
                        "let a known RPPS or FINESS number get a wholly different name");
  }
  subcommand.callback([&globals, &code, flags] { code = import_tables(globals, *flags); });
}

}  // namespace vigie::cli
