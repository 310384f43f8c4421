// Own snapshots, made a slice at a time beside the work; and snapshots received from the leader.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/host/base/shell.hpp"
#include "actors/host/storage/archives.hpp"

namespace vigie::actors {

class Snapshots : Part {
 public:
  Snapshots(Shell& shell, Archives& archives)
      : Part(shell), archives_(archives), snapshot_bytes_(replica_.snapshot().bytes) {}

  /// The log has grown by an entry of that size.
  void note_entry(std::size_t bytes) { log_bytes_ += bytes + 64; }
  /// Makes the next slice of a snapshot that is due. @return true: there is more, call again soon
  bool step(Now now);
  /// When step() goes on; 0: it waits for something else.
  BootTime next_step() const { return own_ ? own_->next : BootTime{}; }
  /// The disk is not through with the chunks.
  void unsettled(Now now);
  /// The disk has it all.
  void finished(Now now, const SnapshotMeta& meta);
  /// It did not load. The stored snapshot and the log stay, and another is tried later.
  void discarded(Now now, const Error& why);

  /// Loads the chunks before the disk gets them. If they do not load, the process ends with its
  /// snapshot and log unchanged: the node cannot catch up from this leader.
  void receive(const std::vector<replica::WriteSnapshotChunk>& chunks, bool is_last);
  /// All of it came and is on the disk: the room is as it says from here on.
  void install(const SnapshotMeta& meta);

  /// Has the disk read a chunk for a peer.
  void read(const replica::SendSnapshotChunk& wish);
  void was_read_for(SiteId site);
  /// A slow disk must not be asked for the same chunk again.
  bool is_reading_for(SiteId site) const { return reads_.contains(site); }

  /// One is being made or received.
  bool is_busy() const { return loader_ || received_ || own_; }

 private:
  struct Own {
    SnapshotMeta meta;
    std::uint32_t chunks = 0;
    std::string rest;
    bool finishing = false;
    bool is_given_up = false;  ///< unless the disk has it all by then
    BootTime next;             ///< the disk is given no more before
    LogIndex keep_from;        ///< first entry to keep behind it
  };
  LogIndex trailing_from(LogIndex index) const;
  bool is_due() const;
  bool begin(Now now);
  void refuse_received(const Error& why);
  void finish();

  Archives& archives_;
  std::optional<Own> own_;
  std::uint64_t log_bytes_ = 0;  ///< applied since the last snapshot
  std::uint64_t snapshot_bytes_;
  std::unique_ptr<room::SnapshotLoader> loader_;
  std::optional<room::Room> received_;  ///< loaded, until the disk has it too
  BootTime retry_at_;                   ///< after a snapshot that did not load
  std::map<SiteId, int> reads_;         ///< chunks that the disk is reading, by recipient
};

}  // namespace vigie::actors
