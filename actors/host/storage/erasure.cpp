#include "actors/host/storage/erasure.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "ops/telemetry/log.hpp"

namespace vigie::actors {

void Erasure::work(Now now) {
  const LogIndex wanted = room_.state().forgotten().changed;
  metrics_.storage.erasure_pending.set(completed_ < wanted ? 1 : 0);
  if (is_with_disk_ || settings_.is_quarantined()) return;
  if (waiting_) {
    ErasureJob job = *std::exchange(waiting_, std::nullopt);
    return job.stage == ErasureJob::Stage::wait ? post(std::move(job)) : complete(job);
  }
  const bool is_due = completed_ < wanted && (failed_ < wanted || now.boot >= retry_at_);
  if (is_due && replica_.snapshot().index >= wanted && archives_.is_complete()) begin();
}

void Erasure::begin() {
  ErasureJob job;
  job.forgotten = std::make_shared<const room::Forgotten>(room_.state().forgotten());
  post(std::move(job));
}

void Erasure::post(ErasureJob job) {
  is_with_disk_ = true;
  ports_.write(disk_job(std::move(job)));
}

void Erasure::stepped(Now now, ErasureJob job) {
  is_with_disk_ = false;
  completed_ = std::max(completed_, job.completed);
  if (completed_ >= job.forgotten->changed) return;
  if (job.stage == ErasureJob::Stage::wait) {
    waiting_ = std::move(job);
  } else if (job.stage != ErasureJob::Stage::files_done) {
    post(std::move(job));
  } else if (!job.problem) {
    complete(job);
  } else {
    failed_ = job.forgotten->changed;
    retry_at_ = now.boot + std::min(settings_.scrub_pause, 600_s);
    telemetry::log_error("erasure_failed", {{"index", failed_},
                                            {"code", job.problem->code},
                                            {"what", job.problem->what},
                                            {"advice", "see ops/docs/runbook-erasure.md"}});
  }
}

/// If a crash loses the note, the erasure is only repeated.
void Erasure::complete(const ErasureJob& job) {
  if (!ports_.is_index_erased(*job.forgotten)) {
    waiting_ = job;
    return;
  }
  completed_ = job.forgotten->changed;
  DiskJob note;
  note.batch.values.emplace_back(erased_value, std::to_string(completed_.value));
  ports_.write(std::move(note));
  telemetry::log_info("erasure_completed", {{"index", completed_}, {"records", job.blanked}});
}

}  // namespace vigie::actors
