// Up to level 12, a note postponed the resend after a move, and the timeline said what was sent.
#include <algorithm>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/local_rules.hpp"

namespace vigie::room::replay {

namespace {

/// The regulator, or the report's author, has yet to answer a change to another patient.
bool is_patient_in_doubt(const Exam& exam) {
  return exam.stops.unreviewed.contains(Concern::patient) ||
         (exam.stops.unacked.contains(Concern::patient) &&
          (is_open(exam) || has_task(exam, TaskKind::ack_change)));
}

bool is_postponement(const Note& note) {
  return note.event == static_cast<std::uint8_t>(EventKind::delivery_owed);
}

/// An open exam needs no resend, because its final report follows.
void postpone_resend(Context& ctx, Exam& exam) {
  if (is_open(exam) || std::ranges::any_of(exam.notes, is_postponement)) return;
  note(ctx, exam, EventKind::delivery_owed,
       "le compte rendu sera renvoyé sous la nouvelle identité une fois la modification vérifiée ; "
       "le retirer s'il concerne un autre patient");
}

/// True if `report` was signed in a local room, and the timeline has `kind` by its author and at
/// its time.
bool has_local_event(const Exam& exam, const Report& report, EventKind kind) {
  return report.epoch.origin != 0 && report.kind != ReportKind::preliminary &&
         std::ranges::any_of(exam.timeline, [&](const TimelineItem& item) {
           return is_event(item, kind) && item.by == report.author && item.at == report.at;
         });
}

}  // namespace

bool postpones_resend(Context& ctx, Exam& exam) {
  if (levels::binds_texts(ctx.level()) || !is_patient_in_doubt(exam)) return false;
  postpone_resend(ctx, exam);
  return true;
}

void resume_resend(Context& ctx, Exam& exam) {
  if (!levels::binds_texts(ctx.level()) && !is_patient_in_doubt(exam)) end_postponement(ctx, exam);
}

void end_postponement(Context& ctx, const Exam& found) {
  if (std::ranges::none_of(found.notes, is_postponement)) return;
  Exam& exam = ctx.state.edit_exam(found.id);
  std::erase_if(exam.notes, is_postponement);
  resend_for_filing(ctx, exam, is_document_filed(exam));
}

bool was_resent_in(const Exam& exam, LogIndex entry) {
  return has_event(exam, EventKind::resend_asked, previous(entry));
}

bool was_result_phoned(const Exam& exam) { return has_event(exam, EventKind::result_told); }

LocalSending local_sending_of(const Exam& exam, const Report& report) {
  if (has_local_event(exam, report, EventKind::report_preliminary))
    return LocalSending::preliminary;
  const bool was_version = has_local_event(exam, report, EventKind::report_validated) ||
                           has_local_event(exam, report, EventKind::report_revised);
  return was_version ? LocalSending::final_ : LocalSending::none;
}

}  // namespace vigie::room::replay
