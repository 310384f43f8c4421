// What the rules on studies and AI results share (level 9).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/context.hpp"

namespace vigie::room {

// study_patient.cpp: the only code of the room that reads an identity out of a patient payload.

/// Empty: the payload names none.
std::string_view patient_number_in(std::string_view sealed);
/// True if `number` is the patient's own number in `sealed`, another one of PID-3, or a former one.
bool lists_patient_number(std::string_view sealed, std::string_view number);
/// True if both payloads have a whole birth date, and it is the same.
bool is_same_birth_date(std::string_view one, std::string_view other);
/// True if the study's patient number is one of the exam's, and the birth dates do not differ. A
/// number that is not the exam's main one counts only with the same birth date. Names never decide.
bool is_patient_of(std::string_view exam_sealed, std::string_view study_sealed);

// linked_studies.cpp: the studies of one exam, and when its images are complete.

/// The exam's copy of that study; nullptr: it is not linked.
const Study* linked_study(const Exam& exam, const std::string& uid);
/// The exams in the room to which it is linked.
std::vector<ExamId> exams_linked_to(const State& state, EstablishmentId hospital,
                                    const std::string& uid);
/// Records `kind` on the exam and on its open child exams, whose readers look at the same images.
void notify_readers(Context& ctx, Exam& exam, EventKind kind, const std::string& text);
/// Links the study, or updates the exam's copy of it.
void store_study(Context& ctx, Exam& exam, Study study);
/// Takes a linked study off, and notifies the exam's readers. @param why The event's text.
Study take_study_off(Context& ctx, Exam& exam, std::string uid, const char* why);
/// True if HL7 "done" is not enough to complete the images of this hospital's exam.
bool is_left_to_pacs(const Context& ctx, EstablishmentId hospital);
/// True if only its studies or a person can complete its images, and never a timeout.
inline bool waits_for_pacs(const Exam& exam) {
  return !exam.imaging.studies.empty() || exam.imaging.reported_at;
}

// study_matching.cpp: which exam a study belongs to.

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
void reject_candidates(Context& ctx, Exam& exam, TaskKind kind);
/// Ends an entry: matches the studies and results that wait against the exams that have changed.
void match_changed_exams(Context& ctx);
/// The exam leaves the room. Its studies must not come back as images without a request.
void remember_closed_studies(Context& ctx, const Exam& exam);
/// Alerts for images without a request, and expiry.
void fire_unmatched(Context& ctx);

// studies.cpp

/// A regulator's decision: takes a linked study off, rejects it, and matches it again.
void unlink_study(Context& ctx, Exam& exam, const std::string& uid);
/// Adds or replaces a prior, and keeps the newest ones.
void add_prior(std::vector<Prior>& priors, Prior prior);

// findings.cpp

/// Adds a waiting AI result to the exams that it matches, if there are any now.
void place_result(Context& ctx, Unmatched result);

}  // namespace vigie::room
