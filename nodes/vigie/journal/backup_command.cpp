// vigie backup DIR FILE --to PUBLIC: a consistent copy of a node's journal, signed with the node's
// key and encrypted to the backup key. The node may keep running.
#include <algorithm>
#include <iostream>

#include "messages/support/timestamps.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/common/public_key_argument.hpp"
#include "nodes/vigie/journal/backup_records.hpp"
#include "nodes/vigie/journal/centre_keys.hpp"
#include "nodes/vigie/journal/encrypted_stream.hpp"
#include "nodes/vigie/journal/journal_folder.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view ending = ".vigie-backup";

struct BackupFlags {
  std::string dir, file, to, sign_with;
  std::size_t keep = 0;  ///< 0: all
};

/// The key of --sign-with, or else of the settings that name `data`. Without either the backup is
/// unsigned, which is better than none.
Result<std::optional<link::KeyPair>> signing_key(const BackupFlags& flags, const fs::path& data) {
  std::string file = flags.sign_with;
  if (file.empty()) {
    const auto site = settings_of_data(data);
    if (!site) return std::optional<link::KeyPair>();
    file = site->key_file.string();
  }
  const auto keys = link::read_key_file(file);
  if (!keys) return keys.error();
  return std::optional(*keys);
}

/// "lyon-20261224T043000Z.vigie-backup": by name they are in the order of their time.
std::string file_name_of(const std::string& site, UtcTime now) {
  std::string stamp = support::iso_utc(now).substr(0, 19);
  std::erase_if(stamp, [](char c) { return c == '-' || c == ':'; });
  return site + '-' + stamp + 'Z' + std::string(ending);
}

/// Removes the oldest of `site` until `keep` are left.
void remove_old(const fs::path& folder, const std::string& site, std::size_t keep) {
  std::vector<fs::path> all;
  std::error_code ignored;
  const std::size_t length = file_name_of(site, utc_now()).size();
  for (const auto& file : fs::directory_iterator(folder, ignored)) {
    const std::string name = file.path().filename();
    const bool is_one = name.starts_with(site + "-") && name.ends_with(ending);
    if (is_one && name.size() == length) all.push_back(file.path());
  }
  std::ranges::sort(all);
  for (; all.size() > keep; all.erase(all.begin())) fs::remove(all.front(), ignored);
}

/// For the node, which shows when the last backup was made, and watches the space in its folder.
void leave_mark(const fs::path& data, UtcTime now, const fs::path& backup) {
  const std::string folder = fs::absolute(backup).parent_path();
  const auto written = files::replace(data.string() + ".backup",
                                      std::to_string(now.value / 1000) + '\n' + folder + '\n',
                                      {.permissions = fs::perms(0644)});
  if (written) return;
  std::cerr << "vigie: " << written.error().what
            << ". The backup is valid, but the node's metrics will not show it\n";
}

Result<BackupHead> write_to(const fs::path& place, const PublicKey& to,
                            const storage::Journal& journal, UtcTime now,
                            const std::optional<link::KeyPair>& node_key) {
  files::NewFile file;
  if (auto begun = file.begin(place); !begun) return begun.error();
  StreamEncryptor sealer(file.out(), to);
  const auto encrypt = [&](std::string_view bytes) -> Result<void> {
    if (is_stopped()) return Error{Errc::stopping, "interrupted: no backup was made"};
    sealer.add(bytes);
    if (file.out()) return {};
    return Error{Errc::io_error, place.string() + ": cannot be written. Is the disk full?"};
  };
  auto head = write_backup(journal, now, encrypt, node_key);
  if (!head) return head;
  sealer.finish();
  if (auto committed = file.commit(); !committed) return committed.error();
  return head;
}

int back_up(const Globals& globals, const BackupFlags& flags) {
  catch_signals();
  const auto to = public_key_argument("--to", flags.to);
  if (!to) return complain(to.error());
  const auto folder = journal_folder(flags.dir);
  if (!folder) return complain(folder.error());
  const auto node_key = signing_key(flags, *folder);
  if (!node_key) return complain(node_key.error());
  const auto journal = open_journal_folder(flags.dir);
  if (!journal) return complain(journal.error());
  if (const auto left = (*journal)->value("superseded"); left && !left->value_or("").empty()) {
    return complain({Errc::quarantined,
                     "no backup was made: the federation was recovered without "
                     "this centre, so its data is out of date"});
  }
  const UtcTime now = utc_now();
  const std::string site = (*journal)->recovered().identity.site;
  std::error_code error;
  const bool is_folder = fs::is_directory(flags.file, error);
  if (flags.keep > 0 && !is_folder) {
    return complain({Errc::bad_value, "--keep: " + flags.file + " is not a directory"});
  }
  if (const auto fine = verify_journal(**journal); !fine) {
    return damaged(globals, {fine.error().code, "no backup was made: " + fine.error().what});
  }
  fs::path place = flags.file;
  if (is_folder) place /= file_name_of(site, now);
  const auto head = write_to(place, *to, **journal, now, *node_key);
  if (!head) return complain(head.error());
  leave_mark(*folder, now, place);
  if (flags.keep > 0) remove_old(flags.file, site, flags.keep);
  if (!head->signer) {
    std::cerr << "vigie: warning: the backup is not signed, because no valid site.toml names "
              << folder->string() << " as its data_dir. Pass --sign-with and the node's key file\n";
  }
  if (const std::string local = local_work_text(*folder); !local.empty()) {
    std::cerr << "vigie: warning: the backup lacks " << local
              << ". Make another backup after the centre has returned\n";
  }
  const std::uintmax_t bytes = fs::file_size(place);
  tell(globals,
       {{"file", place.string()},
        {"federation", head->of.federation},
        {"site", site},
        {"index", head->last.value},
        {"at", now.value},
        {"bytes", bytes},
        {"signer", head->signer ? link::to_z85(*head->signer) : ""}},
       place.string() + ": " + site + " up to index " + std::to_string(head->last.value) + ", " +
           moment_text(now) + ", " + std::to_string(bytes) + " bytes, " +
           (head->signer ? "signed" : "NOT SIGNED") + ", encrypted to " + link::to_z85(*to));
  return Exit::ok;
}

}  // namespace

void add_backup(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "backup",
      "write a signed, encrypted backup of a node's data\nThe node may be running. Its data is "
      "verified first. See ops/docs/runbook-backup.md.");
  auto* flags = set_handler(*subcommand, globals, code, back_up);
  add_required(*subcommand, "DIR", flags->dir, data_dir_help);
  add_required(*subcommand, "FILE", flags->file,
               "file to create (exit 73 if it exists), or a directory in which to create a file "
               "named after the centre and the time");
  add_required(*subcommand, "--to", flags->to,
               "public key to encrypt to: 40 characters, or a file that contains them");
  subcommand->add_option("--sign-with", flags->sign_with,
                         "the node's key file (default: key_file of the site.toml beside the data "
                         "directory, or of /etc/vigie/site.toml)");
  subcommand
      ->add_option("--keep", flags->keep, "keep only this many of the centre's backups in FILE")
      ->check(CLI::Range(1, 10000));
}

}  // namespace vigie::cli
