// All that is stored is read again and checked, a slice a second, while the node works (design
// D13). A damaged record of the archive is put right from a peer; damage elsewhere ends the process
// (disk_work.cpp), as it would at the next start. What no peer has whole is named, and tried again
// with the next reading: it is never passed over in silence.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>

#include "actors/host/base/shell.hpp"
#include "actors/host/cluster/peers.hpp"
#include "actors/host/storage/archives.hpp"

namespace vigie::actors {

class Scrubbing : Part {
 public:
  Scrubbing(Shell& shell, const Peers& peers, Archives& archives, Now now);

  /// Once a second. @param is_busy Something more urgent is with the disk.
  void work(Now now, bool is_busy);
  void scrubbed(Now now, Scrubbed slice);
  void repaired(Now now, const ArchiveRepair& repair);
  /// Is this what was asked of `from` for a damaged record?
  bool awaits(SiteId from, const codec::ArchiveChunk& chunk) const;
  void take(Now now, codec::ArchiveChunk chunk);

 private:
  /// A damaged record of this node's archive, on its way from a peer.
  struct Repair {
    storage::ArchiveRecord record;  ///< `bytes`: as far as they have come
    SiteId peer;                    ///< is asked; peers before it were
    BootTime asked;
    /// The record's hash according to another peer, or to a blank that lay here uncovered.
    std::optional<Bits128> known_hash;
    bool is_writing = false;
    codec::ArchiveWish wish() const {
      return {record.index, record.index, record.exam,
              static_cast<std::uint32_t>(record.bytes.size())};
    }
  };
  bool is_overdue(Now now) const;
  void ask(Now now);
  void give_up();
  void received(Now now);
  void write(bool is_agreed);
  void count_damaged();

  const Peers& peers_;
  Archives& archives_;
  std::optional<Repair> repair_;
  storage::ScrubPlace place_;
  bool is_reading_ = false;  ///< a slice is with the disk
  BootTime next_at_;
  std::set<std::pair<LogIndex, ExamId>> unrepaired_;  ///< nobody has them whole
};

}  // namespace vigie::actors
