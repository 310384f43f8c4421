// vigie doctor: checks a centre and its federation, and names the runbook for each problem.
#include <fmt/core.h>
#include <sys/stat.h>
#include <sys/timex.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "config/settings/board_file.hpp"
#include "config/settings/expiries.hpp"
#include "config/settings/named_files.hpp"
#include "config/settings/recipients.hpp"
#include "config/settings/settings.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/protocol/wire.hpp"
#include "nodes/link/curve.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/query/encrypted_device.hpp"
#include "nodes/vigie/query/status_problems.hpp"
#include "nodes/vigie/query/status_source.hpp"

namespace vigie::cli {
namespace fs = std::filesystem;
namespace {

// Checks of `vigie doctor` on a centre's own files. Each returns the fault as a sentence, or an
// empty string if there is none. They change nothing.

/// Why the node could not write to `folder`. The caller may be root, whom permissions do not stop,
/// so they are read and not only tried.
/// @param key_file The node's key. Only its owner can read it, so that is the node's user.
std::string write_fault(const std::filesystem::path& folder,
                        const std::filesystem::path& key_file) {
  const int error = ::access(folder.c_str(), W_OK) == 0 ? 0 : errno;
  if (error == EROFS) return folder.string() + " is on a read-only file system";
  if (error == EPERM) return folder.string() + " is read-only: it is marked immutable";
  struct stat data{};
  struct stat key{};
  if (::stat(folder.c_str(), &data) != 0 || ::stat(key_file.c_str(), &key) != 0) return {};
  if (data.st_uid == key.st_uid) {
    return (data.st_mode & S_IWUSR) != 0
               ? ""
               : folder.string() + " is read-only: its owner has no write permission";
  }
  if (key.st_uid == 0 || (data.st_mode & (S_IWGRP | S_IWOTH)) != 0) return {};
  return folder.string() + " is read-only for the node: it belongs to another user than " +
         key_file.string();
}

/// Why the other centres would refuse a node of `site` that has the key `own`.
/// @param centres The valid node keys of each centre, as a node's Welcome lists them.
std::string node_key_fault(const std::string& site, const PublicKey& own,
                           const std::vector<CentreKeys>& centres) {
  for (const auto& [name, keys] : centres) {
    if (name != site || keys.empty() || std::ranges::contains(keys, own)) continue;
    return "this key of " + site +
           " is revoked or was never confirmed, so the other centres refuse it. Install the key "
           "file whose public key is " +
           link::to_z85(keys.back());
  }
  return {};
}

// The warnings of `vigie doctor` about the protection of patient data. They never change its exit
// code, because an upgraded federation starts with all of these protections off.

/// Empty if the key is valid, and is for the role `board` alone.
std::string board_key_fault(const PublicKey& bytes, const Directory& directory, UtcTime now) {
  const Key* key = directory.key_with(bytes);
  if (!key) return "is not in the directory";
  if (!key->is_good(now)) return "is revoked or outside its dates";
  const Person* person = directory.person(key->person);
  const bool is_board = person && person->roles == Set<Role>::of(Role::board);
  return is_board ? "" : "must belong to a person whose only role is board";
}

/// One for each of need_to_know, keep_closed and second_factor that is not set.
std::vector<StatusProblem> privacy_rule_warnings(const Rules& rules) {
  std::vector<StatusProblem> all;
  if (!rules.need_to_know) {
    all.push_back(
        {"need_to_know is off: every reader, administrator and observer can see every "
         "patient",
         "ops/docs/runbook-upgrade.md#turn-on-need-to-know-access"});
  }
  if (rules.keep_closed == 0) {
    all.push_back({"keep_closed is not set: closed exams are kept for ever",
                   "ops/docs/runbook-upgrade.md#set-a-retention-period"});
  }
  if (!rules.second_factor) {
    all.push_back({"second_factor is off: a password is enough to log in at a board",
                   "ops/docs/runbook-upgrade.md#require-a-second-factor"});
  }
  return all;
}

std::optional<StatusProblem> encryption_warning(const std::filesystem::path& data_dir,
                                                DeviceEncryption encryption) {
  if (encryption == DeviceEncryption::encrypted) return std::nullopt;
  const char* finding = encryption == DeviceEncryption::plain
                            ? " is not on an encrypted device (dm-crypt)"
                            : " may not be on an encrypted device: it has no block device to check";
  return StatusProblem{data_dir.string() + finding + ", and it holds patient data unencrypted",
                       "ops/docs/install.md#encrypt-the-data-device"};
}

/// Warns unless the board of that settings file has a key with which it can replicate accounts.
/// @param directory nullptr: no centre has answered, and only the files are checked.
std::optional<StatusProblem> board_key_warning(const std::filesystem::path& board_file,
                                               const Directory* directory, UtcTime now) {
  const auto warning = [](std::string what) {
    return StatusProblem{std::move(what), "ops/docs/runbook-upgrade.md#give-each-board-a-key"};
  };
  const auto board = settings::load_board(board_file);
  if (!board) return warning("cannot check the board's key: " + board.error().what);
  if (board->key_file.empty()) {
    return warning(board_file.string() +
                   " has no key_file: accounts exist on this board only, and its logins are not in "
                   "the audit trail");
  }
  const auto key = link::read_public_key_file(board->key_file.string());
  if (!key) return warning("cannot check the board's key: " + key.error().what);
  const std::string fault = directory ? board_key_fault(*key, *directory, now) : "";
  if (fault.empty()) return std::nullopt;
  return warning("the board's key " + board->key_file.string() + ' ' + fault);
}

constexpr const char* installed_site = "/etc/vigie/site.toml";
constexpr const char* installed_manual = "/usr/share/doc/vigie";

/// What was looked at: what is well, and what is not.
struct Findings {
  std::vector<std::string> fine;
  std::vector<StatusProblem> troubles, warnings;
  std::vector<fs::path> site_files;    ///< of the centres on this machine
  std::optional<Directory> directory;  ///< the federation's, if a centre has answered

  void judge(bool is_fine, const std::string& good, StatusProblem bad) {
    is_fine ? fine.push_back(good) : troubles.push_back(std::move(bad));
  }
};

void check_disk(Findings& out, const settings::SiteSettings& site) {
  std::error_code error;
  const fs::space_info space = fs::space(site.data_dir, error);
  if (error) {
    out.troubles.push_back({site.data_dir.string() + ": " + error.message() +
                                ". A node that has lost its data directory must rejoin",
                            "ops/docs/runbook-rejoin.md"});
    return;
  }
  if (const std::string fault = write_fault(site.data_dir, site.key_file); !fault.empty()) {
    out.troubles.push_back({fault, "ops/docs/runbook-disk-full.md#read-only-data-directory"});
    return;
  }
  const std::uintmax_t percent = space.capacity == 0 ? 0 : space.available * 100 / space.capacity;
  const std::string words =
      std::to_string(percent) + " % free for " + fs::absolute(site.data_dir).string();
  out.fine.push_back("disk: writable, " + words);  // the list of problems judges the space
}

void check_encryption(Findings& out, const settings::SiteSettings& site) {
  std::error_code error;
  const fs::path folder = fs::canonical(site.data_dir, error);
  if (error) return;  // check_disk() has reported it
  if (const auto warning = encryption_warning(folder, encryption_of(folder))) {
    return out.warnings.push_back(*warning);
  }
  out.fine.push_back("encryption: " + folder.string() + " is on an encrypted device");
}

void check_clock(Findings& out) {
  timex clock{};
  const bool is_synchronised = ::adjtimex(&clock) != TIME_ERROR && (clock.status & STA_UNSYNC) == 0;
  out.judge(is_synchronised, "clock: synchronised with a time server",
            {"this machine's clock is not synchronised (see timedatectl)",
             "ops/docs/runbook-alerts.md#vigieclockwrong"});
}

/// As `vigie backup` leaves it beside the data folder.
void check_backup(Findings& out, const settings::SiteSettings& site) {
  constexpr std::int64_t hours_max = 26;
  std::int64_t made = 0;
  std::ifstream(site.data_dir.string() + ".backup") >> made;
  const std::int64_t hours = (utc_now().value / 1000 - made) / 3600;
  const std::string words = made == 0 ? "this centre has no backup yet"
                                      : "last backup " + std::to_string(hours) + " hours ago";
  out.judge(made != 0 && hours < hours_max, words, {words, "ops/docs/runbook-backup.md"});
}

/// By the folder, because the node may be down, or another centre may answer for the federation.
void check_local_room(Findings& out, const settings::SiteSettings& site) {
  const fs::path folder = settings::local_room_dir(site.data_dir);
  if (std::error_code error; !fs::exists(folder, error)) return;
  out.warnings.push_back({folder.string() +
                              " is a local room that is not handed over yet. Its exams may exist "
                              "nowhere else: do not move or delete it",
                          "ops/docs/runbook-working-alone.md"});
}

void check_recipients(Findings& out, const settings::SiteSettings& site) {
  const auto routes = settings::load_routes(site);
  if (!routes) return;
  const auto faults = settings::recipient_faults(site.feeds, site.site, *routes);
  for (const settings::RecipientFault& fault : faults) {
    out.troubles.push_back({site.site + ": " + fault.text, "ops/docs/hl7-results.md#recipients"});
  }
  if (faults.empty())
    out.fine.push_back("recipients: the settings file of " + site.site + " matches the directory");
}

/// In a folder of `vigie init`, the centres' settings are beside the client file.
void check_recipients_nearby(Findings& out, const Globals& globals) {
  const auto place = open_place(globals);
  if (!place) return;
  for (const settings::Centre& centre : place->client.centres) {
    const fs::path file = place->folder() / centre.site / "site.toml";
    const auto site = settings::load_site(file);
    if (!site) continue;
    out.site_files.push_back(file);
    check_recipients(out, *site);
  }
}

/// From the files, because a stopped node or board reports nothing.
void check_certificates(Findings& out, const settings::SiteSettings& site, const fs::path& file) {
  auto ending = settings::expiries(site.feeds, utc_now());
  const auto board = settings::load_board(file.parent_path() / "board.toml");
  if (const auto own = board ? settings::certificate_in(board->certificate) : std::nullopt)
    ending.push_back({expiry_warning(*own, utc_now()), own->ends <= utc_now()});
  for (const auto& [text, has_ended] : ending) {
    auto& group = has_ended ? out.troubles : out.warnings;
    if (!text.empty()) group.push_back({text, "ops/docs/runbook-alerts.md#vigiecertificateends"});
  }
}

/// What only this machine knows. @return Its settings, if they can be read.
std::optional<settings::SiteSettings> check_machine(Findings& out, const fs::path& file) {
  const auto site = settings::load_site(file);
  if (!site) {
    out.troubles.push_back({site.error().what, "ops/docs/install.md"});
    return std::nullopt;
  }
  out.fine.push_back("settings: " + file.string() + ", centre " + site->site);
  out.site_files.push_back(file);
  const std::string fault = settings::file_fault(site->key_file, settings::FileKind::secret);
  out.judge(fault.empty(), "key file: " + site->key_file.string() + " is readable and private",
            {site->key_file.string() + ": " + fault, "ops/docs/install.md"});
  check_disk(out, *site);
  check_encryption(out, *site);
  check_local_room(out, *site);
  check_certificates(out, *site, file);
  check_recipients(out, *site);
  check_clock(out);
  check_backup(out, *site);
  return *site;
}

/// Without a centre that has the directory, the client file is the best evidence.
void check_pinned_key(Findings& out, const settings::SiteSettings& site, const Place& place) {
  const auto own = link::read_public_key_file(site.key_file.string());
  for (const settings::Centre& centre : place.client.centres) {
    if (!own || centre.site != site.site || centre.key == *own) continue;
    out.troubles.push_back({site.key_file.string() + " is not the key that " + place.file.string() +
                                " has for " + site.site + "; one of them is outdated",
                            "ops/docs/runbook-keys.md#a-centres-key-is-refused"});
  }
}

void check_node_key(Findings& out, const settings::SiteSettings& site, const Place& place,
                    const Welcome& welcome) {
  const auto is_own = [&](const CentreKeys& centre) { return centre.site == site.site; };
  if (std::ranges::none_of(welcome.centres, is_own)) return check_pinned_key(out, site, place);
  const auto own = link::read_public_key_file(site.key_file.string());
  if (!own) return;  // check_machine() has reported it
  const std::string fault = node_key_fault(site.site, *own, welcome.centres);
  out.judge(
      fault.empty(), "key: valid in the directory of " + welcome.site_name,
      {site.key_file.string() + ": " + fault, "ops/docs/runbook-keys.md#a-centres-key-is-refused"});
}

/// @param site This machine's centre, if it is one. @return 0, or the exit code without service.
int check_federation(Findings& out, const Globals& globals,
                     const std::optional<settings::SiteSettings>& site) {
  auto place = open_place(globals);
  if (!place) {
    out.troubles.push_back({"cannot ask the centres: " + place.error().what,
                            "ops/docs/runbook-alerts.md#first-steps"});
    return configuration;
  }
  auto& centres = place->client.centres;
  std::stable_partition(centres.begin(), centres.end(), [&](const settings::Centre& centre) {
    return site && centre.site == site->site;
  });
  auto source = ask_status(globals, *place, {});
  if (!source) {
    out.troubles.push_back({"cannot ask the centres: " + source.error().what,
                            "ops/docs/runbook-alerts.md#vigienodedown"});
    if (site) check_pinned_key(out, *site, *place);
    return unavailable;
  }
  const replies::Status& status = source->status;
  const CentreSource& shared = source->freshest();
  if (site) check_node_key(out, *site, *place, shared.client->welcome());
  const auto is_out = [](const replies::CentreStatus& row) { return !is_in_service(row); };
  if (status.in_service && std::ranges::none_of(status.sites, is_out)) {
    out.fine.push_back(fmt::format("centres: {0} of {0} in service, according to {1}",
                                   status.sites.size(), status.served_by));
  }
  (void)add_problems(globals, *source);  // a failure is in the list
  const ProblemLines listed = problem_lines(status);
  out.troubles.insert(out.troubles.end(), listed.to_do.begin(), listed.to_do.end());
  out.troubles.insert(out.troubles.end(), listed.troubles.begin(), listed.troubles.end());
  out.warnings.insert(out.warnings.end(), listed.warnings.begin(), listed.warnings.end());
  auto directory = fetch_directory(globals, *shared.client, false);
  if (directory) {
    out.directory = std::move(*directory);
  } else if (status.in_service) {
    out.warnings.push_back({"cannot check the privacy settings: the directory could not be read (" +
                                std::string(errc_name(directory.error().code)) + ')',
                            "ops/docs/security.md"});
  }
  return shared.status.in_service ? int{Exit::ok} : int{unavailable};
}

/// A centre's board.toml is beside its site.toml.
void check_privacy(Findings& out) {
  const Directory* directory = out.directory ? &*out.directory : nullptr;
  if (directory) {
    const auto unset = privacy_rule_warnings(directory->rules);
    out.warnings.insert(out.warnings.end(), unset.begin(), unset.end());
    if (unset.empty()) {
      out.fine.push_back("privacy: need-to-know access, a second factor, closed exams kept for " +
                         std::to_string(directory->rules.keep_closed) + " days");
    }
  }
  for (const fs::path& site_file : out.site_files) {
    const fs::path board = site_file.parent_path() / "board.toml";
    if (std::error_code error; !fs::exists(board, error)) continue;
    const auto warning = board_key_warning(board, directory, utc_now());
    if (warning) out.warnings.push_back(*warning);
  }
}

/// Appends `problems` to `text`, each with the path of its page. @return The same as JSON.
Json list_problems(const std::vector<StatusProblem>& problems, const char* label,
                   std::string& text) {
  const fs::path manual = fs::exists(installed_manual) ? installed_manual : "";
  Json rows = Json::array();
  for (const auto& [what, page] : problems) {
    rows.push_back({{"what", what}, {"page", page}});
    text += label + what + "\n         see " + (manual / page).string() + '\n';
  }
  return rows;
}

int examine(const Globals& globals, std::string file) {
  Findings out;
  if (file.empty() && fs::exists(installed_site)) file = installed_site;
  if (file.empty()) check_recipients_nearby(out, globals);
  const int code =
      check_federation(out, globals, file.empty() ? std::nullopt : check_machine(out, file));
  check_privacy(out);
  std::string text;
  for (const std::string& what : out.fine) text += "ok       " + what + '\n';
  Json answer = {{"ok", out.troubles.empty()}, {"fine", out.fine}};
  answer["troubles"] = list_problems(out.troubles, "problem  ", text);
  answer["warnings"] = list_problems(out.warnings, "warning  ", text);
  text.pop_back();
  tell(globals, answer, text);
  return code != Exit::ok || out.troubles.empty() ? code : int{try_again};
}

}  // namespace

void add_doctor(CLI::App& app, Globals& globals, int& code) {
  auto file = std::make_shared<std::string>();
  auto* subcommand = app.add_subcommand(
      "doctor",
      "check the federation, and name the runbook for each problem\nOn a centre's machine, also "
      "checks its settings, key, data directory, clock, certificates, recipients and backup. "
      "Warns of each protection of patient data that is off. Changes nothing. Exits 0 if healthy, "
      "75 if there is a problem, 69 without service.");
  subcommand->add_option(
      "SITE.toml", *file,
      std::string("the node's settings (default: ") + installed_site + ", if it exists)");
  subcommand->callback([&globals, &code, file] { code = examine(globals, *file); });
}

}  // namespace vigie::cli
