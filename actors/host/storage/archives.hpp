// Closed exams on their way to this node's archive, from the room or from a peer, and to peers that
// miss them.
//
// A snapshot is installed only once this node's archive is complete through it (design D13): its
// last chunk waits here until the exams that closed meanwhile have been fetched from a peer and
// proved right. A crash at any point leaves the old snapshot and log; what was promoted are right
// records, what was only staged is dropped at the next start.
#pragma once

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "actors/host/base/archive_check.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/cluster/peers.hpp"
#include "actors/host/storage/archive_fetch.hpp"

namespace vigie::actors {

class Archives : Part {
 public:
  Archives(Shell& shell, const Peers& peers) : Part(shell), peers_(peers) {}

  /// They left the room. They are in the log until a snapshot replaces it, so they are in no hurry:
  /// they go with what is written anyway, or once a second.
  void take(std::vector<room::ArchivedExam> closed);
  void add_to(DiskJob& job);
  void write_rest();

  /// False: the message must not reach the replica now; it may be lost, the leader sends it again.
  bool may_step(Now now, SiteId from, const replica::Message& message);
  /// The term of the snapshot chunk that waits for the archive; 0: none does.
  Term held_chunk_term() const;
  /// The answer to a wish. A late one, from a peer that was asked earlier, is as good.
  void take(Now now, SiteId from, codec::ArchiveChunk chunk);
  void promoted(Now now, bool more);
  /// Once a second: whoever does not answer, or not rightly, is not asked again before the others.
  void watch(Now now);
  /// The room is as of `index` now.
  void installed(LogIndex index);
  /// False while exams that closed in this node's absence are being fetched.
  bool is_complete() const { return !gap_; }

  void serve(SiteId to, const codec::ArchiveWish& wish);
  void give(SiteId to, codec::ArchiveChunk chunk);

  /// A node without a vote reads its archive once it has caught up: the leader asks for that.
  void check();
  void checked(const ArchiveCheck& check);
  /// True once this node has read its archive and found it right; only who may not vote does.
  bool is_checked() const { return check_ && check_->is_right(); }

 private:
  /// What the archive lacks for the snapshot that is being received.
  struct Gap {
    ArchiveFetch fetch;
    SiteId peer;  ///< is asked
    BootTime asked;
    Millis timeout;  ///< without progress; then the next peer is asked
    std::optional<std::pair<SiteId, replica::Message>> last_chunk;  ///< of the snapshot: waits
    bool promoting = false;  ///< everything came and is right
    bool closed = false;     ///< and is durably part of the archive
  };
  void miss(Now now, SiteId from, const replica::SnapshotChunk& first);
  void close_gap(Now now);
  bool is_overdue(Now now) const;
  bool can_answer(Now now, SiteId site) const;
  SiteId next_source(Now now) const;

  const Peers& peers_;
  std::vector<room::ArchivedExam> closed_;
  std::optional<Gap> gap_;
  std::optional<ArchiveCheck> check_;
  /// The last wish of each peer.
  struct Served {
    codec::ArchiveWish wish;
    bool is_reading = false;
  };
  std::map<SiteId, Served> served_;
};

}  // namespace vigie::actors
