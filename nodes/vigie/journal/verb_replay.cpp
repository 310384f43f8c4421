// vigie journal replay DIR: a node's room built again from its data folder, by the same code that
// built it there, and held against every digest that the federation wrote into its log. With --kpi
// it also counts the figures of the guard, as the node does that applies the same entries. Nothing
// is changed.
#include <fmt/core.h>

#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "actors/core/kpi/measures.hpp"
#include "actors/core/replica/members.hpp"
#include "actors/core/room/invariants.hpp"
#include "actors/core/room/load_room.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/journal/journal_folder.hpp"
#include "nodes/vigie/journal/kpi_table.hpp"

namespace vigie::cli {
namespace {

constexpr std::size_t digests_kept = 4096;  ///< a Checkpoint speaks of an index not long before it
constexpr int differs = 1;

struct Wish {
  std::string dir;
  std::uint64_t to = 0;  ///< 0: to the end
  std::string exam;      ///< number or id; empty: none
  bool with_figures = false;
  bool is_silent = false;
};

Error at_entry(Errc code, LogIndex index, const std::string& what) {
  return {code, "entry " + std::to_string(index.value) + ": " + what};
}

class Replay {
 public:
  Replay(const Globals& globals, const Wish& wish, room::Room room)
      : globals_(globals), wish_(wish), room_(std::move(room)), ends_{room_.archive_end()} {
    if (wish_.with_figures) measures_.begin(room_.state());
    period_ = {next(room_.applied()), room_.applied(), room_.now(), room_.now()};
  }

  /// @errors Errc::wrong_version: of a newer vigied. Errc::program_fault: a broken invariant.
  Result<void> apply(const LogEntry& entry, bool is_last) {
    room::Effects effects;
    if (auto applied = apply_one(entry, effects); !applied) return applied;
    ++entries_;
    if (wish_.with_figures) measure(effects);
    digests_[room_.applied()] = room_.digest();
    if (digests_.size() > digests_kept) digests_.erase(digests_.begin());
    if (ends_.back() != room_.archive_end()) ends_.push_back(room_.archive_end());
    if (wish_.is_silent) return {};
    for (const Event& event : effects.events) show(event);
    // Looks at every record: as often as that costs no more than to apply the entries.
    if (++unchecked_ < room_.state().exams().size() / 4 && !is_last) return {};
    const std::size_t before = std::exchange(unchecked_, 0) - 1;
    const auto broken = room::violations(room_);
    if (broken.empty()) return {};
    const std::string since = " (or one of the " + std::to_string(before) +
                              " entries before it; narrow it down with --to)";
    return at_entry(
        Errc::program_fault, entry.index,
        "broken invariant: " + broken.front() + (before > 0 ? since : "") +
            ". This is a fault of the program, not damage: report it to the developers");
  }
  bool agrees() const { return differing_ == 0; }
  /// Which one is to be told of. @errors bad_value: none of the room's centres.
  Result<ExamId> named_exam() const { return typed_exam_number(room_.directory(), wish_.exam); }
  Replayed result() && { return {entries_, compared_, differing_, ends_, std::move(room_)}; }

  void sum_up(const std::string& site) const {
    Json states = Json::object();
    std::string text;
    for (const auto& [id, slot] : room_.state().exams().slots()) {
      Json& count = states[std::string(name_of(slot.record.state))];
      count = count.is_null() ? 1 : count.get<int>() + 1;
    }
    for (const auto& [state, count] : states.items()) text += ", " + count.dump() + " " + state;
    Json sum = {{"ok", agrees()},
                {"site", site},
                {"entries", entries_},
                {"index", room_.applied().value},
                {"digest", to_hex(room_.digest())},
                {"archived", room_.archive_end().count},
                {"exams", states},
                {"checkpoints", compared_},
                {"differing", differing_}};
    const kpi::Figures figures = measures_.figures(room_.now());
    if (wish_.with_figures) sum["kpi"] = kpi_json(figures, room_.directory(), period_);
    tell(globals_, sum,
         fmt::format(
             "{}: {} entries applied to index {}, digest {}; {} checkpoints compared, {} differ{}",
             site, entries_, room_.applied().value, to_hex(room_.digest()), compared_, differing_,
             text));
    if (wish_.with_figures && !globals_.json) print_kpi(figures, room_.directory(), period_);
  }

 private:
  Result<void> apply_one(const LogEntry& entry, room::Effects& effects) {
    if (entry.kind == EntryKind::noop) return room_.skip(entry.index), Result<void>{};
    if (entry.kind == EntryKind::configuration) {
      auto members = replica::decode_members(entry.payload.bytes());
      if (!members) return at_entry(Errc::corrupt, entry.index, members.error().what);
      return room_.apply_members(entry.index, std::move(*members)), Result<void>{};
    }
    const auto payload = codec::split_entry_payload(entry.payload.bytes());
    if (!payload && payload.error().code == Errc::wrong_version) return payload.error();
    const auto proposal =
        payload ? codec::decode_proposal(payload->proposal) : Result<Proposal>(payload.error());
    if (!proposal) {
      room_.apply_undecodable(entry.index, payload ? payload->at : FedTime{}, effects);
      return {};
    }
    if (const auto* said = std::get_if<Checkpoint>(&proposal->command)) {
      const bool by_node =
          !proposal->session && room::authorise(room_.state(), *proposal, nullptr) == Errc::ok;
      if (by_node) compare(entry.index, *said);
    }
    (void)room_.apply(entry.index, payload->at, *proposal, effects);
    return {};
  }

  void measure(const room::Effects& effects) {
    measures_.take(room_.state(), effects.events);
    if (!period_.begin) period_.begin = room_.now();
    period_.to = room_.applied();
    period_.end = room_.now();
  }

  void compare(LogIndex index, const Checkpoint& said) {
    const auto ours = digests_.find(said.index);
    if (ours == digests_.end()) return;  // before the snapshot
    ++compared_;
    if (ours->second == said.digest) return;
    ++differing_;
    if (wish_.is_silent) return;
    tell(globals_,
         {{"index", index.value},
          {"of_index", said.index.value},
          {"ours", to_hex(ours->second)},
          {"theirs", to_hex(said.digest)}},
         fmt::format("index {}: the digest of index {} is {} in the log, but {} in this replay",
                     index.value, said.index.value, to_hex(said.digest), to_hex(ours->second)));
  }

  void show(const Event& event) const {
    if (wish_.exam.empty() || !event.exam) return;
    const auto wanted = named_exam();
    if (!wanted || *wanted != event.exam) return;
    const std::string number = exam_number(room_.directory(), event.exam);
    tell(globals_,
         {{"index", event.index.value},
          {"at", event.at.value},
          {"exam", number},
          {"event", name_of(event.kind)},
          {"state", name_of(event.state)}},
         fmt::format("{}  {}  {}  {}  {}", event.index.value,
                     moment_text(room_.state().utc(event.at)), number, name_of(event.kind),
                     name_of(event.state)));
  }

  const Globals& globals_;
  const Wish& wish_;
  room::Room room_;
  kpi::Measures measures_;
  KpiPeriod period_;
  std::vector<room::ArchiveEnd> ends_;  ///< different ones, in order
  std::uint64_t entries_ = 0, compared_ = 0, differing_ = 0;
  std::size_t unchecked_ = 0;  ///< entries since all records were looked at
  std::map<LogIndex, Bits128> digests_;
};

Result<void> apply_all(Replay& replay, const storage::Journal& journal, LogIndex index,
                       LogIndex last) {
  while (index <= last) {
    const auto entries = journal.read(index, last, bytes_per_read);
    if (!entries) return entries.error();
    for (const LogEntry& entry : *entries) {
      if (auto applied = replay.apply(entry, entry.index == last); !applied) return applied;
      index = next(entry.index);
    }
  }
  return {};
}

int replay(const Globals& globals, const Wish& wish) {
  const auto journal = open_journal_folder(wish.dir);
  if (!journal) return damaged(globals, journal.error());
  auto room = load_snapshot(**journal);
  if (!room) return damaged(globals, room.error());
  const LogIndex index = next(room->applied());
  const LogIndex last = wish.to == 0 ? (*journal)->last_index()
                                     : std::min((*journal)->last_index(), LogIndex{wish.to});
  if (wish.to != 0 && wish.to < room->applied().value) {
    return damaged(globals, {Errc::not_found, "--to: the log starts after the snapshot at index " +
                                                  std::to_string(room->applied().value)});
  }
  Replay replay(globals, wish, std::move(*room));
  if (const auto applied = apply_all(replay, **journal, index, last); !applied) {
    return damaged(globals, applied.error());
  }
  if (!wish.exam.empty() && !replay.named_exam()) {
    return complain({Errc::bad_value, "--exam " + wish.exam + ": not an exam number"}), Exit::usage;
  }
  replay.sum_up((*journal)->recovered().identity.site);
  return replay.agrees() ? static_cast<int>(Exit::ok) : differs;
}

}  // namespace

Result<room::Room> load_snapshot(const storage::Journal& journal) {
  if (!journal.snapshot()) return room::Room{};
  return room::load_room([&](auto number) { return journal.read_snapshot_chunk(number); });
}

Result<Replayed> replay_silently(const storage::Journal& journal) {
  auto room = load_snapshot(journal);
  if (!room) return room.error();
  const Globals globals;
  Wish wish;
  wish.is_silent = true;
  const LogIndex from = next(room->applied());
  Replay replay(globals, wish, std::move(*room));
  if (auto applied = apply_all(replay, journal, from, journal.last_index()); !applied) {
    return applied.error();
  }
  return std::move(replay).result();
}

void add_replay(CLI::App& journal_command, Globals& globals, int& code) {
  auto* verb = journal_command.add_subcommand(
      "replay",
      "rebuild the state from snapshot and log, and compare digests\nAlso checks the state's "
      "invariants. Exit code 1: a digest differs, and its index is printed. 65: the data is "
      "damaged. 70: an invariant is broken, which is a fault of the program.");
  auto* wish = set_handler(*verb, globals, code, replay);
  add_required(*verb, "DIR", wish->dir, data_dir_help);
  verb->add_option("--to", wish->to, "last index to apply");
  verb->add_option("--exam", wish->exam, "print the events of this exam, given by number or id");
  verb->add_flag("--kpi", wish->with_figures,
                 "print the service metrics (ops/docs/measures.md) of the entries after the "
                 "snapshot: delays, offers, interruptions, and counts by agreement, centre and "
                 "hospital");
}

}  // namespace vigie::cli
