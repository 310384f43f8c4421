#include "nodes/site/recovery.hpp"

#include <charconv>

#include "actors/core/room/load_room.hpp"
#include "actors/host/host.hpp"
#include "messages/codec/stored_reports_codec.hpp"
#include "messages/types/node/failpoint.hpp"

namespace vigie::site {

Result<RecoveredNode> recover(const storage::Journal& journal) {
  const auto read_chunk = [&](auto number) { return journal.read_snapshot_chunk(number); };
  Result<room::Room> room = room::Room{};
  if (journal.snapshot()) room = room::load_room(read_chunk);
  if (!room) return room.error();
  failpoint(Failpoint::recover_room);
  RecoveredNode node{{}, std::move(*room), {}, {}, {}, false, {}};
  const storage::Recovered& found = journal.recovered();
  node.start.hard = found.hard;
  if (const auto meta = journal.snapshot()) {
    node.start.snapshot = *meta;
    node.start.members = node.room.state().scalars().members;
    if (node.room.applied() != meta->index) {
      return Error{Errc::corrupt, "the snapshot's contents do not match its index"};
    }
  }
  constexpr std::size_t piece = 4 * 1024 * 1024;
  LogIndex from = next(node.start.snapshot.index);
  while (from <= found.last_index) {
    auto entries = journal.read(from, found.last_index, piece);
    if (!entries) return entries.error();
    from = next(entries->back().index);
    for (LogEntry& entry : *entries) node.start.entries.push_back(std::move(entry));
  }
  failpoint(Failpoint::recover_log);
  const auto commit = journal.value("commit");
  if (!commit) return commit.error();
  if (*commit) {
    std::from_chars((*commit)->data(), (*commit)->data() + (*commit)->size(),
                    node.start.commit_seen.value);
    node.start.committed = node.start.commit_seen;
  }
  const auto peers = journal.value(actors::peers_value);
  if (!peers) return peers.error();
  node.peers_mark = peers->value_or("");
  const auto clock = journal.value(actors::clock_value);
  if (!clock) return clock.error();
  node.clock_mark = clock->value_or("");
  const auto kept = journal.value(codec::stored_reports_key);
  if (!kept) return kept.error();
  node.kept_mark = kept->value_or("");
  const auto recovered = journal.value(recovered_value);
  if (!recovered) return recovered.error();
  node.begins_anew = *recovered == std::to_string(previous(found.identity.boot).value);
  const auto superseded = journal.value(actors::superseded_value);
  if (!superseded) return superseded.error();
  node.superseded_mark = superseded->value_or("");
  const auto local = journal.value(actors::local_record_value);
  if (!local) return local.error();
  node.local_record = local->value_or("");
  failpoint(Failpoint::recover_done);
  return node;
}

actors::LocalJournal local_journal(RecoveredNode node, const storage::Recovered& found) {
  return {.start = std::move(node.start),
          .room = std::move(node.room),
          .instance = found.identity.instance,
          .boot = found.identity.boot,
          .record = std::move(node.local_record),
          .clock_mark = std::move(node.clock_mark),
          .kept_mark = std::move(node.kept_mark)};
}

}  // namespace vigie::site
