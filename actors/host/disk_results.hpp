// Passes the result of a disk job to the part that asked for it. Host itself handles what changes
// the replica or the room: a confirmed write, and an installed snapshot.
#pragma once

#include <utility>
#include <variant>
#include <vector>

#include "actors/host/base/disk_job.hpp"
#include "actors/host/clients/reopening.hpp"
#include "actors/host/cluster/peers.hpp"
#include "actors/host/storage/archives.hpp"
#include "actors/host/storage/erasure.hpp"
#include "actors/host/storage/expiry.hpp"
#include "actors/host/storage/scrubbing.hpp"
#include "actors/host/storage/snapshots.hpp"

namespace vigie::actors {

struct DiskResults {
  Peers& peers;
  Snapshots& snapshots;
  Archives& archives;
  Scrubbing& scrubbing;
  Erasure& erasure;
  Expiry& expiry;
  Reopening& reopening;

  void take(Now now, DiskDone& done) {
    std::visit([&](auto& result) { handle(now, result); }, done.then);
  }

 private:
  void handle(Now, std::monostate) {}
  void handle(Now, SnapshotInstalled&) {}
  void handle(Now now, OwnSnapshotFinished& done) { snapshots.finished(now, done.meta); }
  void handle(Now now, FinishOwnSnapshot&) { snapshots.unsettled(now); }
  void handle(Now, SnapshotChunkRead& done) {
    const auto& [wish, bytes] = done;
    snapshots.was_read_for(wish.to);
    if (!bytes) return;
    std::vector<replica::Message> one;
    one.push_back({wish.to, wish.term, replica::SnapshotChunk{wish.meta, wish.number, *bytes}});
    peers.say(one);
  }
  void handle(Now now, ArchivePromoted& done) { archives.promoted(now, done.more); }
  void handle(Now now, ArchiveRead& done) {
    if (done.to) return archives.give(done.to, std::move(done.chunk));
    reopening.read(now, done.chunk);
  }
  void handle(Now, ArchiveCheck& done) { archives.checked(done); }
  void handle(Now now, ArchiveRepair& done) { scrubbing.repaired(now, done); }
  void handle(Now now, Scrubbed& done) { scrubbing.scrubbed(now, std::move(done)); }
  void handle(Now now, ErasureJob& done) { erasure.stepped(now, std::move(done)); }
  void handle(Now now, ExpiryScan& done) { expiry.scanned(now, std::move(done)); }
};

}  // namespace vigie::actors
