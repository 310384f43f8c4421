// What the rules on studies and AI results share (level 9).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/rules/context.hpp"
#include "messages/identity/identity.hpp"

namespace vigie::room {

// study_patient.cpp: whose a study is.

/// Empty: the payload names none.
std::string_view patient_number_in(std::string_view sealed);
/// YYYYMMDD, or less of it.
std::string_view birth_date_in(std::string_view sealed);
/// True if `number` is the patient's own number in `sealed`, another one of PID-3, or a former one.
bool lists_patient_number(std::string_view sealed, std::string_view number);
/// Of two payloads of one hospital, by the rule of the room's level.
/// @param shares_order They have the same accession number, order number or UID.
identity::Match match_of(const State& state, std::string_view exam_payload, std::string_view sealed,
                         bool shares_order = false);
/// A prior without a hospital is at most possibly the patient's.
identity::Match match_of_prior(const State& state, const Exam& exam, std::string_view sealed);
/// False once the order has moved to another patient. A corrected birth date is not such a move.
bool keeps_patient_of(const State& state, const Exam& exam, const Study& linked);
/// See unknown_hospital_line.
bool lacks_hospital(const State& state, std::string_view sealed);
/// Of two versions of an order. Their patient keys differ after a merge too, or may be missing.
bool are_two_patients(const State& state, const Request& one, const Request& other);

// study_fit.cpp

bool is_fitting_modality(Modality ordered, Modality found);
/// @param date As in Study.
bool is_fitting_date(const State& state, const Exam& exam, const std::string& date);
/// True if the order has that UID. Linking a study adds its UID to the order.
bool names_study(const Exam& exam, const std::string& uid);
/// "other_date" or "other_modality"; empty if the study fits, and below level 10.
std::string_view misfit_of(const State& state, const Exam& exam, const Study& study);

// linked_studies.cpp: the studies of one exam, and when its images are complete.

/// The exam's copy of that study; nullptr: it is not linked.
const Study* linked_study(const Exam& exam, const std::string& uid);
/// The exams in the room to which it is linked.
std::vector<ExamId> exams_linked_to(const State& state, EstablishmentId hospital,
                                    const std::string& uid);
/// Records `kind` on the exam and on its open child exams, whose readers look at the same images.
void notify_readers(Context& ctx, Exam& exam, EventKind kind, const std::string& text);
/// Opens a task for the author, if a report may describe images that are no longer the exam's.
void review_removed_images(Context& ctx, Exam& exam);
/// True if its studies have images, and none is growing.
bool has_quiet_images(const Exam& exam);
/// Quiet studies complete the images, unless the exam awaits_end_of_scan().
void complete_if_quiet(Context& ctx, Exam& exam);
/// Links the study, or updates the exam's copy of it.
void store_study(Context& ctx, Exam& exam, Study study);
/// Takes a linked study off, and notifies the exam's readers. @param why The event's text.
Study take_study_off(Context& ctx, Exam& exam, std::string uid, const char* why);
/// True while a link that the room made is undone if the study stops fitting.
inline bool must_fit(const Context& ctx, const Exam& exam, const Study& study) {
  return levels::checks_study_fit(ctx.level()) && !study.linked_by &&
         stage_of(exam) <= ExamState::ready;
}
/// True if HL7 "done" is not enough to complete the images of this hospital's exam.
bool is_left_to_pacs(const Context& ctx, EstablishmentId hospital);
/// True if only its studies or a person can complete its images, and never a timeout.
inline bool waits_for_pacs(const Exam& exam) {
  return !exam.imaging.studies.empty() || exam.imaging.reported_at;
}

// study_matching.cpp: which exam a study belongs to.

struct Placement {
  std::vector<ExamId> linked;  ///< the exams that have the study, then those that get it
  UnmatchedStatus status = UnmatchedStatus::unrequested;  ///< without any
  ExamId exam = {};                                       ///< to which that status refers
};
/// What place_study() would do.
Placement placement_of(const State& state, const Unmatched& record);
/// The study as one without a request, at the exam's hospital.
Unmatched record_of(const Exam& exam, Study study);
/// False if the exam has that study, has rejected it, or takes none.
bool may_get(const Exam& exam, const Unmatched& record);
/// Links the study to the exams that it matches, or else stores `record` with its new status.
/// @return The first exam to which it is linked; 0: none.
ExamId place_study(Context& ctx, Unmatched record);
/// Stores or erases a study's record, and updates the tasks of the exams concerned.
void store_unmatched(Context& ctx, Unmatched record);
void drop_unmatched(Context& ctx, Bits128 key);
/// How many of the hospital's records have that status.
std::size_t count_unmatched(const State& state, EstablishmentId hospital, UnmatchedStatus status);
/// No gateway links that study to this exam, or proposes it, again.
void reject_study(Exam& exam, const std::string& uid);
/// Closing the task `kind` rejects the studies that it is about.
/// @param only Not empty: only the study with that UID. @return false: there was none.
bool reject_candidates(Context& ctx, Exam& exam, TaskKind kind, std::string_view only = {});
/// Ends an entry: matches the studies and results that wait against the exams that have changed.
void match_changed_exams(Context& ctx);
/// The exam leaves the room. Its studies must not come back as images without a request.
void remember_closed_studies(Context& ctx, const Exam& exam);
/// Alerts for images without a request, and expiry.
void fire_unmatched(Context& ctx);

// shared_studies.cpp

/// Links the studies of the patient's other exams that match this one too.
void link_shared_studies(Context& ctx, const Exam& exam);
/// Offers the others to the exams that have no study, and withdraws outdated offers.
void offer_shared_studies(Context& ctx);

// acquisition.cpp

/// Exam::reminders in ACQUIRING, after a person has closed the task images_stalled.
inline constexpr std::uint8_t stall_deferred = 2;
/// Opens images_stalled for an exam in ACQUIRING.
void open_stalled_task(Context& ctx, Exam& exam);
/// Ends an entry: closes that task if images arrive again, or the exam no longer waits for them.
void update_stalled_task(Context& ctx, const Exam& exam);
/// The hospital reports a scan: opens the task unapproved_scan if a person would have been refused.
void note_scan(Context& ctx, Exam& exam);

// running_scan.cpp

/// True if an AcquisitionStarted is the RIS's first report of a scan that has not ended.
bool starts_scan(const Attempt& ctx, const Exam& exam);
void start_scan(Context& ctx, Exam& exam);
/// @return false: none was running.
bool end_scan(Context& ctx, Exam& exam);
/// Before the images of a local exam are joined.
void join_scan(Context& ctx, Exam& exam, const Exam& local);
/// True while a pause in its images does not complete it.
bool awaits_end_of_scan(const Exam& exam);
/// When the studies that became quiet during the scan complete an exam in ACQUIRING; 0: not yet.
FedTime paused_studies_due(const Exam& exam);

// studies.cpp

/// A regulator's decision: takes a linked study off, rejects it, and matches it again.
void unlink_study(Context& ctx, Exam& exam, const std::string& uid);
/// Adds or replaces a prior, and keeps the newest ones.
void add_prior(std::vector<Prior>& priors, Prior prior);

// findings.cpp

/// True if the result has one of the exam's accession, placer or filler numbers, or study UIDs.
bool names_exam(const Study& result, const Exam& exam);
/// Matches the AI results that wait against an exam that has changed.
void match_results(Context& ctx, const Exam& exam);
/// Updates the hospital's incident for results without an exam.
void list_stray_results(Context& ctx, EstablishmentId hospital);
/// After a report was added: opens ai_result if its author may not have seen a result.
void review_results(Context& ctx, Exam& exam);
/// Before the reports of a local exam are joined: adds its results.
void join_results(Context& ctx, Exam& exam, const Exam& local);
/// As owner_of(), but ai_result passes to the reader with the first report, and unread_answer is
/// for the role that asked.
Role task_owner(const Exam& exam, TaskKind kind);
/// Before a study is linked to a further exam: gives that exam the results that have arrived.
void share_results(Context& ctx, const Exam& exam, const std::string& uid);

}  // namespace vigie::room
