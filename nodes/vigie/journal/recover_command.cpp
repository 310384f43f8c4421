// vigie recover DIR: makes this centre the only voter after the majority is lost for good. It first
// checks the node's key, prints what may be missing, and has the operator name the lost centres.
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <iostream>
#include <map>
#include <random>
#include <sstream>

#include "messages/codec/stored_reports_codec.hpp"
#include "messages/support/text.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/common/public_key_argument.hpp"
#include "nodes/vigie/journal/centre_keys.hpp"
#include "nodes/vigie/journal/journal_folder.hpp"
#include "nodes/vigie/journal/single_node_recovery.hpp"
#include "storage/rocks/rocks_journal.hpp"

namespace vigie::cli {
namespace {

struct RecoverFlags {
  std::string dir, key, settings;
  std::vector<std::string> lost;
  bool is_dry_run = false;
};

struct RecoveryPlan {
  RecoveryKeys keys;
  std::vector<std::string> lost;
  std::string losses;  ///< for the operator
};

std::string joined(const std::vector<std::string>& names) {
  return names.empty() ? "none" : support::join(names, ", ");
}

std::string possible_losses(const storage::Journal& journal, const room::Room& room) {
  const storage::Recovered& found = journal.recovered();
  const std::string& site = found.identity.site;
  std::map<std::string, std::string> open;
  std::size_t count = 0;
  for (const auto& [id, slot] : room.state().exams().slots()) {
    const ExamState state = slot.record.state;
    if (state == ExamState::delivered || state == ExamState::closed || is_ended_unread(state)) {
      continue;
    }
    open[std::string(name_of(state))] += " " + exam_number(room.directory(), id);
    ++count;
  }
  const auto stored = journal.value(codec::stored_reports_key);
  const std::size_t reports =
      stored && *stored ? codec::decode_stored_reports(**stored).reports.size() : std::size_t{0};
  std::ostringstream out;
  out << site << " of " << found.identity.federation << " has the log up to index "
      << found.last_index.value << ", " << moment_text(room.state().utc())
      << ".\nOrders and reports acknowledged after that time may be lost.\nNot yet delivered: "
      << count << " exams\n";
  for (const auto& [state, numbers] : open) out << "  " << state << ":" << numbers << '\n';
  out << "Signed reports stored only on this disk: " << reports
      << " (the node forwards them when it starts)\n"
      << "Centres to give up: " << joined(other_centres(room.directory(), site))
      << ". Their data directories will be refused permanently.\n";
  if (is_clock_behind(room.state().utc(), utc_now())) {
    out << "WARNING: this machine's clock (" << moment_text(utc_now())
        << ") is earlier than the log. Set it first, or exam numbers may be issued twice.\n";
  }
  return out.str();
}

/// The operator must name exactly the `lost` centres, with --lost or at the terminal.
Result<void> confirm(const RecoverFlags& flags, std::vector<std::string> lost) {
  std::vector<std::string> named = flags.lost;
  if (named.empty() && !lost.empty()) {
    if (!::isatty(STDIN_FILENO)) {
      return bad_value("nothing was changed. Pass --lost NAME for each lost centre");
    }
    std::cerr << "If one of them is only unreachable or switched off, stop now (Ctrl-C).\n"
                 "To continue, type all their names on one line: "
              << std::flush;
    std::string line;
    std::getline(std::cin, line);
    named = support::split(line, ", \t\r");
  }
  std::ranges::sort(named);
  std::ranges::sort(lost);
  if (named == lost) return {};
  return bad_value("nothing was changed: the centres to give up are " + joined(lost) +
                   ", but you named " + joined(named));
}

/// The keys in this machine's files and on the command line.
Result<LocalKeys> local_keys(const RecoverFlags& flags, const std::filesystem::path& data,
                             const std::string& site_name) {
  LocalKeys local;
  if (!flags.key.empty()) {
    const auto key = public_key_argument("--node-key", flags.key);
    if (!key) return key.error();
    local.wanted = *key;
  }
  std::optional<settings::SiteSettings> site;
  if (flags.settings.empty()) {
    site = settings_of_data(data);
  } else {
    auto named = settings::load_site(flags.settings);
    if (!named) return named.error();
    site = std::move(*named);
  }
  if (!site) return local;
  if (site->site != site_name) {
    return Error{Errc::foreign_folder, "nothing was changed: " + data.string() + " belongs to " +
                                           site_name + ", but the settings are for " + site->site +
                                           ". Restore it again with --for"};
  }
  auto listed = keys_in(*site);
  if (!listed) return listed.error();
  local.listed = std::move(*listed);
  local.key_file = site->key_file.string();
  return local;
}

/// Checks the keys, and finds what is at stake. Changes nothing.
Result<RecoveryPlan> plan_recovery(const storage::Journal& journal, const RecoverFlags& flags,
                                   const std::filesystem::path& data) {
  const std::string& site = journal.recovered().identity.site;
  const auto local = local_keys(flags, data, site);
  if (!local) return local.error();
  const auto replayed = replay_silently(journal);
  if (!replayed) return replayed.error();
  const Directory& directory = replayed->room.directory();
  auto keys = check_recovery_keys(directory, site, *local);
  if (!keys) return keys.error();
  std::string losses = possible_losses(journal, replayed->room);
  if (const std::string work = local_work_text(data); !work.empty()) {
    losses += "Leave in place " + work + ". The node hands them over after the recovery.\n";
  }
  return RecoveryPlan{std::move(*keys), other_centres(directory, site), std::move(losses)};
}

/// One line for each key with which a centre is accepted from now on.
std::string accepted_keys(const Directory& directory) {
  std::string text;
  for (const Site& site : directory.sites) {
    if (site.membership == Membership::removed) continue;
    for (const PublicKey& key : directory.node_keys(site.id)) {
      text += "\n  " + site.name + " = \"" + link::to_z85(key) + '"';
    }
  }
  return text;
}

Result<Generation> newest_known(const storage::Journal& journal) {
  const auto superseded = journal.value("superseded");
  if (!superseded) return superseded.error();
  Generation known;
  const std::string text = superseded->value_or("");
  std::from_chars(text.data(), text.data() + text.size(), known.value);
  return known;
}

int recover(const Globals& globals, const RecoverFlags& flags) {
  const auto folder = journal_folder(flags.dir);
  if (!folder) return complain(folder.error());
  const auto seen = open_journal_folder(flags.dir);
  if (!seen) return complain(seen.error());
  const auto plan = plan_recovery(**seen, flags, *folder);
  if (!plan) return complain(plan.error());
  std::cerr << plan->losses;  // like the question that follows
  for (const std::string& warning : plan->keys.warnings)
    std::cerr << "Warning: " << warning << '\n';
  if (flags.is_dry_run) {
    tell(globals, {{"lost", plan->lost}, {"losses", plan->losses}}, "Nothing was changed.");
    return Exit::ok;
  }
  if (const auto sure = confirm(flags, plan->lost); !sure) return complain(sure.error());
  // From here on no node can begin with it. Opened before, it would count as used.
  const auto journal = storage::open_rocks(folder->string(), storage::OpenMode::write,
                                           (*seen)->recovered().identity);
  if (!journal && journal.error().code == Errc::locked) {
    return complain({Errc::locked, folder->string() + ": in use by a running node. Stop it first"});
  }
  if (!journal) return complain(journal.error());
  auto replayed = replay_silently(**journal);
  if (!replayed) return damaged(globals, replayed.error());
  const auto known = newest_known(**journal);
  if (!known) return complain(known.error());
  const storage::Recovered& found = (*journal)->recovered();
  const std::vector<std::string> lost =
      other_centres(replayed->room.directory(), found.identity.site);
  SingleNodeRecovery survivor(found, std::move(replayed->room), last_term(**journal));
  auto batch = survivor.go_on(*known, std::random_device{}(), utc_now(), plan->keys.new_key);
  if (!batch) return complain(batch.error());
  if (const auto written = (*journal)->write(*batch); !written) return complain(written.error());
  const std::string generation = to_text(*batch->generation);
  tell(globals,
       {{"federation", found.identity.federation},
        {"site", found.identity.site},
        {"generation", generation},
        {"index", (*journal)->last_index().value},
        {"lost", lost}},
       found.identity.site + " is now the only voter of " + found.identity.federation +
           ", generation " + generation +
           ". Start its node.\nThen, for one lost centre at a time: start it with an empty data "
           "directory, and run `vigie site promote NAME`.\nKey files, site.toml and client files "
           "must match these keys:" +
           accepted_keys(survivor.directory()));
  return Exit::ok;
}

}  // namespace

void add_recover(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "recover",
      "continue with one centre after the majority is lost for good\nRun it on that centre's "
      "machine, with the node stopped. It prints what may be lost, and changes nothing until you "
      "name the lost centres. Their data is refused from then on. New exam numbers continue past "
      "any that the lost centres may have issued. See ops/docs/runbook-backup.md.");
  auto* flags = set_handler(*subcommand, globals, code, recover);
  add_required(*subcommand, "DIR", flags->dir,
               "the survivor's data directory, or one from `vigie restore`");
  subcommand
      ->add_option("--lost", flags->lost, "name of a lost centre, instead of the prompt; repeat it")
      ->allow_extra_args(false);
  subcommand->add_flag("--dry-run", flags->is_dry_run, "only print what may be lost");
  subcommand->add_option(
      "--for", flags->settings,
      "the centre's site.toml, whose keys are checked (default: the one beside the "
      "data directory, or /etc/vigie/site.toml)");
  subcommand->add_option(
      "--node-key", flags->key,
      "the centre's new public key (default: the one in key_file of its site.toml)");
}

}  // namespace vigie::cli
