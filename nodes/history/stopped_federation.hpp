// The journals of a federation whose nodes are all stopped, and one room to be given to them all.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <vector>

#include "actors/core/room/room.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::history {

class StoppedFederation {
 public:
  using ReadRoom = std::function<Result<room::Room>(const storage::Journal&)>;

  /// Opens a node's data folder for writing, unless `read_room` refuses it.
  /// @errors Errc::locked: the node is running.
  Result<void> add_node(const std::filesystem::path& folder, const ReadRoom& read_room);
  /// At first, that of the longest log.
  room::Room& room() { return room_; }

  Result<void> archive(std::vector<storage::ArchiveRecord> records);
  /// As if a leader had sent each node the room. Archive its closed exams first.
  Result<SnapshotMeta> install_room();

 private:
  std::vector<std::unique_ptr<storage::Journal>> journals_;
  room::Room room_;
  Term term_;  ///< above every node's
};

}  // namespace vigie::history
