// Images arrive: started, counted, complete (T9, T10).
#include <algorithm>
#include <optional>

#include "actors/core/room/context.hpp"
#include "actors/core/room/filing.hpp"
#include "actors/core/room/imaging.hpp"

namespace vigie::room {
namespace {

void add_names(std::vector<std::string>& have, const std::vector<std::string>& more,
               std::size_t count_max) {
  for (const std::string& name : more) {
    if (name.empty() || name.size() > limits::name_bytes || have.size() >= count_max) continue;
    if (std::find(have.begin(), have.end(), name) == have.end()) have.push_back(name);
  }
}

void images_seen(Context& ctx, Exam& exam, std::uint32_t received) {
  close_task(ctx, exam, TaskKind::find_patient);
  if (!exam.first_image_at) exam.first_image_at = ctx.at;
  exam.images_at = ctx.at;
  exam.images = std::max(exam.images, received);
}

/// T30: shown to its reader; after the report its author looks at them.
void images_added(Context& ctx, Exam& exam) {
  Event& event = record(ctx, exam, EventKind::images_added, std::to_string(exam.images));
  event.session = in_hand_of(exam);
  if (is_final(exam.state)) {
    open_task(ctx, exam, TaskKind::images_after_report, ctx.rules().task);
  }
}

/// Images for an exam that is not (any more) waiting for them.
bool only_noted(ExamState state) {
  return state != ExamState::protocolled && state != ExamState::acquiring;
}

std::optional<Answer> refusal(const Context& ctx, const Exam* exam) {
  if (!exam) return refuse(Errc::unknown_key_order);
  if (!may_speak_for(ctx, exam->request.establishment)) return refuse(Errc::unauthorised);
  const bool over = exam->state == ExamState::refused || exam->state == ExamState::cancelled ||
                    exam->state == ExamState::closed;
  return over ? std::optional(with_state(refuse(Errc::wrong_state), *exam)) : std::nullopt;
}

/// @return false: the exam had that dose already.
bool record_dose(Context& ctx, Exam& exam, const std::string& dose) {
  if (dose.empty() || dose == exam.dose || !levels::keeps_added_texts(ctx.level())) return false;
  exam.dose = dose;
  record(ctx, exam, EventKind::dose_recorded);
  return true;
}

/// HL7 "done" says that the scanner has finished, not that the PACS has the images. The gateway
/// sees it and waits for a shorter quiet time. @return false: it changes nothing.
bool report_acquisition(Context& ctx, Exam& exam) {
  if (exam.imaging.reported_at || stage_of(exam) >= ExamState::ready) return false;
  exam.imaging.reported_at = ctx.at;
  if (!exam.first_image_at) exam.first_image_at = ctx.at;
  close_task(ctx, exam, TaskKind::find_patient);
  if (exam.state == ExamState::acquiring) exam.reminders = 0;
  if (exam.state == ExamState::protocolled) {
    enter(ctx, exam, ExamState::acquiring);
    record(ctx, exam, EventKind::acquisition_started);
  }
  record(ctx, exam, EventKind::acquisition_reported);
  return true;
}

}  // namespace

void open_stalled_task(Context& ctx, Exam& exam) {
  if (!levels::opens_stalled_task(ctx.level())) return;
  exam.reminders = 1;
  open_task(ctx, exam, TaskKind::images_stalled, ctx.rules().task);
}

void update_stalled_task(Context& ctx, const Exam& found) {
  // Images that began during a hold can stall too.
  if (found.state == ExamState::protocolled && waits_for_pacs(found)) {
    Exam& exam = ctx.state.edit_exam(found.id);
    enter(ctx, exam, ExamState::acquiring);
    record(ctx, exam, EventKind::acquisition_started);
  }
  const bool is_stalled = found.state == ExamState::acquiring && found.reminders > 0;
  if (!is_stalled && has_task(found, TaskKind::images_stalled))
    close_task(ctx, ctx.state.edit_exam(found.id), TaskKind::images_stalled);
}

Answer on_acquisition_started(Context& ctx, const AcquisitionStarted& command) {
  const Exam* found = find_exam(ctx.state, command.exam);
  if (const auto no = refusal(ctx, found)) return *no;
  if (found->state != ExamState::protocolled) {
    Answer again = done(*found);
    again.duplicate = true;
    if (stage_of(*found) >= ExamState::acquiring) return again;
    return wrong_state(*found);
  }
  // A hospital's system reports what has already happened.
  const bool is_person = ctx.role != Role::node && ctx.role != Role::gateway;
  if (is_person && has(found->flags, ExamFlag::unacked_change) &&
      levels::assesses_changes(ctx.level())) {
    return refuse(Errc::wrong_state, Why::change_unacked);
  }
  Exam& exam = ctx.state.edit_exam(found->id);
  enter(ctx, exam, ExamState::acquiring);
  record(ctx, exam, EventKind::acquisition_started);
  return done(exam);
}

Answer on_images_progress(Context& ctx, const ImagesProgress& command) {
  const Exam* found = find_exam(ctx.state, command.exam);
  if (const auto no = refusal(ctx, found)) return *no;
  Exam& exam = ctx.state.edit_exam(found->id);
  const bool more = command.received > exam.images;
  images_seen(ctx, exam, command.received);
  if (command.expected > 0) exam.images_expected = command.expected;
  const bool complete = exam.images_expected > 0 && exam.images >= exam.images_expected;
  if (only_noted(exam.state)) {
    const ExamState stage = stage_of(exam);
    if (complete && stage < ExamState::ready) exam.request.images_complete = true;
    if (more && stage >= ExamState::ready) images_added(ctx, exam);
    return done(exam);
  }
  if (exam.state == ExamState::protocolled) {
    enter(ctx, exam, ExamState::acquiring);
    record(ctx, exam, EventKind::acquisition_started);
  }
  if (complete) {
    make_ready(ctx, exam);
  } else {
    if (more) exam.reminders = 0;  // they flow again
    mention(ctx, exam, EventKind::images_progress, std::to_string(exam.images));
  }
  return done(exam);
}

Answer on_acquisition_complete(Context& ctx, const AcquisitionComplete& command) {
  const Exam* found = find_exam(ctx.state, command.exam);
  if (const auto no = refusal(ctx, found)) return *no;
  if (command.partial && ctx.role != Role::regulator) return refuse(Errc::unauthorised);
  if (command.dose.size() > limits::dose_bytes && levels::keeps_added_texts(ctx.level())) {
    return refuse(Errc::too_large, Why::dose_size);
  }
  Exam& exam = ctx.state.edit_exam(found->id);
  const bool had_accession = !exam.request.accessions.empty();
  add_names(exam.request.accessions, command.accessions, limits::accessions_count);
  if (!had_accession && !exam.request.accessions.empty())
    resend_for_filing(ctx, exam, is_document_filed(exam));
  add_names(exam.request.studies, command.studies, limits::studies_count);
  const bool has_new_dose = record_dose(ctx, exam, command.dose);
  if (is_left_to_pacs(ctx, exam.request.establishment)) {
    return report_acquisition(ctx, exam) || has_new_dose ? done(exam) : done_again(exam);
  }
  if (stage_of(exam) < ExamState::ready) exam.imaging.is_complete = false;
  const bool more = command.images > exam.images;
  images_seen(ctx, exam, command.images);
  if (only_noted(exam.state)) {
    // READY as soon as a protocol is given, or what is on hold goes on.
    const bool early = stage_of(exam) < ExamState::ready;
    if (early) exam.request.images_complete = true;
    if (early || more) images_added(ctx, exam);
    Answer noted = done(exam);
    noted.duplicate = !early && !more && !has_new_dose;
    return noted;
  }
  if (exam.state == ExamState::protocolled) {
    enter(ctx, exam, ExamState::acquiring);
    record(ctx, exam, EventKind::acquisition_started);
  }
  exam.request.images_complete = true;
  if (command.partial) exam.flags = exam.flags | ExamFlag::partial;
  make_ready(ctx, exam);
  return done(exam);
}

}  // namespace vigie::room
