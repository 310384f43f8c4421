#include "actors/host/storage/scrubbing.hpp"

#include <algorithm>

#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

constexpr Millis repair_answer_max = 2_s;  ///< then the next peer is asked

}  // namespace

Scrubbing::Scrubbing(Shell& shell, const Peers& peers, Archives& archives, Now now)
    : Part(shell),
      peers_(peers),
      archives_(archives),
      next_at_(now.boot + std::min(settings_.scrub_pause, 60_s)) {}

void Scrubbing::work(Now now, bool is_busy) {
  if (repair_ && !repair_->is_writing && now.boot - repair_->asked >= repair_answer_max) ask(now);
  const bool must_wait = settings_.is_quarantined() || is_reading_ || repair_ || is_busy;
  if (must_wait || now.boot < next_at_) return;
  is_reading_ = true;
  if (place_.records == 0) unrepaired_.clear();  // each reading finds them anew
  DiskJob job;
  archives_.add_to(job);
  job.then = Scrub{place_};
  ports_.write(std::move(job));
}

void Scrubbing::count_damaged() { metrics_.storage.archive_damaged.set(unrepaired_.size()); }

void Scrubbing::scrubbed(Now now, Scrubbed slice) {
  is_reading_ = false;
  place_ = slice.place;
  if (place_.part == storage::ScrubPlace::Part::over) {
    telemetry::log_info("scrubbed", {{"records", place_.records}});
    metrics_.storage.scrubs.add();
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
    telemetry::log_error("archive_file_damaged", {{"advice", "see ops/docs/runbook-rejoin.md"}});
    return;
  }
  repair_ = Repair{};
  repair_->record = {found.index, found.exam, std::move(found.bytes)};
  found.is_whole ? write(false) : ask(now);
}

void Scrubbing::write(bool is_agreed) {
  repair_->is_writing = true;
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
  if (record.bytes.size() == piece.size) return write(record.bytes == repair_->first_answer);
  repair_->asked = now.boot;
  outbox_.to(repair_->peer, codec::peer_archive_wish_bytes).archive_wish = repair_->wish();
}

void Scrubbing::repaired(Now now, const ArchiveRepair& repair) {
  if (!repair_) return;
  repair_->is_writing = false;
  if (!repair.is_done) {  // what is left here does not say that it is the right one
    repair_->first_answer = repair.record.bytes;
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
                        {"advice", "no peer has it whole now; tried again"}});
  unrepaired_.emplace(repair_->record.index, repair_->record.exam);
  count_damaged();
  repair_.reset();
}

}  // namespace vigie::actors
