// vigie restore FILE DIR --key SECRET: a backup becomes a data folder again. No node serves with
// it, since no guard file knows it (design D16), until `vigie recover` makes a federation of it.
#include <CLI/CLI.hpp>
#include <fstream>
#include <nlohmann/json.hpp>
#include <random>

#include "config/settings/settings.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/journal/backup_records.hpp"
#include "nodes/vigie/journal/encrypted_stream.hpp"
#include "nodes/vigie/journal/journal_folder.hpp"
#include "storage/rocks/rocks_journal.hpp"

namespace vigie::cli {
namespace {

namespace fs = std::filesystem;

struct RestoreFlags {
  std::string file, dir, key, settings;
};

/// A folder beside `place`, gone with this unless it is moved there.
class FreshFolder {
 public:
  explicit FreshFolder(const fs::path& place) : name_(place.string() + ".XXXXXX") {
    if (::mkdtemp(name_.data()) == nullptr) name_.clear();
  }
  ~FreshFolder() {
    std::error_code ignored;
    if (!name_.empty()) fs::remove_all(name_, ignored);
  }
  FreshFolder(const FreshFolder&) = delete;
  FreshFolder& operator=(const FreshFolder&) = delete;
  const std::string& name() const { return name_; }
  Result<void> move_to(const fs::path& place) {
    std::error_code error;
    fs::rename(name_, place, error);  // an empty folder gives way
    if (error) return Error{Errc::io_error, place.string() + ": " + error.message()};
    name_.clear();
    return {};
  }

 private:
  std::string name_;
};

InstanceId draw_instance() {
  std::random_device random;
  const auto draw = [&] { return std::uint64_t{random()} << 32 | random(); };
  return {draw(), draw() | 1};
}

Result<BackupHead> read_backup(const std::string& file, const link::KeyPair& keys,
                               BackupReader::Open open) {
  std::ifstream in(file, std::ios::binary);
  if (!in) return Error{Errc::not_found, file + ": cannot be opened"};
  BackupReader reader(std::move(open));
  const auto opened = open_sealed(in, keys, [&](std::string_view bytes) -> Result<void> {
    if (is_stopped()) return Error{Errc::stopping, "stopped: nothing was restored"};
    return reader.take(bytes);
  });
  auto head = opened ? reader.finish() : Result<BackupHead>{opened.error()};
  if (!head) return Error{head.error().code, file + ": " + head.error().what};
  return head;
}

/// Whose folder it is to be: with settings theirs, since all centres have the same room.
Result<storage::Identity> identity_for(const BackupHead& head, const RestoreFlags& flags) {
  storage::Identity identity = head.of;
  identity.instance = draw_instance();
  if (flags.settings.empty()) return identity;
  const auto settings = settings::load_site(flags.settings);
  if (!settings) return settings.error();
  if (settings->federation != identity.federation) {
    return Error{Errc::foreign_folder, "it is of federation " + identity.federation + ", " +
                                           flags.settings + " of " + settings->federation};
  }
  identity.site = settings->site;
  return identity;
}

Result<void> check_free(const fs::path& place) {
  std::error_code error;
  if (!fs::exists(place, error) || (fs::is_directory(place, error) && fs::is_empty(place, error))) {
    return {};
  }
  return Error{Errc::locked, place.string() + ": is there already. Nothing was written"};
}

Result<BackupHead> restore_to(const fs::path& place, const link::KeyPair& keys,
                              const RestoreFlags& flags) {
  if (auto is_free = check_free(place); !is_free) return is_free.error();
  // All of it is read before anything is written.
  auto seen = read_backup(flags.file, keys, [&](const BackupHead& head) {
    const auto identity = identity_for(head, flags);
    return identity ? Result<storage::Journal*>{nullptr} : identity.error();
  });
  if (!seen) return seen;
  FreshFolder fresh(place);
  if (fresh.name().empty()) return Error{Errc::io_error, place.string() + ": cannot be made"};
  std::unique_ptr<storage::Journal> journal;
  auto head = read_backup(flags.file, keys, [&](const BackupHead& of) -> Result<storage::Journal*> {
    const auto identity = identity_for(of, flags);
    if (!identity) return identity.error();
    auto made = storage::open_rocks(fresh.name(), storage::OpenMode::write, *identity);
    if (!made) return made.error();
    journal = std::move(*made);
    return journal.get();
  });
  if (!head) return head;
  if (auto fine = verify_journal(*journal); !fine) return fine.error();
  journal.reset();
  if (auto moved = fresh.move_to(place); !moved) return moved.error();
  return head;
}

int restore(const Globals& globals, const RestoreFlags& flags) {
  catch_signals();
  const auto keys = link::read_key_file(flags.key);
  if (!keys) return complain(keys.error());
  const fs::path place = fs::path(flags.dir + "/").lexically_normal().parent_path();
  const auto head = restore_to(place, *keys, flags);
  if (!head) return complain(head.error());
  tell(globals,
       {{"dir", place.string()},
        {"federation", head->of.federation},
        {"site", head->of.site},
        {"index", head->last.value},
        {"at", head->made.value}},
       place.string() + ": what " + head->of.site + " knew on " + moment_text(head->made) +
           ", up to index " + std::to_string(head->last.value) +
           ", read again and sound.\nNo node serves with it yet. Have all centres lost their data? "
           "`vigie recover " +
           place.string() +
           "` goes on from here.\nIs a majority of them up? They have all of this and more: "
           "runbook-rejoin.md, with an empty folder.");
  return Exit::ok;
}

}  // namespace

void add_restore(CLI::App& app, Globals& globals, int& code) {
  auto flags = std::make_shared<RestoreFlags>();
  auto* verb = app.add_subcommand(
      "restore",
      "make a data folder of a backup\nAll of the file is checked before anything is written. The "
      "folder is to look at, or for `vigie recover`. ops/docs/runbook-backup.md");
  verb->add_option("FILE", flags->file, "what `vigie backup` made")->required();
  verb->add_option("DIR", flags->dir, "data folder to make; an empty one may be there")->required();
  verb->add_option("--key", flags->key, "secret key file that it was made for")->required();
  verb->add_option(
      "--for", flags->settings,
      "site.toml of the centre that is to have it: any centre's backup will do, but of "
      "its federation");
  verb->callback([&globals, &code, flags] { code = restore(globals, *flags); });
}

}  // namespace vigie::cli
