#include "nodes/history/stopped_federation.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "messages/types/base/limits.hpp"
#include "storage/rocks/rocks_journal.hpp"

namespace vigie::history {

Result<void> StoppedFederation::add_node(const std::filesystem::path& folder,
                                         const ReadRoom& read_room) {
  const auto seen = storage::open_rocks(folder, storage::OpenMode::read, {});
  if (!seen) return seen.error();
  auto room = read_room(**seen);
  if (!room) return room.error();
  if (room->applied() > room_.applied()) room_ = std::move(*room);
  const storage::Recovered& found = (*seen)->recovered();
  term_ = std::max(term_, next(found.hard.term));
  auto journal = storage::open_rocks(folder, storage::OpenMode::write, found.identity);
  if (!journal) return journal.error();
  journals_.push_back(std::move(*journal));
  return {};
}

Result<void> StoppedFederation::archive(std::vector<storage::ArchiveRecord> records) {
  storage::WriteBatch batch;
  batch.archive = std::move(records);
  for (const auto& journal : journals_) {
    if (auto written = journal->write(batch); !written) return written;
  }
  return {};
}

Result<SnapshotMeta> StoppedFederation::install_room() {
  constexpr std::size_t chunk = limits::snapshot_chunk_bytes;
  std::string bytes;
  room_.begin_snapshot();
  for (std::string piece; !(piece = room_.next_snapshot_piece(chunk)).empty();) bytes += piece;
  const SnapshotMeta meta{room_.applied(), term_, room_.digest(), bytes.size()};
  storage::WriteBatch batch;
  batch.hard = HardState{term_, {}};
  for (const auto& journal : journals_) {
    Result<void> done = journal->write(batch);
    for (std::uint32_t i = 0; done && i < meta.chunks(); ++i) {
      done = journal->write_snapshot_chunk(i, bytes.substr(i * chunk, chunk));
    }
    if (done) done = journal->finish_snapshot(meta);
    if (!done) return done.error();
  }
  return meta;
}

}  // namespace vigie::history
