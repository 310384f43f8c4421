#include "nodes/site/room_lookup.hpp"

#include <utility>

#include "actors/core/room/blank.hpp"
#include "actors/core/room/canonical.hpp"
#include "actors/core/room/exam_lookup.hpp"
#include "actors/core/room/patient_keys.hpp"
#include "ops/telemetry/log.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::site {
namespace {

using ClosedRecords = std::vector<storage::ArchiveRecord>;

ClosedRecords read_closed_records(const storage::Journal& archive,
                                  const std::vector<ExamId>& exams) {
  ClosedRecords records;
  for (const ExamId exam : exams) {
    const auto record = archive.archived(exam);
    if (!record) telemetry::log_error("archive_read_failed", {{"code", record.error().code}});
    if (record && *record) records.push_back(**record);
  }
  return records;
}

/// An erasure holds from its log entry on, before the record is overwritten.
std::vector<Exam> unerased_exams(const room::State& state, const ClosedRecords& records) {
  std::vector<Exam> exams;
  for (const storage::ArchiveRecord& record : records) {
    const bool is_erased =
        room::is_blank(record.bytes) ||
        room::is_covered(state.forgotten(), record.index, record.exam, record.bytes);
    Exam exam;
    if (is_erased || !room::from_canonical(record.bytes, exam)) continue;
    exam.request.patient_key = room::public_patient_key(state, exam.request.patient_key);
    exams.push_back(std::move(exam));
  }
  return exams;
}

}  // namespace

void RoomLookup::find(std::vector<ExamQuery> queries,
                      std::function<void(std::vector<std::vector<Exam>>)> done) {
  room_.post_one(actors::Ask{[queries = std::move(queries), done = std::move(done), level = level_](
                                 actors::Host& host, actors::Now) {
    level->store(host.room().level().value);
    done(room::look_up(host.room().state(), queries));
  }});
}

void RoomLookup::recall(std::vector<MemoKey> keys, std::function<void(std::vector<Memo>)> done) {
  room_.post_one(actors::Ask{
      [keys = std::move(keys), done = std::move(done)](actors::Host& host, actors::Now) {
        done(room::recall(host.room().state(), keys));
      }});
}

void RoomLookup::read_closed(std::vector<ExamId> exams,
                             std::function<void(std::vector<Exam>)> done) {
  room_.post_one(actors::Ask{
      [exams = std::move(exams), done = std::move(done)](actors::Host& host, actors::Now) {
        host.run_query([&host, exams, done](actors::QuerySources& sources) {
          return [&host, done, records = read_closed_records(sources.archive, exams)](actors::Now) {
            done(unerased_exams(host.room().state(), records));
          };
        });
      }});
}

void RoomLookup::catch_up(std::function<void(Errc)> done) {
  room_.post_one(actors::Ask{[done = std::move(done)](actors::Host& host, actors::Now now) {
    host.on_barrier(now, done);
  }});
}

}  // namespace vigie::site
