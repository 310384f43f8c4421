// vigie journal verify DIR: is everything in a node's data folder what was written there? Nothing
// is changed. Each part is checked for itself, so that damage of one does not hide that of another.
#include <fmt/core.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "actors/core/room/state/blank.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/journal/journal_folder.hpp"

namespace vigie::cli {
namespace {

using Part = storage::ScrubPlace::Part;

struct Item {
  std::string name;
  std::string of;  ///< what was checked, in words
  std::uint64_t checked = 0;
  std::vector<std::string> wrong;
  bool is_skipped = false;
};

/// How far the room is rebuilt, and so how much of the archive is compared with it.
enum class Extent { snapshot, whole_log };

class Verification {
 public:
  Verification(const storage::Journal& journal, Extent extent)
      : journal_(journal), extent_(extent) {}

  void run() {
    read_part(Part::log, "log", "entries: checksums, hash chain, order");
    read_part(Part::snapshot, "snapshot", "chunks: checksums");
    read_part(Part::node, "node", "records: checksums");
    const bool has_room = is_sound();
    read_part(Part::archive, "archive", "exams: checksums, lookup by exam");
    const bool has_archive = is_sound();
    build_room(has_room, has_archive);
    Item& store = items_.emplace_back(
        Item{"store", "full scan: the storage engine's checksums", 1, {}, !is_sound()});
    if (store.is_skipped) return;
    if (const auto fine = journal_.verify(); !fine) store.wrong.push_back(fine.error().what);
  }
  bool is_sound() const {
    return std::ranges::all_of(items_, [](const Item& i) { return i.wrong.empty(); });
  }
  const std::vector<Item>& items() const { return items_; }
  std::uint64_t archived() const { return end_.count; }
  /// How many of them are blanks.
  std::uint64_t erased() const { return erased_; }
  /// Digests of the log that were compared with the room's, and those that differ: `replay` says
  /// more.
  std::uint64_t compared() const { return compared_; }
  std::uint64_t differing() const { return differing_; }

 private:
  /// What the node's own scrub reads, all at once.
  void read_part(Part part, const char* name, const char* of) {
    Item& item = items_.emplace_back(Item{name, of, 0, {}, false});
    storage::ScrubPlace place;
    place.part = part;
    constexpr std::size_t slice = 4 * 1024 * 1024;
    while (place.part == part) {
      const auto damage = journal_.scrub(place, slice);
      item.checked = place.records;
      if (!damage) return item.wrong.push_back(damage.error().what);
      if (*damage) item.wrong.push_back(text_of(**damage));
    }
  }
  static std::string text_of(const storage::ArchiveDamage& damage) {
    if (!damage.index) return "archive: " + damage.what;
    return fmt::format("archive record {} of exam {}: {}", damage.index.value, damage.exam.value,
                       damage.what);
  }

  Result<Replayed> rebuild() const {
    if (extent_ == Extent::whole_log) {
      auto replayed = replay_silently(journal_);
      // An entry of a newer release is no damage.
      if (replayed || replayed.error().code != Errc::wrong_version) return replayed;
    }
    auto room = load_snapshot(journal_);
    if (!room) return room.error();
    return Replayed{.ends = {room->archive_end()}, .room = std::move(*room)};
  }

  void build_room(bool has_room, bool has_archive) {
    const std::size_t room = items_.size();
    items_.push_back({"room", "entries applied to the loaded snapshot", 0, {}, !has_room});
    items_.push_back(
        {"archive_end", "exams: the rolling hash of snapshot and log", 0, {}, !has_archive});
    if (!has_room) return;
    const auto replayed = rebuild();
    if (!replayed) {
      items_[room].wrong.push_back(replayed.error().what);
      items_[room + 1].is_skipped = true;
      return;
    }
    items_[room].checked = replayed->entries;
    differing_ = replayed->differing;
    compared_ = replayed->compared;
    if (has_archive) compare_archive(*replayed, items_[room + 1]);
  }

  /// The records of exams that closed after the snapshot may not be there yet, the last ones first:
  /// up to the log's end, they end where the room's archive did at some entry.
  void compare_archive(const Replayed& replayed, Item& item) {
    const room::Forgotten& forgotten = replayed.room.state().forgotten();
    // A later blank was fetched for a snapshot that is not installed yet.
    const LogIndex snapshot = journal_.snapshot().value_or(SnapshotMeta{}).index;
    const auto scanned = journal_.scan_archive({}, [&](const storage::ArchiveRecord& r) {
      if (r.index > replayed.room.applied()) return true;
      end_.add(r.index, r.exam, r.bytes);
      erased_ += room::is_blank(r.bytes);
      if (r.index <= snapshot && room::is_stray_blank(forgotten, r.index, r.exam, r.bytes)) {
        item.wrong.push_back(
            text_of({r.index, r.exam, "erased, but no erasure covers it", false, {}}));
      }
      return true;
    });
    if (!scanned) return item.wrong.push_back(scanned.error().what);
    item.checked = end_.count;
    if (std::ranges::contains(replayed.ends, end_)) return;
    item.wrong.push_back(fmt::format(
        "archive: {} exams do not match those closed according to snapshot and log ({} to {})",
        end_.count, replayed.ends.front().count, replayed.ends.back().count));
  }

  const storage::Journal& journal_;
  const Extent extent_;
  std::vector<Item> items_;
  room::ArchiveEnd end_;
  std::uint64_t erased_ = 0, compared_ = 0, differing_ = 0;
};

Json json_of(const std::vector<Item>& items) {
  Json rows = Json::array();
  for (const Item& item : items) {
    Json row = {{"item", item.name}, {"of", item.of}, {"checked", item.checked}};
    row["ok"] = item.is_skipped ? Json() : Json(item.wrong.empty());
    if (!item.wrong.empty()) row["wrong"] = item.wrong;
    rows.push_back(std::move(row));
  }
  return rows;
}

std::string text_of(const std::vector<Item>& items) {
  std::string text;
  for (const Item& item : items) {
    text += "\n  " + item.name + ": ";
    text += item.is_skipped ? "not checked, because of the damage above"
                            : std::to_string(item.checked) + " " + item.of;
    if (!item.wrong.empty()) text += ": DAMAGED";
    for (const std::string& wrong : item.wrong) text += "\n    " + wrong;
  }
  return text;
}

int verify(const Globals& globals, const std::string& dir) {
  const auto journal = open_journal_folder(dir);
  if (!journal) return damaged(globals, journal.error());
  const storage::Recovered& found = (*journal)->recovered();
  Verification all(**journal, Extent::whole_log);
  all.run();
  const auto chain = (*journal)->chain(found.last_index);
  const std::uint64_t snapshot = found.snapshot ? found.snapshot->index.value : 0;
  Json json = {{"ok", all.is_sound()},
               {"federation", found.identity.federation},
               {"site", found.identity.site},
               {"instance", to_hex(found.identity.instance)},
               {"boot", found.identity.boot.value},
               {"first_index", found.first_index.value},
               {"last_index", found.last_index.value},
               {"last_term", last_term(**journal).value},
               {"snapshot_index", snapshot},
               {"archived", all.archived()},
               {"erased", all.erased()},
               {"term", found.hard.term.value},
               {"chain", chain ? to_hex(*chain) : ""},
               {"checkpoints", all.compared()},
               {"differing", all.differing()},
               {"items", json_of(all.items())}};
  for (const Item& item : all.items()) {
    if (item.wrong.empty() || json.contains("what")) continue;
    json["code"] = errc_name(Errc::corrupt);
    json["what"] = item.wrong.front();
  }
  tell(globals, json,
       fmt::format("{}{}; entries {} to {}, snapshot at {}, {} exams archived{}{}",
                   found.identity.site, all.is_sound() ? ": intact" : ": DAMAGED",
                   found.first_index.value, found.last_index.value, snapshot, all.archived(),
                   all.erased() ? ", of which " + std::to_string(all.erased()) + " erased" : "",
                   text_of(all.items())));
  if (all.is_sound()) return Exit::ok;
  return complain({Errc::corrupt, json["what"].get<std::string>()});
}

}  // namespace

Term last_term(const storage::Journal& journal) {
  const storage::Recovered& found = journal.recovered();
  const auto last = journal.read(found.last_index, found.last_index, 1);
  if (last && !last->empty()) return last->back().term;
  return found.snapshot ? found.snapshot->term : Term{};
}

Result<void> verify_journal(const storage::Journal& journal) {
  Verification all(journal, Extent::snapshot);
  all.run();
  for (const Item& item : all.items()) {
    if (!item.wrong.empty()) return Error{Errc::corrupt, item.wrong.front()};
  }
  return {};
}

void add_verify(CLI::App& journal_command, Globals& globals, int& code) {
  auto* verb = journal_command.add_subcommand(
      "verify",
      "check a data directory for damage\nChecks the log, snapshot, node records, archive and "
      "the storage engine's checksums separately. Exit code 65: damaged; "
      "each damaged record is listed. 75: the running node changed the data too fast; try again.");
  auto* dir = set_handler(*verb, globals, code, verify);
  add_required(*verb, "DIR", *dir, data_dir_help);
}

}  // namespace vigie::cli
