#include "actors/host/base/retention_jobs.hpp"

#include <algorithm>
#include <charconv>
#include <string>
#include <vector>

#include "actors/core/room/state/blank.hpp"

namespace vigie::actors {
namespace {

using ErasureStage = ErasureJob::Stage;

std::string record_name(LogIndex index, ExamId exam) {
  return "archive record " + std::to_string(index.value) + " of exam " + std::to_string(exam.value);
}

Result<void> recall_completed(const storage::Journal& journal, ErasureJob& job) {
  const auto value = journal.value(erased_value);
  if (!value) return value.error();
  const std::string digits = value->value_or("");
  std::from_chars(digits.data(), digits.data() + digits.size(), job.completed.value);
  const bool is_done = job.completed >= job.forgotten->changed;
  job.stage = is_done ? ErasureStage::files_done : ErasureStage::blank;
  job.place.part = storage::ScrubPlace::Part::archive;
  return {};
}

/// A damaged record is left to the scrub, which needs what remains of it to check a peer's copy.
/// The others are erased meanwhile.
void note_damage(const storage::ArchiveDamage& damage, ErasureJob& job) {
  if (!damage.index) {  // compacting a damaged table file would stop the node
    job.problem = Error{Errc::corrupt, "archive: " + damage.what};
    job.stage = ErasureStage::files_done;
    return;
  }
  const bool may_be_covered =
      job.forgotten->covers(damage.index, damage.exam, {}) || !job.forgotten->hospitals.empty();
  if (!may_be_covered) return;
  job.problem = Error{Errc::corrupt, record_name(damage.index, damage.exam) + ": " + damage.what};
}

/// Earlier blanks are read too, because the purge must not compact a damaged file.
Result<void> blank_slice(storage::Journal& journal, ErasureJob& job, std::size_t bytes_max) {
  std::vector<storage::ArchiveRecord> blanks;
  const auto collect = [&](LogIndex index, ExamId exam, std::string_view bytes) {
    if (!room::is_blank(bytes) && room::is_covered(*job.forgotten, index, exam, bytes)) {
      blanks.push_back({index, exam, room::blank_of(bytes)});
    }
    return true;
  };
  const auto damage = journal.scrub(job.place, bytes_max, collect, storage::ScrubLookups::skip);
  if (!damage) return damage.error();
  const bool is_over =
      job.place.part == storage::ScrubPlace::Part::over || job.place.index > job.forgotten->changed;
  if (is_over) job.stage = ErasureStage::purge;
  if (*damage) note_damage(**damage, job);
  job.blanked += blanks.size();
  return journal.replace_archived(blanks);
}

void follow_purge(storage::Journal& journal, ErasureJob& job) {
  const auto is_purged = journal.purges(job.stage == ErasureStage::purge);
  if (!is_purged) job.problem = is_purged.error();
  job.stage = !is_purged || *is_purged ? ErasureStage::files_done : ErasureStage::wait;
}

}  // namespace

Result<void> go_on(storage::Journal& journal, ErasureJob& job, std::size_t bytes_max) {
  if (job.stage == ErasureStage::recall) return recall_completed(journal, job);
  if (job.stage == ErasureStage::blank) return blank_slice(journal, job, bytes_max);
  if (job.stage == ErasureStage::purge) {
    if (auto purged = journal.purge_log(); !purged) return purged;
  }
  follow_purge(journal, job);
  return {};
}

/// An index counts only when all its records have expired, so `through` follows one index behind.
void go_on(const storage::Journal& journal, ExpiryScan& scan, std::size_t bytes_max) {
  std::size_t bytes = 0;
  LogIndex current = scan.through;
  bool is_current_expired = true;
  scan.is_over = true;
  const auto read = journal.scan_archive(scan.through, [&](const storage::ArchiveRecord& record) {
    if (record.index > scan.limit) return false;
    if (record.index != current) {
      scan.through = current;
      if (bytes >= bytes_max) return scan.is_over = false;
      current = record.index;
    }
    bytes += record.bytes.size();
    const auto trace = room::trace_of(record.bytes);
    if (!trace) {
      scan.problem = Error{Errc::corrupt, record_name(record.index, record.exam) + ": unreadable"};
    }
    is_current_expired =
        trace && trace->ended_at < scan.cutoff && scan.expired.contains(trace->ended_at);
    if (is_current_expired) scan.overdue = std::max(scan.overdue, scan.cutoff - trace->ended_at);
    return is_current_expired;
  });
  if (!read) scan.problem = read.error();
  if (read && is_current_expired) scan.through = current;
}

}  // namespace vigie::actors
