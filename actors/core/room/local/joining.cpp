// An order that both rooms have (T41). The shared exam keeps its own state. It gains what the
// hospital said in the local room, and the protocol that the hospital was given there.
//
// Orders are compared three ways: as they last agreed, and as each room has them now. A change on
// one side applies. Changes on both sides are left to the duty head.
#include <algorithm>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/hazards.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/late_text.hpp"
#include "actors/core/room/rules/local_orders.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/omitted_arguments.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/twins.hpp"

namespace vigie::room {
namespace {

template <class Item>
void add_missing(std::vector<Item>& have, const std::vector<Item>& more, std::size_t count_max) {
  for (const Item& item : more) {
    if (have.size() < count_max && !std::ranges::contains(have, item)) have.push_back(item);
  }
}

/// How much the local room's changes of the order mattered, since the previous import.
Assessment local_assessment(const Context& ctx, const Arrival& arrival) {
  if (!levels::assesses_changes(ctx.level())) return {};
  const bool is_quiet = !arrival.has_new(EventKind::request_amended) &&
                        !arrival.has_new(EventKind::order_linked) &&
                        !arrival.has_new(EventKind::procedure_changed) &&
                        !arrival.has_new(EventKind::warning_received);
  if (is_quiet) return {arrival.exam.late_text.is_in_order ? Impact::inform : Impact::quiet};
  const Concerns concerns = arrival.exam.stops.all;
  return concerns.empty() ? Assessment{} : Assessment{Impact::stop, concerns};
}

/// The two orders differ by a merge, or by another code for the same examination.
bool is_only_renamed(const Context& ctx, const Exam& exam, const Exam& local) {
  const bool has_other_name = exam.request.patient_key != local.request.patient_key ||
                              exam.request.procedure != local.request.procedure;
  return levels::binds_texts(ctx.level()) && has_other_name &&
         !differs_from_local(ctx.state, exam, local);
}

/// The local stops do not name a change before the protocol, or what differed from the start.
Assessment with_differences(const Context& ctx, const Exam& exam, const Exam& local,
                            Assessment change) {
  if (!levels::binds_texts(ctx.level())) return change;
  const Concerns differing = differences_from_local(ctx.state, exam, local);
  if (!differing.empty()) change.add({Impact::stop, differing});
  change.question_side = current_order(local).question_side;
  return change;
}

void join_order(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  const Bits128 theirs = order_version(local.request), ours = order_version(exam.request);
  if (theirs == ours || is_ended_unread(exam.state)) return;
  const Bits128 agreed = arrival.before ? arrival.before->order : local.local.shared_order;
  const bool is_changed_there = agreed ? theirs != agreed : was_amended(local);
  const bool is_changed_here = agreed ? ours != agreed : was_amended(exam);
  const bool has_same_patient = agreed || arrival.is_order_of(ctx.state, exam);
  Assessment there = local_assessment(ctx, arrival);
  if (there.impact == Impact::unassessed && is_only_renamed(ctx, exam, local))
    there.impact = Impact::inform;
  if (there.impact == Impact::stop) there = with_differences(ctx, exam, local, there);
  // A quiet change gives way to one that matters.
  const bool is_quiet_here = !was_amended(exam) && !has_event(exam, EventKind::order_linked) &&
                             exam.request.patient_key == local.request.patient_key;
  const bool gives_way = !is_changed_here || (is_quiet_here && there.impact == Impact::stop);
  if (is_changed_there && gives_way && has_same_patient)
    return apply_changed_order(ctx, exam, local.request, with_differences(ctx, exam, local, there));
  if (is_changed_here && !is_changed_there) return;  // the shared order is the newer one
  // Neither version can be preferred, so a person decides if the difference matters.
  const bool loses_change = is_changed_there && there.impact != Impact::quiet;
  if (loses_change || differs_from_local(ctx.state, exam, local)) {
    open_conflict(ctx, exam, "la demande diffère de celle reçue en autonomie : appeler l'hôpital");
    if (there.impact != Impact::stop) return;
    stop_exam(ctx, exam, there.concerns | Concerns::of(Concern::set_aside));
    doubt_order(ctx, exam, there.concerns);
  }
}

/// Its sender was told that it is sent, so an unread message displaces one that has been read.
void join_message(const Context& ctx, Exam& exam, const ExamMessage& message) {
  auto& all = exam.messages;
  if (all.size() >= limits::messages_count) {
    if (!levels::continues_when_full(ctx.level()) || !is_unread(exam, message)) return;
    const auto read =
        std::ranges::find_if(all, [&](const auto& one) { return !is_unread(exam, one); });
    if (read == all.end()) return;
    all.erase(read);
  }
  all.push_back(message);
}

/// The shared exam takes only a higher urgency from the local one.
bool takes_urgency(const Exam& exam, const Exam& local) {
  return is_open(exam) && local.urgency < exam.urgency;
}

/// A change of urgency in the timeline delays the pager, so one without effect is left out.
bool is_void_urgency_change(const Exam& exam, const Exam& local, const TimelineItem& item) {
  if (!is_event(item, EventKind::urgency_set) || takes_urgency(exam, local)) return false;
  if (exam.urgency == Urgency::p0) return true;
  // The hospital's request for P0 opens a task. Its screen needs both items to show the refusal.
  return std::ranges::none_of(local.timeline, [&](const TimelineItem& other) {
    return other.index == item.index && is_event(other, EventKind::task_opened);
  });
}

void join_history(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  for (TimelineItem item : local.timeline) {
    if (arrival.before && item.index <= arrival.before->revision) continue;
    // The shared exam has its own record of each change.
    if (is_stop(item) || is_event(item, EventKind::text_received) ||
        is_event(item, EventKind::change_acked))
      continue;
    if (levels::omits_void_urgency_change(ctx.level()) && is_void_urgency_change(exam, local, item))
      continue;
    item.index = ctx.index;
    add_to_timeline(exam, item);
  }
  for (const Note& one : local.notes) {
    if (std::ranges::contains(exam.notes, one)) continue;
    if (exam.notes.size() == limits::notes_count && !levels::resends_for_filing(ctx.level()))
      exam.notes.erase(exam.notes.begin());
    note(ctx, exam, EventKind::exam_imported, {});  // chooses which note to evict
    exam.notes.back() = one;
  }
  for (const ExamMessage& message : local.messages) {
    const bool is_known = std::ranges::contains(exam.messages, message.id, &ExamMessage::id);
    if (!is_known) join_message(ctx, exam, message);
  }
  join_results(ctx, exam, local);
  add_missing(exam.findings, local.findings, limits::findings_count);
  add_missing(exam.answers, local.answers, limits::answers_count);
}

void join_protocol(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  const bool is_bypassed = has(local.flags, ExamFlag::bypassed);
  if (!is_open(exam) || is_ended_unread(local.state)) return;
  if (stage_of(exam) >= ExamState::protocolled) {
    const bool is_given = arrival.has_new(EventKind::protocol_assigned) ||
                          arrival.has_new(EventKind::protocol_revised);
    for (const auto& [name, item] : check_items) {
      if (is_given && local.checklist.*item == CheckAnswer::yes)
        exam.checklist.*item = CheckAnswer::yes;
    }
    const bool has_other_instructions =
        levels::delivers_every_message(ctx.level()) && local.instructions != exam.instructions;
    if (is_given && (local.protocol != exam.protocol || has_other_instructions)) {
      open_conflict(ctx, exam, "autre protocole donné en autonomie : " + local.protocol);
      // The hospital has been sent both, and cannot know which one holds.
      const bool was_sent =
          std::ranges::contains(local.deliveries, protocol_message, &Delivery::version);
      if (was_sent && !has_begun(exam) && !has_begun(local))
        open_task(ctx, exam, TaskKind::call_technologist, ctx.rules().task);
    }
    return;
  }
  if (local.protocol.empty() && !is_bypassed) return;
  if (exam.request.modality == Modality::unknown) exam.request.modality = local.request.modality;
  if (exam.request.region == Region::unknown) exam.request.region = local.request.region;
  if (!exam.group) set_agreement(ctx, exam);
  set_flag(exam, ExamFlag::modality_unknown | ExamFlag::announced, false);
  set_flag(exam, ExamFlag::bypassed, is_bypassed);
  exam.protocol = local.protocol;
  exam.protocol_version = local.protocol_version;
  exam.protocol_acked = local.protocol_acked;
  exam.instructions = local.instructions;
  exam.checklist = local.checklist;
  exam.reason = local.reason;
  exam.skill = local.skill;
  exam.regulator = local.regulator;
  exam.regulator_session = {};
  exam.claimed_until = {};
  if (exam.state == ExamState::held) {
    exam.held_from = ExamState::protocolled;
  } else {
    enter(ctx, exam, ExamState::protocolled);
  }
  if (!has_begun(local)) mark_protocol_pending(ctx, exam);
  // The local regulator did not know what only the shared room was told.
  const bool has_same_order = order_version(exam.request) == order_version(local.request);
  mark_shown(exam);
  const Concerns unacked = local.late_text.is_only_change ? Concerns{} : local.stops.unacked;
  stop_exam(ctx, exam, unacked | (has_same_order ? Concerns{} : exam.stops.all));
}

bool has_rejected(const Exam& exam, const std::string& uid) {
  return std::ranges::contains(exam.imaging.rejected, uid);
}

/// Does the local exam still have a study that a regulator ruled out in the shared room?
bool has_wrong_study(const Context& ctx, const Exam& exam, const Exam& local) {
  return levels::joins_unlinked_studies(ctx.level()) &&
         std::ranges::any_of(local.imaging.studies,
                             [&](const Study& study) { return has_rejected(exam, study.uid); });
}

/// A rejection has no date, so a link by hand may be the newer decision. Such a link yields only if
/// something was unlinked locally, and the duty head checks it either way. They also check a
/// report, of which the local regulator could not know.
void join_rejections(Context& ctx, Exam& exam, const Arrival& arrival) {
  for (const std::string& uid : arrival.exam.imaging.rejected) {
    const Study* linked = linked_study(exam, uid);
    if (!linked) {
      reject_study(exam, uid);
      continue;
    }
    const bool is_manual = static_cast<bool>(linked->linked_by);
    if (!is_manual || arrival.has_new(EventKind::study_unlinked)) unlink_study(ctx, exam, uid);
    if (is_manual || !exam.reports.empty()) {
      open_conflict(ctx, exam, "images écartées en autonomie, mais lues ou rattachées ici");
    }
  }
  for (const std::string& uid : arrival.exam.unlinked_studies) {
    if (arrival.has_new(EventKind::study_unlinked)) take_off_unlinked(ctx, exam, uid, false);
  }
  std::erase_if(exam.request.studies, [&](const auto& uid) { return has_rejected(exam, uid); });
}

/// The other direction. It follows join_reports(), so that a local author is the one notified.
void warn_of_wrong_study(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  if (!has_wrong_study(ctx, exam, local)) return;
  const bool is_manual = std::ranges::any_of(local.imaging.studies, [&](const Study& study) {
    return study.linked_by && has_rejected(exam, study.uid);
  });
  if (is_final(local.state) && is_final(exam.state) && exam.reader == local.reader) {
    notify_readers(ctx, exam, EventKind::study_unlinked, "regulator");
    review_removed_images(ctx, exam);
  }
  if (is_manual || !local.reports.empty()) {
    open_conflict(ctx, exam, "images écartées ici, mais lues ou rattachées en autonomie");
  }
}

void join_priors(Exam& exam, const Exam& local) {
  for (const Prior& prior : local.imaging.priors) {
    if (has_rejected(exam, prior.uid) || linked_study(exam, prior.uid)) continue;
    add_prior(exam.imaging.priors, prior);
  }
}

void join_excluded(Exam& exam, const Exam& local) {
  for (const PersonId reader : local.excluded) {
    if (reader != exam.reader && reader != exam.reserved_for) exclude(exam, reader);
  }
}

void join_studies(Context& ctx, Exam& exam, const Exam& local) {
  for (Study study : local.imaging.studies) {
    const Study* known = linked_study(exam, study.uid);
    const bool is_news =
        known ? study.images > known->images : exam.imaging.studies.size() < limits::studies_count;
    const bool turns_quiet = levels::joins_unlinked_studies(ctx.level()) && known &&
                             known->state == StudyState::growing &&
                             study.state == StudyState::quiet && study.images == known->images;
    if (!(is_news || turns_quiet) || has_rejected(exam, study.uid)) continue;
    if (turns_quiet) {
      study = *known;
      study.state = StudyState::quiet;
    }
    study.changed = ctx.index;
    drop_unmatched(ctx, study_key(exam.request.establishment, study.uid));
    store_study(ctx, exam, std::move(study));
  }
}

void join_images(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  add_missing(exam.request.accessions, local.request.accessions, limits::accessions_count);
  add_missing(exam.request.studies, local.request.studies, limits::studies_count);
  if (exam.dose.empty() || arrival.has_new(EventKind::dose_recorded)) exam.dose = local.dose;
  if (!exam.first_image_at) exam.first_image_at = local.first_image_at;
  join_scan(ctx, exam, local);
  if (!exam.imaging.reported_at) exam.imaging.reported_at = local.imaging.reported_at;
  const bool joins_unlinked = levels::joins_unlinked_studies(ctx.level());
  if (joins_unlinked) {
    join_rejections(ctx, exam, arrival);
    join_priors(exam, local);
  }
  join_studies(ctx, exam, local);
  const bool is_count_wrong = has_wrong_study(ctx, exam, local);
  if (!is_count_wrong) exam.images = std::max(exam.images, local.images);
  // An unlinked study completes nothing. A person's word stands, as in withdraw_completion().
  if (joins_unlinked && local.imaging.is_complete && (is_count_wrong || local.images == 0)) return;
  if (stage_of(exam) >= ExamState::ready || is_ended_unread(local.state)) return;
  // A reader of the shared room may have asked for more images than the copy had.
  const bool is_news = !exam.ready_at || arrival.has_new(EventKind::exam_ready) ||
                       arrival.has_new(EventKind::images_added);
  if (!is_news || (!local.request.images_complete && stage_of(local) < ExamState::ready)) return;
  exam.request.images_complete = true;
  exam.images_at = std::max(exam.images_at, local.images_at);
  if (has(local.flags, ExamFlag::partial)) set_flag(exam, ExamFlag::partial, true);
  close_task(ctx, exam, TaskKind::find_patient);
}

/// The commands below are the hospital's, so the node's own rights and checks apply.
void join_pause(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  const bool is_wanted = !has(local.flags, ExamFlag::announced) && !is_ended_unread(local.state);
  if (is_wanted && is_open(exam) && has(exam.flags, ExamFlag::announced)) take_announced(ctx, exam);
  if (!is_open(local)) return;
  if (local.local.was_held && arrival.has_new(EventKind::exam_held) && is_held_by_hospital(local)) {
    (void)obey(ctx, Hold{exam.id, "hospital"});
  } else if (!local.local.was_held && arrival.has_new(EventKind::exam_resumed)) {
    (void)obey(ctx, Resume{exam.id});
  }
}

void join_progress(Context& ctx, Exam& exam, const Arrival& arrival) {
  join_pause(ctx, exam, arrival);
  join_history(ctx, exam, arrival);
  if (takes_urgency(exam, arrival.exam)) change_urgency(ctx, exam, arrival.exam.urgency);
  join_protocol(ctx, exam, arrival);
  if (levels::joins_unlinked_studies(ctx.level())) join_excluded(exam, arrival.exam);
  if (!is_ended_unread(exam.state)) join_images(ctx, exam, arrival);
}

void join_ending(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  if (is_ended_unread(exam.state)) {
    const bool is_doubted = exam.state == ExamState::refused || local.request.images_complete;
    if (is_open(local) && is_doubted && !exam.parent) {
      open_conflict(ctx, exam, "examen annulé ou refusé ici, mais poursuivi en autonomie");
    }
    return;
  }
  const bool is_cancelled = local.state == ExamState::cancelled;
  const bool is_asked = has(local.flags, ExamFlag::cancel_asked) || is_cancelled;
  // A person granted it although acquisition had begun, and need not be asked again.
  const bool is_granted =
      is_cancelled && local.cancel_asked_at && has_event(local, EventKind::cancel_asked);
  if (is_granted && is_open(exam) && !is_being_read(exam)) {
    exam.cancel_asked_at = local.cancel_asked_at;
    cancel_exam(ctx, exam, local.reason);
  } else if (is_asked && local.cancel_asked_at) {
    (void)obey(ctx, Cancel{{exam.id, {}}, is_cancelled ? local.reason : "hospital"});
  }
  const bool was_hospital_notified = is_ended_unread(local.state) && has_result_row(local);
  if (was_hospital_notified && !is_ended_unread(exam.state)) {
    open_conflict(ctx, exam, "examen annulé ou refusé en autonomie, mais poursuivi ici");
  }
}

/// Whether a local room's task still needs doing on the shared exam.
bool is_carried_over(TaskKind task, const Exam& exam) {
  switch (task) {
    case TaskKind::identity:
    case TaskKind::review_change:
    case TaskKind::phoned_before:
    case TaskKind::unapproved_scan:
    case TaskKind::unconfirmed_side:
      return true;
    case TaskKind::urgency_asked:
      return is_open(exam);  // the urgency matters until the report
    case TaskKind::images_after_report:
      return is_final(exam.state);  // otherwise its reader will see the images
    case TaskKind::phone_preliminary:
      return exam.state == ExamState::validated;  // until the report is delivered
    default:
      return false;
  }
}

void join_tasks(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Exam& local = arrival.exam;
  if (has(local.flags, ExamFlag::reader_regulated) &&
      !has(exam.flags, ExamFlag::reader_regulated)) {
    ask_review(ctx, exam);
  }
  if (is_ended_unread(exam.state)) return;
  if (has(local.flags, ExamFlag::other_patient)) set_flag(exam, ExamFlag::other_patient, true);
  // An unsettled mark has been joined with the reports.
  const bool is_unjoined = has(local.flags, ExamFlag::critical) &&
                           std::ranges::all_of(local.critical_marks, &CriticalMark::is_settled);
  if (is_unjoined && (!arrival.before || exam.critical.empty())) {
    Report finding;
    finding.critical = local.critical;
    raise_critical(ctx, exam, finding);
  }
  if (has_task(local, TaskKind::phoned_before))
    exam.has_only_similar_twins = local.has_only_similar_twins && !has_likely_twin(exam);
  for (const Task& task : local.tasks) {
    if (!is_carried_over(task.kind, exam) || is_text_review(local, task.kind)) continue;
    if (task.kind == TaskKind::images_after_report) add_task_item(ctx, exam, task.kind);
    open_task(ctx, exam, task.kind, ctx.rules().task);
  }
  if (has_task(local, TaskKind::review_change))
    exam.stops.unreviewed = exam.stops.unreviewed | local.stops.unreviewed;
}

}  // namespace

bool was_amended(const Exam& exam) {
  return has_event(exam, EventKind::request_amended) || !exam.stops.all.empty();
}

void join_exam(Context& ctx, Exam& exam, Arrival arrival) {
  const Exam& local = arrival.exam;
  const Exam shared = exam;
  set_flag(exam, ExamFlag::local, true);
  settle_claim(ctx, exam);
  exam.vital_cue = std::max(exam.vital_cue, local.vital_cue);
  join_order(ctx, exam, arrival);
  translate_bases(ctx.state, arrival.exam, local, exam);
  if (local.id != exam.id) add_missing(exam.local.numbers, {local.id}, limits::local_numbers_count);
  // Only the order's number says that they are one exam, and it may be of two patients.
  const bool is_in_doubt =
      !local.local.shared && local.id != exam.id && !arrival.is_order_of(ctx.state, exam);
  if (!is_in_doubt) join_progress(ctx, exam, arrival);
  join_reports(ctx, exam, arrival);
  warn_of_wrong_study(ctx, exam, arrival);
  join_ending(ctx, exam, arrival);
  end_claim(ctx, exam);
  if (!is_in_doubt) join_instructions(ctx, exam, local);
  const bool waits_for_images =
      exam.state == ExamState::protocolled || exam.state == ExamState::acquiring;
  if (waits_for_images && exam.request.images_complete) make_ready(ctx, exam);
  if (arrival.has_new(EventKind::exam_moved)) keep_for_reader(ctx, exam, local);
  if (!is_in_doubt) join_hazards(ctx, exam, shared, local);
  if (!is_in_doubt) join_late_text(ctx, exam, shared, local);
  join_deliveries(ctx, exam, arrival);
  join_tasks(ctx, exam, arrival);
  record(ctx, exam, EventKind::exam_imported).card = card_of(exam);
  ctx.state.reindex(exam);
}

}  // namespace vigie::room
