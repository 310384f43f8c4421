// Images arrive: started, counted, complete (T9, T10).
#include <algorithm>
#include <optional>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/late_text.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/omitted_arguments.hpp"
#include "actors/core/room/rules/order_changes.hpp"

namespace vigie::room {
namespace {

void add_names(std::vector<std::string>& have, const std::vector<std::string>& more,
               std::size_t count_max) {
  for (const std::string& name : more) {
    if (name.empty() || name.size() > limits::name_bytes || have.size() >= count_max) continue;
    if (!std::ranges::contains(have, name)) have.push_back(name);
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
  event.session =
      levels::binds_texts(ctx.level()) ? responsible_reader(ctx.state, exam) : in_hand_of(exam);
  if (is_final(exam.state)) {
    add_task_item(ctx, exam, TaskKind::images_after_report);
    open_task(ctx, exam, TaskKind::images_after_report, ctx.rules().task);
  }
}

/// Images for an exam that is not (any more) waiting for them.
bool only_noted(ExamState state) {
  return state != ExamState::protocolled && state != ExamState::acquiring;
}

Refusal check_not_over(const Attempt& ctx, const Exam* exam) {
  if (!exam) return refuse(Errc::unknown_key_order);
  if (!may_speak_for(ctx, exam->request.establishment)) return refuse(Errc::unauthorised);
  const bool over = exam->state == ExamState::refused || exam->state == ExamState::cancelled ||
                    exam->state == ExamState::closed;
  return over ? std::optional(with_state(refuse(Errc::wrong_state), *exam)) : std::nullopt;
}

/// A hospital's system reports what has already happened, so it gets a task instead of a refusal.
bool is_person(Role role) { return role != Role::node && role != Role::gateway; }

/// Why the scan must not be done now (T47).
Refusal check_scan(const Exam& exam) {
  const bool is_paused = is_moved(exam) ? exam.local.was_held : exam.state == ExamState::held;
  if (stage_of(exam) >= ExamState::ready) return {};
  if (stage_of(exam) < ExamState::protocolled || is_paused) return wrong_state(exam);
  if (has(exam.flags, ExamFlag::unacked_change))
    return refuse(Errc::wrong_state, Why::change_unacked);
  return {};
}

/// Nothing that awaits its acknowledgement puts in doubt what the images show.
bool has_only_hazards(const Exam& exam) {
  return exam.late_text.is_only_change ||
         exam.stops.unacked.without(Concerns::of(Concern::urgency)) ==
             Concerns::of(Concern::hazard);
}

/// As check_scan(), but no hazard delays the reading of images that exist (T63).
Refusal check_completion(const Attempt& ctx, const Exam& exam, bool has_images) {
  const Refusal no = check_scan(exam);
  const bool is_for_hazard = no && no->reason.why == Why::change_unacked && has_only_hazards(exam);
  const bool is_scanned = has_images || has_begun(exam);
  return is_for_hazard && is_scanned && levels::weighs_hazards(ctx.level()) ? Refusal{} : no;
}

Refusal check_dose(const Exam& exam) {
  if (exam.parent) return refuse(Errc::wrong_state, Why::ask_parent);
  return exam.request.modality == Modality::mr ? refuse(Errc::bad_value, Why::no_radiation)
                                               : Refusal{};
}

/// Once for each cause, however many messages report the scan.
/// @param cause Stored as the note that identifies it: its wording is frozen.
void open_scan_task(Context& ctx, Exam& exam, const char* cause) {
  if (std::ranges::contains(exam.notes, cause, &Note::text)) return;
  note(ctx, exam, EventKind::acquisition_reported, cause);
  open_task(ctx, exam, TaskKind::unapproved_scan, ctx.rules().task);
}

/// A regulator has reviewed every change, and the hospital has the protocol that resulted (T64).
/// If it lacks one that withdraws the injection, that instruction already asks for the call.
bool is_settled_by_review(const Context& ctx, const Exam& exam) {
  const Instruction* revision = find_instruction(exam, InstructionKind::protocol);
  const bool is_untold = revision && revision->is_pending() && !revision->needs_person;
  return levels::settles_by_review(ctx.level()) && !has_task(exam, TaskKind::review_change) &&
         !is_untold;
}

/// Text has arrived since the last stop, so the review of that stop may not have shown it.
bool has_unreviewed_text(const Exam& exam) {
  for (auto item = exam.timeline.rbegin(); item != exam.timeline.rend() && !is_stop(*item);
       ++item) {
    if (is_event(*item, EventKind::text_received)) return exam.late_text.is_ack_requested;
  }
  return false;
}

/// The scan was reported while a change awaits its acknowledgement.
void note_unacked_scan(Context& ctx, Exam& exam) {
  if (exam.late_text.is_only_change) {
    // Text alone is the regulators' work only once referred, and that task ends with the scan.
    if (exam.late_text.is_referred)
      open_scan_task(ctx, exam, "réalisé sans que la dernière information de l'hôpital soit lue");
    return;
  }
  if (is_settled_by_review(ctx, exam)) {
    if (!has_only_hazards(exam)) return;  // the reader must still see what else has changed
    const Instruction* revision = find_instruction(exam, InstructionKind::protocol);
    if (revision && revision->is_pending()) return;  // the technologist may be about to inject
    if (has_unreviewed_text(exam)) return;
    clear_unacked(exam);
    return drop_late_text(ctx, exam);
  }
  // The start was judged by what was known then. A later hazard has its own review.
  const bool was_running = exam.state == ExamState::acquiring && !awaits_more_images(exam);
  if (was_running && has_only_hazards(exam) && levels::weighs_hazards(ctx.level())) return;
  open_scan_task(ctx, exam, "réalisé sans que la modification soit vue");
}

bool completes(const Exam& exam, const ImagesProgress& command) {
  const std::uint32_t expected = command.expected > 0 ? command.expected : exam.images_expected;
  return expected > 0 && std::max(exam.images, command.received) >= expected;
}

/// Neither the command nor the exam knows of any image.
bool lacks_images(const Exam& exam, const AcquisitionComplete& command) {
  return command.images == 0 && exam.images == 0 && command.studies.empty() &&
         command.accessions.empty() && stage_of(exam) < ExamState::ready;
}

/// @return false: the exam had that dose already.
bool record_dose(Context& ctx, Exam& exam, const std::string& dose) {
  if (dose.empty() || dose == exam.dose || !levels::keeps_added_texts(ctx.level())) return false;
  if (levels::refuses_unsafe(ctx.level()) && check_dose(exam)) {
    open_scan_task(ctx, exam, "dose de rayons X reçue pour un examen qui n'en a pas");
    return true;
  }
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

void note_scan(Context& ctx, Exam& exam) {
  if (!levels::refuses_unsafe(ctx.level()) || has(exam.flags, ExamFlag::announced)) return;
  const Refusal no = check_scan(exam);
  // Some hospitals send their order only once the exam is done.
  if (!no || exam.request.images_complete || exam.timeline.front().index == ctx.index) return;
  if (no->reason.why == Why::change_unacked) return note_unacked_scan(ctx, exam);
  open_scan_task(
      ctx, exam,
      exam.protocol.empty() ? "réalisé sans protocole" : "réalisé pendant la mise en attente");
}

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

Refusal check(const Attempt& ctx, const AcquisitionStarted& command) {
  const Exam* found = find_exam(ctx.state, command.exam);
  if (auto no = check_not_over(ctx, found)) return no;
  if (starts_scan(ctx, *found)) return {};
  if (found->state != ExamState::protocolled) {
    return stage_of(*found) >= ExamState::acquiring ? done_again(*found) : wrong_state(*found);
  }
  if (is_person(ctx.role) && levels::assesses_changes(ctx.level())) return check_scan(*found);
  return {};
}

Answer on_acquisition_started(Context& ctx, const AcquisitionStarted& command) {
  Exam& exam = ctx.state.edit_exam(find_exam(ctx.state, command.exam)->id);
  if (starts_scan(ctx, exam)) start_scan(ctx, exam);
  if (exam.state != ExamState::protocolled) return done(exam);
  note_scan(ctx, exam);
  enter(ctx, exam, ExamState::acquiring);
  record(ctx, exam, EventKind::acquisition_started);
  return done(exam);
}

Refusal check(const Attempt& ctx, const ImagesProgress& command) {
  const Exam* found = find_exam(ctx.state, command.exam);
  if (auto no = check_not_over(ctx, found)) return no;
  // Before the protocol a count is only noted: the exam still waits for a regulator.
  const bool makes_ready = !found->protocol.empty() && completes(*found, command);
  return levels::refuses_unsafe(ctx.level()) && is_person(ctx.role) && makes_ready
             ? check_completion(ctx, *found, true)
             : Refusal{};
}

Answer on_images_progress(Context& ctx, const ImagesProgress& command) {
  Exam& exam = ctx.state.edit_exam(find_exam(ctx.state, command.exam)->id);
  const bool more = command.received > exam.images;
  images_seen(ctx, exam, command.received);
  if (command.expected > 0) exam.images_expected = command.expected;
  const bool complete = completes(exam, command);
  if (complete && exam.scan.is_running) end_scan(ctx, exam);
  if (complete || (more && stage_of(exam) == ExamState::protocolled)) note_scan(ctx, exam);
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

Refusal check(const Attempt& ctx, const AcquisitionComplete& command) {
  const Exam* found = find_exam(ctx.state, command.exam);
  if (auto no = check_not_over(ctx, found)) return no;
  if (command.partial && ctx.role != Role::regulator) return refuse(Errc::unauthorised);
  if (command.dose.size() > limits::dose_bytes && levels::keeps_added_texts(ctx.level())) {
    return refuse(Errc::too_large, Why::dose_size);
  }
  if (!levels::refuses_unsafe(ctx.level()) || !is_person(ctx.role)) return {};
  // A regulator passes on what the hospital has said, and cannot acknowledge a change for it.
  auto no = check_completion(ctx, *found, !lacks_images(*found, command));
  if (no && (ctx.role != Role::regulator || no->reason.why != Why::change_unacked)) return no;
  if (command.partial && lacks_images(*found, command))
    return refuse(Errc::wrong_state, Why::no_images);
  if (!command.dose.empty()) return check_dose(*found);
  const bool adds =
      command.images > found->images || !command.studies.empty() || !command.accessions.empty();
  if (stage_of(*found) >= ExamState::ready && !adds) return done_again(*found);
  return {};
}

Answer on_acquisition_complete(Context& ctx, const AcquisitionComplete& command) {
  Exam& exam = ctx.state.edit_exam(find_exam(ctx.state, command.exam)->id);
  if (!exam.imaging.reported_at) note_scan(ctx, exam);
  const bool had_accession = !exam.request.accessions.empty();
  add_names(exam.request.accessions, command.accessions, limits::accessions_count);
  if (!had_accession && !exam.request.accessions.empty())
    resend_for_filing(ctx, exam, is_document_filed(exam));
  add_names(exam.request.studies, command.studies, limits::studies_count);
  const bool has_new_dose = record_dose(ctx, exam, command.dose);
  const bool ends_scan = !command.partial && end_scan(ctx, exam);
  const bool has_news = has_new_dose || ends_scan;
  if (is_left_to_pacs(ctx, exam.request.establishment)) {
    return report_acquisition(ctx, exam) || has_news ? done(exam) : done_again(exam);
  }
  const bool is_dose_only =
      is_person(ctx.role) && !command.dose.empty() && lacks_images(exam, command);
  if (is_dose_only && levels::refuses_unsafe(ctx.level())) {
    report_acquisition(ctx, exam);  // so that images_stalled opens if no image follows
    Answer answer = done(exam);
    explain(answer, Why::dose_only);
    return answer;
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
    noted.duplicate = !early && !more && !has_news;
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

Refusal check(const Attempt& ctx, const RecordDose& command) {
  if (auto no = check_not_over(ctx, ctx.exam)) return no;
  if (command.dose.empty()) return refuse(Errc::bad_value, Why::field_bad, {"dose"});
  if (!is_person(ctx.role)) return {};
  return stage_of(*ctx.exam) < ExamState::protocolled ? wrong_state(*ctx.exam)
                                                      : check_dose(*ctx.exam);
}

Answer on_record_dose(Context& ctx, const RecordDose& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  if (stage_of(exam) < ExamState::acquiring) note_scan(ctx, exam);
  return record_dose(ctx, exam, command.dose) ? done(exam) : done_again(exam);
}

}  // namespace vigie::room
