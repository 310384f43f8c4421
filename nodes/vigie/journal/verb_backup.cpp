// vigie backup DIR FILE --to PUBLIC: all that a centre knows, as it is at one moment, for one key
// to read. Its node may go on.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <fstream>
#include <iostream>
#include <nlohmann/json.hpp>

#include "config/settings/values.hpp"
#include "nodes/vigie/common/atomic_file.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/journal/backup_records.hpp"
#include "nodes/vigie/journal/encrypted_stream.hpp"
#include "nodes/vigie/journal/journal_folder.hpp"

namespace vigie::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view ending = ".vigie-backup";

struct BackupFlags {
  std::string dir, file, to;
  std::size_t keep = 0;  ///< 0: all
};

/// Of 40 signs, or of a file that has its line.
Result<PublicKey> recipient(const std::string& typed) {
  if (const auto key = settings::parse_public_key(typed)) return *key;
  auto read = link::read_public_key_file(typed);
  if (read || read.error().code != Errc::not_found) return read;
  return Error{Errc::bad_value, "--to " + typed +
                                    ": neither a public key, 40 signs in single quotes, nor a file "
                                    "with one (vigie key new)"};
}

/// "lyon-20261224T043000Z.vigie-backup": by name they are in the order of their time.
std::string file_name_of(const std::string& site, UtcTime now) {
  const std::time_t seconds = now.value / 1000;
  std::tm parts{};
  ::gmtime_r(&seconds, &parts);
  char stamp[32];
  std::strftime(stamp, sizeof stamp, "%Y%m%dT%H%M%SZ", &parts);
  return site + "-" + stamp + std::string(ending);
}

/// Removes the oldest of `site` until `keep` are left.
void remove_old(const fs::path& folder, const std::string& site, std::size_t keep) {
  std::vector<fs::path> all;
  std::error_code ignored;
  const std::size_t length = file_name_of(site, {}).size();
  for (const auto& file : fs::directory_iterator(folder, ignored)) {
    const std::string name = file.path().filename();
    const bool is_one = name.starts_with(site + "-") && name.ends_with(ending);
    if (is_one && name.size() == length) all.push_back(file.path());
  }
  std::ranges::sort(all);
  for (; all.size() > keep; all.erase(all.begin())) fs::remove(all.front(), ignored);
}

/// For the node, which shows when the last backup was made
/// (vigie_storage_last_backup_timestamp_seconds).
void leave_mark(const fs::path& data, UtcTime now) {
  const std::string mark = data.string() + ".backup", fresh = mark + ".new";
  std::ofstream(fresh) << now.value / 1000 << '\n';
  std::error_code error;
  fs::permissions(fresh, fs::perms(0644), error);
  if (!error) fs::rename(fresh, mark, error);
  if (!error) return;
  std::cerr << "vigie: " << mark << ": " << error.message()
            << ". The backup is good; its node will not show it\n";
}

Result<BackupHead> write_to(const fs::path& place, const PublicKey& to,
                            const storage::Journal& journal, UtcTime now) {
  AtomicFile file;
  if (auto begun = file.begin(place); !begun) return begun.error();
  StreamEncryptor sealer(file.out(), to);
  auto head = write_backup(journal, now, [&](std::string_view bytes) -> Result<void> {
    if (is_stopped()) return Error{Errc::stopping, "stopped: no backup was made"};
    sealer.add(bytes);
    if (file.out()) return {};
    return Error{Errc::io_error, place.string() + ": cannot be written. Is the disk full?"};
  });
  if (!head) return head;
  sealer.finish();
  if (auto kept = file.keep(); !kept) return kept.error();
  return head;
}

int back_up(const Globals& globals, const BackupFlags& flags) {
  catch_signals();
  const auto to = recipient(flags.to);
  if (!to) return complain(to.error());
  const auto folder = journal_folder(flags.dir);
  if (!folder) return complain(folder.error());
  const auto journal = open_journal_folder(flags.dir);
  if (!journal) return complain(journal.error());
  if (const auto left = (*journal)->value("superseded"); left && !left->value_or("").empty()) {
    return complain({Errc::quarantined,
                     "no backup was made: the federation was recovered without "
                     "this centre, and its folder is of before"});
  }
  const UtcTime now = utc_now();
  const std::string site = (*journal)->recovered().identity.site;
  std::error_code error;
  const bool is_folder = fs::is_directory(flags.file, error);
  if (flags.keep > 0 && !is_folder) {
    return complain({Errc::bad_value, "--keep: " + flags.file + " is no folder"});
  }
  if (const auto fine = verify_journal(**journal); !fine) {
    return damaged(globals, {fine.error().code, "no backup was made: " + fine.error().what});
  }
  fs::path place = flags.file;
  if (is_folder) place /= file_name_of(site, now);
  const auto head = write_to(place, *to, **journal, now);
  if (!head) return complain(head.error());
  leave_mark(*folder, now);
  if (flags.keep > 0) remove_old(flags.file, site, flags.keep);
  const std::uintmax_t bytes = fs::file_size(place);
  tell(globals,
       {{"file", place.string()},
        {"federation", head->of.federation},
        {"site", site},
        {"index", head->last.value},
        {"at", now.value},
        {"bytes", bytes}},
       place.string() + ": " + site + " up to index " + std::to_string(head->last.value) + ", " +
           moment_text(now) + ", " + std::to_string(bytes) + " bytes, for " + link::to_z85(*to));
  return Exit::ok;
}

}  // namespace

void add_backup(CLI::App& app, Globals& globals, int& code) {
  auto flags = std::make_shared<BackupFlags>();
  auto* verb = app.add_subcommand("backup",
                                  "write all that a centre knows to a file that one key opens\nThe "
                                  "node may run. What is in its "
                                  "folder is verified first. ops/docs/runbook-backup.md");
  verb->add_option("DIR", flags->dir, "data folder, or the centre's folder")->required();
  verb->add_option(
          "FILE", flags->file,
          "file to make, never overwritten (exit 73); or a folder, for one named by centre "
          "and time")
      ->required();
  verb->add_option(
          "--to", flags->to,
          "public key of who may restore it: 40 signs, or a file with them (vigie key new)")
      ->required();
  verb->add_option("--keep", flags->keep, "leave so many in the folder, the newest")
      ->check(CLI::Range(1, 10000));
  verb->callback([&globals, &code, flags] { code = back_up(globals, *flags); });
}

}  // namespace vigie::cli
