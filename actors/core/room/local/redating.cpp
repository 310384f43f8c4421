// A centre that rebooted during a cut may have counted another time than the shared room.
#include <algorithm>
#include <cstdint>
#include <string>

#include "actors/core/room/rules/local_rules.hpp"

namespace vigie::room {
namespace {

/// The duty head must tell the hospital. Message and document ids change with the timestamps, so
/// the hospital cannot match a repeated report or an addendum by them.
void open_date_correction_task(Exam& exam, FedTime now, Millis within) {
  if (exam.notes.size() == limits::notes_count) exam.notes.pop_back();
  exam.notes.push_back({static_cast<std::uint8_t>(EventKind::exam_imported),
                        {},
                        now,
                        "horloge fausse : compte rendu mal daté à l'hôpital, doublon possible"});
  if (!has_task(exam, TaskKind::local_conflict)) {
    exam.tasks.push_back({TaskKind::local_conflict, false, now, now + within});
  }
}

}  // namespace

std::string redated(std::string record, const ClockStep& step, const Rules& rules) {
  auto transfer = step.since ? read_transfer(record) : std::nullopt;
  if (!transfer) return record;
  for (Exam& exam : transfer->exams) {
    const bool was_misdated = std::ranges::any_of(exam.reports, [&](const Report& report) {
      return report.version && report.version <= exam.local.final_through &&
             report.at >= step.since;
    });
    if (was_misdated) open_date_correction_task(exam, exam.timeline.back().at, rules.task);
    shift_timestamps(exam, step);
  }
  return transfer_bytes(*transfer);
}

}  // namespace vigie::room
