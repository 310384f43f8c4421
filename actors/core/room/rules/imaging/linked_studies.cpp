// The studies that are linked to an exam. Its images are complete when it has a study and all of
// them are quiet (T10). What changes afterwards is shown to its reader.
#include <algorithm>
#include <limits>
#include <utility>

#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/omitted_arguments.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/types/node/basis.hpp"

namespace vigie::room {
namespace {

bool has_study_in(const Exam& exam, StudyState state) {
  const std::vector<Study>& studies = exam.imaging.studies;
  return std::ranges::contains(studies, state, &Study::state);
}

std::uint32_t image_total(const Exam& exam) {
  std::uint64_t total = 0;
  for (const Study& study : exam.imaging.studies) total += study.images;
  return static_cast<std::uint32_t>(
      std::min<std::uint64_t>(total, std::numeric_limits<std::uint32_t>::max()));
}

void images_arrive(Context& ctx, Exam& exam) {
  if (stage_of(exam) == ExamState::protocolled && !exam.first_image_at) note_scan(ctx, exam);
  close_task(ctx, exam, TaskKind::find_patient);
  if (!exam.first_image_at) exam.first_image_at = ctx.at;
  exam.images_at = ctx.at;
  if (exam.state == ExamState::acquiring) exam.reminders = 0;
  if (exam.state != ExamState::protocolled) return;
  enter(ctx, exam, ExamState::acquiring);
  record(ctx, exam, EventKind::acquisition_started);
}

/// Takes back what the studies had completed: before READY if one is growing, and for an exam that
/// waits for a reader if none is left. It never takes back a person's word.
void withdraw_completion(Context& ctx, Exam& exam) {
  const bool is_growing = has_study_in(exam, StudyState::growing);
  const bool has_none = !is_growing && !has_study_in(exam, StudyState::quiet);
  const ExamState stage = stage_of(exam);
  if (has_none && stage <= ExamState::ready) exam.images_at = {};
  const bool is_void = stage < ExamState::ready ? is_growing || exam.images == 0
                                                : stage == ExamState::ready && exam.images == 0;
  if (!is_void || !exam.imaging.is_complete) return;
  exam.imaging.is_complete = exam.request.images_complete = false;
  if (stage != ExamState::ready) return;
  if (exam.state == ExamState::held) {
    exam.held_from = ExamState::acquiring;
  } else {
    enter(ctx, exam, ExamState::acquiring);
  }
}

/// A series arrives over many commands. The reader is notified when it begins and when it ends,
/// and after the report it opens one task.
void late_images_arrive(Context& ctx, Exam& exam, const Study& before, const Study& after) {
  const FedTime last_step = is_final(exam.state) ? exam.signed_at : exam.ready_at;
  const bool continues =
      before.state == StudyState::growing && before.images > 0 && before.images_at > last_step;
  const bool has_more = after.images > before.images;
  const bool begins = has_more && !continues;
  const bool ends = continues && after.state == StudyState::quiet;
  if (begins || ends) {
    notify_readers(ctx, exam, EventKind::images_added, std::to_string(exam.images));
  }
  if (has_more) add_task_item(ctx, exam, TaskKind::images_after_report);
  if (begins && is_final(exam.state)) {
    open_task(ctx, exam, TaskKind::images_after_report, ctx.rules().task);
  }
}

void list_study(Exam& exam, const std::string& uid) {
  std::vector<std::string>& uids = exam.request.studies;
  const bool is_listed = std::ranges::contains(uids, uid);
  if (!is_listed && uids.size() < limits::studies_count) uids.push_back(uid);
  std::erase_if(exam.imaging.priors, [&](const Prior& prior) { return prior.uid == uid; });
}

/// T75: a text that was written on a wrong or deleted study does not cover the one that replaces
/// it. Call it before the exam's images are counted again.
void uncount_study(Exam& exam, const Study& wrong) {
  for_each_text(exam, [&](Report& text) {
    const std::uint32_t covered = text.basis.images.remaining();
    const bool was_read = covered >= exam.images || wrong.changed <= text.index;
    if (was_read && covered >= wrong.images) text.basis.images.removed += wrong.images;
  });
}

}  // namespace

const Study* linked_study(const Exam& exam, const std::string& uid) {
  const auto at = std::ranges::find(exam.imaging.studies, uid, &Study::uid);
  return at == exam.imaging.studies.end() ? nullptr : &*at;
}

std::vector<ExamId> exams_linked_to(const State& state, EstablishmentId hospital,
                                    const std::string& uid) {
  std::vector<ExamId> exams = state.exams_numbered(hospital, {}, uid);
  std::erase_if(exams, [&](ExamId id) { return !linked_study(*state.exams().find(id), uid); });
  return exams;
}

void notify_readers(Context& ctx, Exam& exam, EventKind kind, const std::string& text) {
  const auto notify = [&](Exam& read) {
    Event& event = record(ctx, read, kind, text);
    event.session = responsible_reader(ctx.state, read);
    event.card = card_of(read);
  };
  notify(exam);
  for (const Exam* found : open_children(ctx.state, exam)) {
    Exam& child = ctx.state.edit_exam(found->id);
    child.request.studies = exam.request.studies;
    child.images = exam.images;
    notify(child);
  }
}

void review_removed_images(Context& ctx, Exam& exam) {
  add_task_item(ctx, exam, TaskKind::images_after_report);
  if (levels::binds_texts(ctx.level()) && is_submitted(exam))
    exam.submission.author_step = AuthorStep::sign_again;
  if (levels::reviews_removed_images(ctx.level()) && is_final(exam.state))
    open_task(ctx, exam, TaskKind::images_after_report, ctx.rules().task);
}

bool has_quiet_images(const Exam& exam) {
  return exam.images > 0 && has_study_in(exam, StudyState::quiet) &&
         !has_study_in(exam, StudyState::growing);
}

void complete_if_quiet(Context& ctx, Exam& exam) {
  if (!has_quiet_images(exam) || stage_of(exam) >= ExamState::ready) return;
  exam.scan.has_paused = awaits_end_of_scan(exam);
  if (exam.scan.has_paused) return;
  if (!std::exchange(exam.request.images_complete, true)) exam.imaging.is_complete = true;
  if (exam.state == ExamState::acquiring) make_ready(ctx, exam);
}

void store_study(Context& ctx, Exam& exam, Study study) {
  std::vector<Study>& studies = exam.imaging.studies;
  auto slot = std::ranges::find(studies, study.uid, &Study::uid);
  const bool is_new = slot == studies.end();
  if (is_new) slot = studies.emplace(studies.end());
  const Study before = std::exchange(*slot, study);
  if (study.state == StudyState::gone) uncount_study(exam, before);
  const std::uint32_t total_before = std::exchange(exam.images, image_total(exam));
  const bool has_grown = is_new || study.images > before.images;
  if (is_new) {
    list_study(exam, study.uid);
    std::erase(exam.unlinked_studies, study.uid);
    notify_readers(ctx, exam, EventKind::study_linked, std::to_string(exam.images));
  }
  if (has_grown) images_arrive(ctx, exam);
  withdraw_completion(ctx, exam);
  if (study.state == StudyState::gone) {
    notify_readers(ctx, exam, EventKind::study_gone, {});
    open_task(ctx, exam, TaskKind::study_gone, ctx.rules().task);
    if (before.images > 0) review_removed_images(ctx, exam);
  } else if (stage_of(exam) < ExamState::ready) {
    if (!is_new) mention(ctx, exam, EventKind::images_progress, std::to_string(exam.images));
  } else if (!is_new || exam.images > total_before) {  // a person may have counted them already
    late_images_arrive(ctx, exam, before, study);
  }
  if (!has_study_in(exam, StudyState::gone)) close_task(ctx, exam, TaskKind::study_gone);
  // After WantImages the studies are still quiet, and only a change completes the images again.
  const bool adds_nothing = exam.ready_at && study.state == StudyState::quiet && study.images == 0;
  if ((has_grown || before.state == StudyState::growing) && !adds_nothing)
    complete_if_quiet(ctx, exam);
  ctx.state.reindex(exam);
}

Study take_study_off(Context& ctx, Exam& exam, std::string uid, const char* why) {
  std::vector<Study>& studies = exam.imaging.studies;
  const auto slot = std::ranges::find(studies, uid, &Study::uid);
  VIGIE_ASSERT(slot != studies.end());
  Study study = std::move(*slot);
  studies.erase(slot);
  const bool is_ruled_out = std::string_view(why) == "regulator";  // any other may be linked again
  if (is_ruled_out) uncount_study(exam, study);
  study.linked_by = {};
  study.changed = ctx.index;
  std::erase(exam.request.studies, uid);
  if (exam.local.room && levels::joins_unlinked_studies(ctx.level()) &&
      exam.unlinked_studies.size() < limits::rejected_studies_count)
    exam.unlinked_studies.push_back(uid);
  // An AI result need not name its study, so any of them may be about this one.
  while (levels::compares_identities(ctx.level()) && !exam.findings.empty() &&
         exam.possible_findings.size() < limits::findings_count) {
    exam.possible_findings.push_back(
        {exam.findings.front(), {ctx.index.value, exam.findings.size()}});
    exam.findings.erase(exam.findings.begin());
  }
  exam.images = image_total(exam);
  withdraw_completion(ctx, exam);
  notify_readers(ctx, exam, EventKind::study_unlinked, why);
  if (study.images > 0) review_removed_images(ctx, exam);
  if (!has_study_in(exam, StudyState::gone)) close_task(ctx, exam, TaskKind::study_gone);
  if (study.state == StudyState::growing) complete_if_quiet(ctx, exam);
  // A study that stays with another exam is not listed as in doubt.
  const bool is_unnoticed = !is_ruled_out && exam.state == ExamState::acquiring &&
                            !exams_linked_to(ctx.state, exam.request.establishment, uid).empty();
  if (is_unnoticed) open_stalled_task(ctx, exam);
  ctx.state.reindex(exam);
  return study;
}

bool is_left_to_pacs(const Context& ctx, EstablishmentId hospital) {
  const Establishment* found = ctx.directory().establishment(hospital);
  return ctx.role == Role::node && found && found->images_from_pacs;
}

}  // namespace vigie::room
