#include "tests/sim/disk.hpp"

namespace vigie::sim {

Time Disk::begin() {
  busy_ = true;
  std::deque<actors::DiskJob> jobs;
  jobs.swap(jobs_);
  bool writes = false;
  for (const actors::DiskJob& job : jobs) {
    const auto* received = std::get_if<actors::ReceiveSnapshot>(&job.then);
    const auto installs = received ? received->whole : std::nullopt;
    if (job.batch.hard || !job.batch.entries.empty() || installs) {
      marks_.push_back({job.batch.hard, job.batch.entries, installs});
    }
    writes = writes || job.write_no != 0 || !job.batch.archive.empty() ||
             std::holds_alternative<actors::FinishOwnSnapshot>(job.then);
  }
  work_.work(jobs);
  const Time span = chance_.between(profile_.sync_min, profile_.sync_max);
  return writes ? platter_.slow * span + platter_.write_time : platter_.slow * (span / 8 + 1);
}

std::vector<actors::DiskDone> Disk::finish(std::vector<WriteMark>& marks) {
  busy_ = false;
  disk_.sync();
  marks = std::move(marks_);
  marks_.clear();
  return std::exchange(done_, {});
}

}  // namespace vigie::sim
