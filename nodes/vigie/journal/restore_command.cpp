// vigie restore FILE DIR --key SECRET: turns a backup into a data directory. It has no rollback
// marker (design D16), so no node serves from it until `vigie recover` has run.
#include <fmt/core.h>

#include <fstream>
#include <iostream>
#include <random>

#include "config/settings/settings.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/common/public_key_argument.hpp"
#include "nodes/vigie/journal/backup_records.hpp"
#include "nodes/vigie/journal/centre_keys.hpp"
#include "nodes/vigie/journal/encrypted_stream.hpp"
#include "nodes/vigie/journal/journal_folder.hpp"
#include "storage/rocks/rocks_journal.hpp"

namespace vigie::cli {
namespace {

namespace fs = std::filesystem;

struct RestoreFlags {
  std::string file, dir, key, settings;
  std::vector<std::string> signers;
  bool requires_signature = false;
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

InstanceId generate_instance_id() {
  std::random_device random;
  const auto random_bits = [&] { return std::uint64_t{random()} << 32 | random(); };
  return {random_bits(), random_bits() | 1};
}

/// The keys of --signer, or else those that the files of --for and -C list.
Result<SignerPolicy> signer_policy(const Globals& globals, const RestoreFlags& flags,
                                   const std::optional<settings::SiteSettings>& site) {
  SignerPolicy policy{{}, "--signer", flags.requires_signature || !flags.signers.empty()};
  for (const std::string& typed : flags.signers) {
    const auto key = public_key_argument("--signer", typed);
    if (!key) return key.error();
    policy.trusted.push_back({"", *key});
  }
  if (!policy.trusted.empty()) return policy;
  policy.source = flags.settings;
  if (site) {
    auto keys = keys_in(*site);
    if (!keys) return keys.error();
    policy.trusted = std::move(*keys);
  }
  if (globals.config.empty()) return policy;
  const auto client = settings::load_client(globals.config);
  if (!client) return client.error();
  for (const settings::Centre& centre : client->centres) {
    policy.trusted.push_back({centre.site, centre.key});
  }
  policy.source += (site ? " or " : "") + globals.config;
  return policy;
}

/// What a restore needs besides the backup itself.
struct RestorePlan {
  std::string file;
  link::KeyPair keys;
  std::optional<settings::SiteSettings> site;  ///< of --for
  SignerPolicy policy;
};

Result<RestorePlan> plan_restore(const Globals& globals, const RestoreFlags& flags) {
  const auto keys = link::read_key_file(flags.key);
  if (!keys) return keys.error();
  RestorePlan plan{flags.file, *keys, {}, {}};
  if (!flags.settings.empty()) {
    auto site = settings::load_site(flags.settings);
    if (!site) return site.error();
    plan.site = std::move(*site);
  }
  auto policy = signer_policy(globals, flags, plan.site);
  if (!policy) return policy.error();
  plan.policy = std::move(*policy);
  return plan;
}

struct CheckedBackup {
  BackupHead head;
  SignerVerdict verdict;
};

Result<CheckedBackup> read_backup(const RestorePlan& plan, BackupReader::Open open) {
  std::ifstream in(plan.file, std::ios::binary);
  if (!in) return Error{Errc::not_found, plan.file + ": cannot be opened"};
  BackupReader reader(std::move(open));
  const auto opened = decrypt_stream(in, plan.keys, [&](std::string_view bytes) -> Result<void> {
    if (is_stopped()) return Error{Errc::stopping, "interrupted: nothing was restored"};
    return reader.take(bytes);
  });
  const auto head = opened ? reader.finish() : Result<BackupHead>{opened.error()};
  const auto verdict =
      head ? check_signer(head->signer, plan.policy) : Result<SignerVerdict>{head.error()};
  if (!verdict) return Error{verdict.error().code, plan.file + ": " + verdict.error().what};
  return CheckedBackup{*head, *verdict};
}

/// The identity of the new directory. Any centre can take it, since all have the same state.
Result<storage::Identity> identity_for(const BackupHead& head, const RestorePlan& plan) {
  storage::Identity identity = head.of;
  identity.instance = generate_instance_id();
  if (!plan.site) return identity;
  if (plan.site->federation != identity.federation) {
    return Error{Errc::foreign_folder, "it is a backup of federation " + identity.federation +
                                           ", but --for names a centre of " +
                                           plan.site->federation};
  }
  identity.site = plan.site->site;
  return identity;
}

Result<void> check_free(const fs::path& place) {
  std::error_code error;
  if (!fs::exists(place, error) || (fs::is_directory(place, error) && fs::is_empty(place, error))) {
    return {};
  }
  return Error{Errc::locked, place.string() + ": already exists. Nothing was written"};
}

Result<CheckedBackup> restore_to(const fs::path& place, const RestorePlan& plan) {
  if (auto is_free = check_free(place); !is_free) return is_free.error();
  // The first pass writes nothing. The second checks again, in case the file was replaced.
  auto seen = read_backup(plan, [&](const BackupHead& head) {
    const auto identity = identity_for(head, plan);
    return identity ? Result<storage::Journal*>{nullptr} : identity.error();
  });
  if (!seen) return seen;
  FreshFolder fresh(place);
  if (fresh.name().empty()) return Error{Errc::io_error, place.string() + ": cannot be created"};
  std::unique_ptr<storage::Journal> journal;
  auto backup = read_backup(plan, [&](const BackupHead& head) -> Result<storage::Journal*> {
    const auto identity = identity_for(head, plan);
    if (!identity) return identity.error();
    auto made = storage::open_rocks(fresh.name(), storage::OpenMode::write, *identity);
    if (!made) return made.error();
    journal = std::move(*made);
    return journal.get();
  });
  if (!backup) return backup;
  if (auto fine = verify_journal(*journal); !fine) return fine.error();
  journal.reset();
  if (auto moved = fresh.move_to(place); !moved) return moved.error();
  return backup;
}

int restore(const Globals& globals, const RestoreFlags& flags) {
  catch_signals();
  const auto plan = plan_restore(globals, flags);
  if (!plan) return complain(plan.error());
  const fs::path place = fs::path(flags.dir + "/").lexically_normal().parent_path();
  const auto backup = restore_to(place, *plan);
  if (!backup) return complain(backup.error());
  const BackupHead& head = backup->head;
  const SignerVerdict& verdict = backup->verdict;
  if (!verdict.is_verified) std::cerr << "vigie: warning: " << verdict.text << '\n';
  tell(globals,
       {{"dir", place.string()},
        {"federation", head.of.federation},
        {"site", head.of.site},
        {"index", head.last.value},
        {"at", head.made.value},
        {"signer", head.signer ? link::to_z85(*head.signer) : ""},
        {"signer_verified", verdict.is_verified}},
       fmt::format(
           "{}: restored and verified; backup of {} from {}, up to index {}.\n{}No node can use it "
           "yet. If every centre has lost its data, run `vigie recover {}`.\nIf a majority is "
           "still running, do not: see ops/docs/runbook-rejoin.md.\nAfter a recovery, repeat every "
           "erasure made since the backup: see ops/docs/runbook-erasure.md.",
           place.string(), head.of.site, moment_text(head.made), head.last.value,
           verdict.is_verified ? verdict.text + '\n' : "", place.string()));
  return Exit::ok;
}

}  // namespace

void add_restore(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "restore",
      "create a data directory from a backup\nThe whole file and its signature are checked before "
      "anything is written. The signer must be a centre that the file of --for or -C lists. An "
      "unsigned backup gives a warning. Inspect the result with `vigie journal`, or continue with "
      "`vigie recover`. See ops/docs/runbook-backup.md.");
  auto* flags = set_handler(*subcommand, globals, code, restore);
  add_required(*subcommand, "FILE", flags->file, "file written by `vigie backup`");
  add_required(*subcommand, "DIR", flags->dir, "data directory to create; must be absent or empty");
  add_required(*subcommand, "--key", flags->key, "secret key file that the backup is encrypted to");
  subcommand->add_option(
      "--for", flags->settings,
      "site.toml of the centre to restore; the backup may be from any centre of its "
      "federation");
  subcommand
      ->add_option(
          "--signer", flags->signers,
          "accept only a backup signed by this public key, or the key in this file; may be "
          "repeated")
      ->allow_extra_args(false);
  subcommand->add_flag("--require-signature", flags->requires_signature,
                       "refuse a backup whose signer cannot be verified (exit 77)");
}

}  // namespace vigie::cli
