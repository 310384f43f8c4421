// How the texts of several doctors reach the hospital, from level 12 on (T59 to T62). The sources
// are in rules/reporting.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/reports.hpp"

namespace vigie::room {

// region_texts.cpp: builds the report of a split exam. These work on a copy too.
std::string region_title(Region region);
void append_addendum(Report& text, const Report& addendum);
/// A colleague is reading one of the exam's regions, or has read it.
bool is_split(const State& state, const Exam& exam);
/// The regions that colleagues are reading, or have read.
Set<Region> regions_handed_over(const State& state, const Exam& exam);
/// The region's text is outdated, and nobody has confirmed or discarded it (T74).
bool awaits_author(const Exam& exam, const RegionText& region);
/// Neither the order nor the images changed between the two texts.
bool is_for_same_exam(const Exam& exam, const Report& earlier, const Report& text);
/// The text of the exam's own reader; nullptr: there is none.
const RegionText* main_text(const Exam& exam);
RegionText region_text_of(const State& state, const Exam& child, const Report& text);
/// @return False if the parent already has the signed text of that child exam.
bool store_region_text(const State& state, Exam& parent, const RegionText& region);
/// `basis` with the texts and critical marks of all regions that are not outdated.
Report whole_report(const State& state, const Exam& exam, Report basis);
/// `whole` has every region of `part`, word for word.
bool has_words(const Report& whole, const Report& part);
/// The text for this open exam or region has words only under the headings of other regions. It
/// would remove the notice that the report is incomplete, although its own region is not reported.
bool lacks_own_text(const State& state, const Exam& reading, const std::string& text);
/// The author has read several regions, and the correction does not say which one it replaces.
bool needs_region_heading(const Exam& exam, PersonId author, std::string_view correction);
/// The correction has a colleague's region as it was before they corrected it.
bool has_replaced_region(const Exam& exam, PersonId author, std::string_view correction);
/// Stores a text that is about to be sent, and returns what the hospital gets. Unless the exam is
/// split, that is the text itself.
/// @param drafted_by For a countersignature, the author of the reviewed text.
Report with_regions(const State& state, Exam& exam, Report text, PersonId drafted_by = {});

// typed_headings.cpp
/// T75: `typed` with quotation_mark before each line that looks like a region's heading or like
/// the notice of an incomplete report, unless the room wrote that line for this exam.
std::string with_quoted_headings(const State& state, const Exam& exam, std::string typed);

// regions.cpp
/// Sends the preliminary or signed text of a region to the hospital.
void deliver_region(Context& ctx, const Exam& child, const Report& text);
/// The first region that this person has signed, other than the main text; nullptr: there is none.
const RegionText* signed_region_of(const Exam& exam, PersonId author);
/// Sends an addendum by a region's author while the report is still preliminary.
Answer add_to_region(Context& ctx, Exam& exam, Report addendum, const TextSource& source);
/// If `child` is a signed region of an open exam, stores its text there as a late report. It then
/// does not join the exam's report.
void keep_region_late(Context& ctx, Exam& exam, const Exam& child);
/// Call after the reports of the exam's copy in a local room have been joined.
void join_regions(Context& ctx, Exam& exam, const Exam& local);

// submissions.cpp
inline bool is_submitted(const Exam& exam) { return static_cast<bool>(exam.submission.since); }
/// Frees the reader, whose signed text has gone out as preliminary. The exam stays theirs.
void submit_report(Context& ctx, Exam& exam);
/// The exam's reader gets exams without an offer. Their program may be about to sign this one
/// again, and could sign that text for the next patient, so they are not freed before they ask.
bool accepts_at_once(const State& state, const Exam& exam);
/// Call when a reader sets their mode.
void submit_on_request(Context& ctx, const Session& reader);
/// Once no mandatory reading is open, makes the report final or returns it to its author.
void advance_submission(Context& ctx, Exam& exam);
/// Call when a child exam has ended without adding to its parent's report.
void require_author(Context& ctx, const Exam& child);
/// Answers a program that signs the same text again, as it had to below level 12.
Refusal check_repeated_signature(const Attempt& ctx, const Exam& exam, const Sign& command);
Refusal check_repeated_signature(const Attempt& ctx, const Exam& exam, const ReviseReport& command);

// countersignatures.cpp
/// The text that this review's reader can edit and sign, with the kind that it will have. Its index
/// changes whenever the parent gets another text.
std::optional<Report> draft_to_countersign(const State& state, const Exam& review);
bool is_countersignature(const Exam& parent, const Report& answer);
/// Handles a Sign with `countersigns`.
Answer countersign(Context& ctx, Exam& review, Report text, const Sign& command);

// critical_marks.cpp
enum class MarkedText : std::uint8_t {
  sent,  ///< the event of the report announces the mark
  unsent,
  outdated  ///< unsent, and written for an earlier revision of the request
};
/// Raises the text's mark on `reading`, or on its parent. The same mark on the same text is raised
/// once.
void raise_mark(Context& ctx, Exam& reading, const Report& text,
                MarkedText as = MarkedText::unsent);
/// The exam on which this one's marks are raised. A command can name either.
const Exam& marked_exam(const State& state, const Exam& exam);
void await_critical_ack(Context& ctx, Exam& exam);
inline bool is_settled(const Exam& exam, const CriticalMark& mark) {
  return mark.is_settled || !has(exam.flags, ExamFlag::critical);
}
/// A finding must be phoned, even if the exam has been cancelled.
inline bool has_open_mark(const Exam& exam) {
  return has(exam.flags, ExamFlag::critical) && !exam.critical_marks.empty();
}
/// Settles the marks that the sender was shown. @return Whether none is left.
bool settle_shown_marks(const Context& ctx, Exam& exam, LogIndex seen);
/// For an acknowledgement that has left a mark: every screen, also an older one, is told again.
Answer repeat_newer_mark(Context& ctx, Exam& exam);
void join_marks(Context& ctx, Exam& exam, const Exam& local);
/// Several findings in one mark are separated by " ; ". Each is added once, while there is space.
void add_finding(std::string& findings, std::string_view finding);
std::vector<std::string_view> findings_in(std::string_view findings);

// answers.cpp
/// The signed text of a child exam; nullptr: there is none.
const Report* answer_of(const Exam& child);
/// The entry of the newest text that the exam's hospital has, or of its newest critical mark.
LogIndex newest_result(const Exam& exam);
/// The same over the exam's whole family. Commands return it as `seen`.
LogIndex result_index(const State& state, const Exam& exam);
/// Passes a review or an opinion that has just been signed to the person who needs it.
void deliver_answer(Context& ctx, Exam& parent, Exam& child);
void mark_answers_read(Context& ctx, const Exam& parent, Role by, LogIndex through);
/// Opens or closes the task unread_answer.
void update_answer_task(Context& ctx, Exam& parent);

}  // namespace vigie::room
