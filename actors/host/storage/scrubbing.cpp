#include "actors/host/storage/scrubbing.hpp"

#include <algorithm>

#include "actors/core/room/state/blank.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

/// Without progress; then the next peer is asked.
constexpr Millis repair_timeout = 10_s, repair_timeout_if_silent = 2_s;

}  // namespace

Scrubbing::Scrubbing(Shell& shell, const Peers& peers, Archives& archives, Now now)
    : Part(shell),
      peers_(peers),
      archives_(archives),
      next_at_(now.boot + std::min(settings_.scrub_pause, 60_s)) {}

bool Scrubbing::is_overdue(Now now) const {
  const auto peer = peers_.all().find(repair_->peer);
  const bool is_heard = peer != peers_.all().end() && !peers_.is_silent(now, peer->second);
  const BootTime progress =
      std::max(repair_->asked, shell_.links.channel(repair_->peer).received_at());
  return now.boot - progress >= (is_heard ? repair_timeout : repair_timeout_if_silent);
}

void Scrubbing::work(Now now, bool is_busy) {
  if (repair_ && !repair_->is_writing && is_overdue(now)) ask(now);
  const bool must_wait = settings_.is_quarantined() || is_reading_ || repair_ || is_busy;
  if (must_wait || now.boot < next_at_) return;
  is_reading_ = true;
  if (place_.records == 0) unrepaired_.clear();  // each reading finds them anew
  DiskJob job;
  archives_.add_to(job);
  job.then = Scrub{place_, std::make_shared<const room::Forgotten>(room_.state().forgotten()),
                   replica_.snapshot().index};
  ports_.write(std::move(job));
}

void Scrubbing::count_damaged() { metrics_.storage.archive_damaged.set(unrepaired_.size()); }

void Scrubbing::scrubbed(Now now, Scrubbed slice) {
  is_reading_ = false;
  place_ = slice.place;
  if (place_.part == storage::ScrubPlace::Part::over) {
    telemetry::log_info("scrubbed", {{"records", place_.records}});
    metrics_.storage.scrubs.add();
    shell_.has_scrubbed = true;
    count_damaged();
    place_ = {};
    next_at_ = now.boot + settings_.scrub_pause;
  }
  if (!slice.damage) return;
  storage::ArchiveDamage& found = *slice.damage;
  telemetry::log_error("archive_record_damaged",
                       {{"index", found.index}, {"exam", found.exam}, {"what", found.what}});
  if (!found.index) {  // a part of its file: records cannot be put there one by one
    unrepaired_.emplace();
    count_damaged();
    metrics_.storage.archive_file_damaged.set(1);
    telemetry::log_error("archive_file_damaged",
                         {{"advice",
                           "rejoin this centre now: the node exits when it next merges or opens "
                           "that file; see ops/docs/runbook-damage.md"}});
    return;
  }
  repair_ = Repair{};
  if (room::is_blank(found.bytes)) repair_->known_hash = room::record_hash(found.bytes);
  repair_->record = {found.index, found.exam, std::move(found.bytes)};
  found.is_whole ? write(true) : ask(now);
}

/// A peer's record is complete.
void Scrubbing::received(Now now) {
  const storage::ArchiveRecord& record = repair_->record;
  if (room::is_stray_blank(room_.state().forgotten(), record.index, record.exam, record.bytes)) {
    return ask(now);
  }
  write(repair_->known_hash == room::record_hash(record.bytes));
}

/// A peer may be behind with an erasure, and must not bring the exam back.
void Scrubbing::write(bool is_agreed) {
  repair_->is_writing = true;
  storage::ArchiveRecord& record = repair_->record;
  if (room::is_covered(room_.state().forgotten(), record.index, record.exam, record.bytes)) {
    record.bytes = room::blank_of(record.bytes);
  }
  ports_.write(disk_job(ArchiveRepair{repair_->record, is_agreed, false}));
}

/// The next peer, from the first on; each once.
void Scrubbing::ask(Now now) {
  const SiteId* next = peers_.next_after(repair_->peer);
  if (!next) return give_up();
  repair_->peer = *next;
  repair_->asked = now.boot;
  repair_->record.bytes.clear();
  outbox_.to(repair_->peer, codec::peer_archive_wish_bytes).archive_wish = repair_->wish();
}

bool Scrubbing::awaits(SiteId from, const codec::ArchiveChunk& chunk) const {
  return repair_ && from == repair_->peer && chunk.wish == repair_->wish();
}

/// The record, or the next part of it.
void Scrubbing::take(Now now, codec::ArchiveChunk chunk) {
  if (repair_->is_writing) return;
  storage::ArchiveRecord& record = repair_->record;
  const bool has_it = chunk.known && !chunk.pieces.empty() &&
                      chunk.pieces[0].index == record.index &&
                      chunk.pieces[0].exam == record.exam && !chunk.pieces[0].bytes.empty();
  if (!has_it) return ask(now);
  const codec::ArchivePiece& piece = chunk.pieces[0];
  record.bytes += piece.bytes;
  if (record.bytes.size() > std::min<std::size_t>(piece.size, codec::archive_record_bytes)) {
    return ask(now);
  }
  if (record.bytes.size() == piece.size) return received(now);
  repair_->asked = now.boot;
  outbox_.to(repair_->peer, codec::peer_archive_wish_bytes).archive_wish = repair_->wish();
}

void Scrubbing::repaired(Now now, const ArchiveRepair& repair) {
  if (!repair_) return;
  repair_->is_writing = false;
  if (!repair.is_done) {  // what is left here does not say that it is the right one
    repair_->known_hash = room::record_hash(repair.record.bytes);
    return ask(now);
  }
  telemetry::log_info("archive_record_repaired",
                      {{"index", repair.record.index}, {"exam", repair.record.exam}});
  metrics_.storage.repaired.add();
  unrepaired_.erase({repair.record.index, repair.record.exam});
  count_damaged();
  repair_.reset();
}

void Scrubbing::give_up() {
  telemetry::log_error("archive_record_lost",
                       {{"index", repair_->record.index},
                        {"exam", repair_->record.exam},
                        {"advice", "no peer has an intact copy; the next scrub tries again"}});
  unrepaired_.emplace(repair_->record.index, repair_->record.exam);
  count_damaged();
  repair_.reset();
}

}  // namespace vigie::actors
