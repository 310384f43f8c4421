#include "actors/host/storage/snapshots.hpp"

#include <algorithm>
#include <utility>

#include "messages/types/base/limits.hpp"
#include "messages/types/node/failpoint.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

/// After each chunk: 50 MB a second, which a disk takes beside the log.
constexpr Millis chunk_pause{5};
constexpr Millis unreadable_retry = 1_min;

}  // namespace

LogIndex Snapshots::trailing_from(LogIndex index) const {
  std::size_t bytes = 0;
  const replica::Log& log = replica_.log();
  while (index > log.base() && bytes < settings_.trailing_bytes) {
    bytes += replica::Log::weight(log.at(index));
    index = previous(index);
  }
  return next(index);
}

/// When the log since the last one weighs twice as much as that one: its share of the work stays
/// constant. Of a very full room an eighth will do: memory holds that log, and a start reads it.
/// But long before the log is full, which only a snapshot makes shorter: a room of that size would
/// stop for ever. Also when the log has as many entries as whoever runs the node wants to have read
/// at a start. And at once after an erasure: the last snapshot and the log may hold erased exams.
bool Snapshots::is_due() const {
  if (room_.state().forgotten().changed > replica_.snapshot().index) return true;
  const std::uint64_t log_max = settings_.raft.log_bytes_max;
  constexpr std::uint64_t plenty = 10 * 1024 * 1024;
  const std::uint64_t share = std::min(2 * snapshot_bytes_, std::max(plenty, snapshot_bytes_ / 8));
  // Where it takes a while, centres take turns: a majority has its disks for the log.
  const std::uint64_t turn = snapshot_bytes_ > plenty ? settings_.self.value % 3 : 0;
  const std::uint64_t due =
      std::min(std::max<std::uint64_t>(settings_.snapshot_log_bytes, share), log_max / 4) *
      (4 + turn) / 4;
  // A new one starts its transfer to a peer over; but a peer that cannot finish must not keep this
  // log growing for ever.
  const bool sends = replica_.is_sending_snapshot();
  const std::uint64_t entries = room_.applied().value - replica_.snapshot().index.value;
  return log_bytes_ >= (sends ? std::min(4 * due, log_max / 2) : due) ||
         (!sends && entries >= settings_.snapshot_log_entries);
}

bool Snapshots::begin(Now now) {
  const bool is_wanted = shell_.is_snapshot_unreadable ? now.boot >= retry_at_ : is_due();
  const bool may = is_wanted && !replica_.is_installing() && !room_.snapshot_begun();
  if (!may) return false;
  const auto term = replica_.log().term(room_.applied());
  if (!term) return false;
  own_ = Own{};
  own_->meta.index = room_.applied();
  own_->meta.term = *term;
  own_->keep_from = trailing_from(room_.applied());
  log_bytes_ = 0;
  room_.begin_snapshot();
  failpoint(Failpoint::snapshot_begun);
  return true;
}

bool Snapshots::step(Now now) {
  if (loader_ && !replica_.is_installing()) loader_.reset();  // given up half-way
  if (!own_ && !begin(now)) return false;
  if (now.boot < own_->next) return false;
  if (own_->finishing) {
    if (std::exchange(own_->next, {})) finish();
    return false;
  }
  constexpr std::size_t slice = 64 * 1024;
  const std::string piece = room_.next_snapshot_piece(slice);
  own_->rest += piece;
  const bool over = piece.empty();
  while (own_->rest.size() >= limits::snapshot_chunk_bytes || (over && !own_->rest.empty())) {
    const std::size_t size = std::min(own_->rest.size(), limits::snapshot_chunk_bytes);
    ports_.write(disk_job(WriteOwnChunk{own_->chunks++, own_->rest.substr(0, size)}));
    own_->rest.erase(0, size);
    own_->meta.bytes += size;
    own_->next = now.boot + chunk_pause;
  }
  if (!over) return now.boot >= own_->next;
  failpoint(Failpoint::snapshot_walked);
  own_->finishing = true;
  own_->next = {};
  finish();
  return false;
}

void Snapshots::finish() {
  DiskJob job;
  archives_.add_to(job);
  job.then = FinishOwnSnapshot{own_->meta};
  ports_.write(std::move(job));
}

void Snapshots::unsettled(Now now) {
  if (own_ && own_->is_given_up) return own_.reset();
  if (own_) own_->next = now.boot + chunk_pause;
}

void Snapshots::finished(Now now, const SnapshotMeta& meta) {
  if (!own_) return;
  const LogIndex kept = own_->keep_from;
  failpoint(Failpoint::snapshot_known);
  replica_.compacted(now.boot, meta, kept);
  ports_.write(disk_job(CompactLog{kept}));
  snapshot_bytes_ = meta.bytes;
  shell_.is_snapshot_unreadable = false;
  own_.reset();
}

void Snapshots::discarded(Now now, const Error& why) {
  telemetry::log_error(
      "snapshot_unreadable",
      {{"what", why.what}, {"advice", "see ops/docs/runbook-alerts.md#vigiesnapshotunreadable"}});
  shell_.is_snapshot_unreadable = true;
  retry_at_ = now.boot + unreadable_retry;
  own_.reset();
}

void Snapshots::read(const replica::SendSnapshotChunk& wish) {
  ++reads_[wish.to];
  ports_.write(disk_job(ReadSnapshotChunk{wish}));
}

void Snapshots::was_read_for(SiteId site) {
  if (--reads_[site] <= 0) reads_.erase(site);
}

void Snapshots::receive(const std::vector<replica::WriteSnapshotChunk>& chunks, bool is_last) {
  for (const replica::WriteSnapshotChunk& chunk : chunks) {
    if (chunk.number == 0) {
      if (room_.snapshot_begun()) room_.abandon_snapshot();
      // The disk begins anew with these chunks. One that it is finishing now may yet be on it, and
      // the replica must know.
      const bool is_with_disk = own_ && own_->finishing && !own_->next;
      if (is_with_disk) {
        own_->is_given_up = true;
      } else {
        own_.reset();
      }
      loader_ = std::make_unique<room::SnapshotLoader>();
    }
    if (const auto fed = loader_->feed(chunk.bytes.bytes()); !fed) refuse_received(fed.error());
  }
  if (!is_last) return;
  auto room = std::exchange(loader_, nullptr)->finish();
  if (!room) refuse_received(room.error());
  received_ = std::move(*room);
}

void Snapshots::refuse_received(const Error& why) {
  telemetry::log_error("leader_snapshot_unreadable",
                       {{"leader", replica_.leader()},
                        {"what", why.what},
                        {"advice", "see ops/docs/runbook-alerts.md#vigiesnapshotunreadable"}});
  ports_.leave(exit_begin_anew);
}

void Snapshots::install(const SnapshotMeta& meta) {
  failpoint(Failpoint::room_install_before);
  VIGIE_ASSERT(received_.has_value());
  room_ = *std::exchange(received_, std::nullopt);
  shell_.is_snapshot_unreadable = false;
  VIGIE_ASSERT(room_.applied() == meta.index);
  snapshot_bytes_ = meta.bytes;
  log_bytes_ = 0;
  telemetry::log_info("snapshot_installed", {{"index", meta.index}, {"bytes", meta.bytes}});
}

}  // namespace vigie::actors
