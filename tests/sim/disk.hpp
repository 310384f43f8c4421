// The disk thread of a centre, without a thread: it gathers the jobs that wait, lets the production
// code (actors/host/storage/disk_work) write them on a MemoryDisk whose syncs are held, and is done
// a seeded while later. What a crash meanwhile leaves of the bytes is drawn.
#pragma once

#include <deque>
#include <memory>
#include <vector>

#include "actors/host/storage/disk_work.hpp"
#include "nodes/site/guard_file.hpp"
#include "storage/memory/memory_disk.hpp"
#include "tests/sim/chance.hpp"
#include "tests/sim/profile.hpp"
#include "tests/sim/watch.hpp"

namespace vigie::sim {

/// Thrown where a process would end: through the production code, up to the centre.
struct Ended {
  int code;
};

/// A hospital's message.
struct StoredCommand {
  OrderKey key;
  Command command;
  bool operator==(const StoredCommand&) const = default;
};

/// What outlives processes: the platter, and what befalls it.
struct Platter {
  storage::MemoryDisk disk;
  std::optional<storage::MemoryDisk> local;   ///< the local room's journal, beside the data folder
  std::deque<StoredCommand> stored_messages;  ///< acknowledged, and waiting for the shared room
  std::optional<site::GuardMark> guard;       ///< the file beside the folder (design D16)
  int slow = 1;                               ///< times slower than usual
  Time write_time = 0;                        ///< added to every synced write
  bool is_hung = false;                       ///< no job of the shared journal ends
  std::uint64_t capacity = 0;                 ///< bytes; 0: enough
  static constexpr std::uint64_t reserve = 96 * 1024;  ///< the guard's (design D17)
  /// What a snapshot of the machine holds.
  Platter image() const {
    return {disk.image(), local ? std::optional(local->image()) : std::nullopt, stored_messages,
            guard};
  }
  bool intake_open() const { return capacity == 0 || disk.bytes() + reserve < capacity; }
  Time longest_write(const Profile& profile) const { return slow * profile.sync_max + write_time; }
};

class Disk {
 public:
  /// @param disk One of the platter's, on which `journal` is open.
  Disk(Platter& platter, storage::MemoryDisk& disk, std::unique_ptr<storage::Journal> journal,
       telemetry::NodeMetrics& metrics, const Profile& profile, Chance& chance)
      : platter_(platter),
        disk_(disk),
        journal_(std::move(journal)),
        profile_(profile),
        chance_(chance),
        work_(
            *journal_, metrics, [this](actors::DiskDone d) { done_.push_back(std::move(d)); },
            [](int code) { throw Ended{code}; }) {
    disk_.settle_slowly(2);
  }

  storage::Journal& journal() { return *journal_; }
  void post(actors::DiskJob job) { jobs_.push_back(std::move(job)); }
  bool is_busy() const { return busy_; }
  bool has_work() const { return !jobs_.empty(); }

  /// Takes all that waits. @return how long it takes. May throw Ended.
  Time begin();
  /// It is synced now. What was done, for the room; what it means to the log, for the watch.
  std::vector<actors::DiskDone> finish(std::vector<WriteMark>& marks);

 private:
  Platter& platter_;
  storage::MemoryDisk& disk_;
  std::unique_ptr<storage::Journal> journal_;
  const Profile& profile_;
  Chance& chance_;
  actors::DiskWork work_;
  std::deque<actors::DiskJob> jobs_;
  std::vector<actors::DiskDone> done_;
  std::vector<WriteMark> marks_;
  bool busy_ = false;
};

}  // namespace vigie::sim
