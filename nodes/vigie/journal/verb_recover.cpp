// vigie recover DIR: the majority is lost for good, and this centre goes on alone. Says first what
// may be missing, and has the lost centres named by whoever decides it.
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <charconv>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <random>
#include <sstream>

#include "config/settings/values.hpp"
#include "messages/codec/stored_reports_codec.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/journal/journal_folder.hpp"
#include "nodes/vigie/journal/single_node_recovery.hpp"
#include "storage/rocks/rocks_journal.hpp"

namespace vigie::cli {
namespace {

struct RecoverFlags {
  std::string dir, key;
  std::vector<std::string> lost;
};

std::string joined(const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names) text += (text.empty() ? "" : ", ") + name;
  return text.empty() ? "none" : text;
}

/// What is known here, and what nothing proves. To standard error: it is for who decides.
void tell_what_may_be_lost(const storage::Journal& journal, const room::Room& room) {
  const storage::Recovered& found = journal.recovered();
  const std::string& site = found.identity.site;
  std::map<std::string, std::string> open;
  std::size_t count = 0;
  for (const auto& [id, slot] : room.state().exams().slots()) {
    open[std::string(name_of(slot.record.state))] += " " + exam_number(room.directory(), id);
    ++count;
  }
  const auto kept = journal.value(codec::kept_value);
  const std::size_t reports =
      kept && *kept ? codec::decode_kept(**kept).reports.size() : std::size_t{0};
  std::ostream& out = std::cerr;
  out << site << " of " << found.identity.federation << " has all up to index "
      << found.last_index.value << ", " << moment_text(room.state().utc())
      << ".\nNothing proves that the others had not taken more after it: requests and reports of "
         "after that moment may be lost.\nOpen here: "
      << count << " exams\n";
  for (const auto& [state, numbers] : open) out << "  " << state << ":" << numbers << '\n';
  out << "Signed and on this disk only: " << reports
      << " reports, which the node hands in once it runs (vigie journal kept)\n"
      << "Lost for good, if this centre goes on alone: "
      << joined(other_centres(room.directory(), site))
      << ". Their folders will be refused for ever.\n";
}

/// A centre a word, from flags or from whoever sits there.
Result<void> confirm(const RecoverFlags& flags, std::vector<std::string> lost) {
  std::vector<std::string> named = flags.lost;
  if (named.empty() && !lost.empty()) {
    if (!::isatty(STDIN_FILENO)) {
      return bad_value("nothing was changed. Name each centre that is lost: --lost NAME");
    }
    std::cerr << "Is one of them only cut off, or switched off? Then stop here (Ctrl-C).\n"
                 "Type the names of the lost centres: "
              << std::flush;
    std::string line;
    std::getline(std::cin, line);
    std::replace(line.begin(), line.end(), ',', ' ');
    std::istringstream words(line);
    for (std::string word; words >> word;) named.push_back(word);
  }
  std::ranges::sort(named);
  std::ranges::sort(lost);
  if (named == lost) return {};
  return bad_value("nothing was changed: lost are " + joined(lost) + ", named were " +
                   joined(named));
}

/// Says how things stand, and has it confirmed. Changes nothing.
Result<void> decide(const storage::Journal& journal, const RecoverFlags& flags) {
  const auto replayed = replay_silently(journal);
  if (!replayed) return replayed.error();
  tell_what_may_be_lost(journal, replayed->room);
  return confirm(flags,
                 other_centres(replayed->room.directory(), journal.recovered().identity.site));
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
  std::optional<PublicKey> key;
  if (!flags.key.empty()) {
    const auto read = settings::parse_public_key(flags.key);
    if (!read) return complain(bad_value("--node-key: a public key is 40 signs"));
    key = *read;
  }
  const auto folder = journal_folder(flags.dir);
  if (!folder) return complain(folder.error());
  const auto seen = open_journal_folder(flags.dir);
  if (!seen) return complain(seen.error());
  if (const auto sure = decide(**seen, flags); !sure) return complain(sure.error());
  // From here on no node can begin with it. Opened before, it would count as used.
  const auto journal = storage::open_rocks(folder->string(), storage::OpenMode::write,
                                           (*seen)->recovered().identity);
  if (!journal && journal.error().code == Errc::locked) {
    return complain({Errc::locked, folder->string() + ": its node runs. Stop it first"});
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
  auto batch = survivor.go_on(*known, std::random_device{}(), key);
  if (!batch) return complain(batch.error());
  if (const auto written = (*journal)->write(*batch); !written) return complain(written.error());
  const std::string generation = to_text(*batch->generation);
  tell(globals,
       {{"federation", found.identity.federation},
        {"site", found.identity.site},
        {"generation", generation},
        {"index", (*journal)->last_index().value},
        {"lost", lost}},
       found.identity.site + " is the only centre of " + found.identity.federation +
           " now, generation " + generation +
           ". Start its node.\nEach lost centre comes back with an empty folder, one after the "
           "other: start it, then `vigie site promote NAME`.");
  return Exit::ok;
}

}  // namespace

void add_recover(CLI::App& app, Globals& globals, int& code) {
  auto flags = std::make_shared<RecoverFlags>();
  auto* verb = app.add_subcommand(
      "recover",
      "go on with one centre when the majority is lost for good\nOn its machine, its node stopped. "
      "Says what may be lost, and has the lost centres named before anything changes: what they "
      "still hold is refused afterwards. ops/docs/runbook-backup.md");
  verb->add_option("DIR", flags->dir, "data folder of the survivor, or what `vigie restore` made")
      ->required();
  verb->add_option("--lost", flags->lost, "a centre that is lost; once for each, instead of typing")
      ->allow_extra_args(false);
  verb->add_option("--node-key", flags->key,
                   "the centre's new public key, if its old one is lost as well");
  verb->callback([&globals, &code, flags] { code = recover(globals, *flags); });
}

}  // namespace vigie::cli
