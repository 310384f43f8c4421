// The settle_late task. Two readers have concluded on one exam and the hospital has only one of the
// texts, so the duty head must compare them.
//
// A closed exam has no record that could hold a task. Its late reports are parked, and an unsettled
// parked report counts as the task: see closed_exam_with_task().
#pragma once

#include <optional>
#include <vector>

#include "actors/core/room/rules/context.hpp"

namespace vigie::room {

/// True if `exam` is signed and has an unsettled late report by another reader than the signer.
bool has_disputed_report(const State& state, const Exam& exam);
/// Opens or closes the task of `exam` according to has_disputed_report().
void update_late_report_task(Context& ctx, const Exam& exam);
/// Settles every such report, leaving the signed one in force.
void settle_disputed_reports(Context& ctx, Exam& exam);
/// Clears ExamFlag::late_report once no late report of the exam is unsettled.
void clear_late_flag(Exam& exam);
/// Where the exam stores `late`. Below level 11, a preliminary report with its id is found first.
std::vector<Report>::iterator late_report_slot(const Context& ctx, Exam& exam, const Report& late);

/// The id of a text whose own id names another text. One signature can give several texts, because
/// each room adds the regions that it has.
ReportId second_id(const Report& text);
/// The id under which `text` is stored, or can be: its own, unless a signed text without its words
/// has that id.
/// @param exam nullptr: it is not in the room.
ReportId id_to_store(const Context& ctx, const Exam* exam, const Report& text);
/// The exam has a version or a late report with that id.
bool has_signed_text(const Exam& exam, ReportId id);

/// Stores a report for an exam that is not in the room, and announces its task.
void park_report(Context& ctx, ExamId exam, Report report);
/// The parked report that `command` names, if the room's level can settle it; else nullptr.
const ParkedReport* parked_report_of(const Attempt& ctx, const SettleLate& command);

// The two commands that work on an exam that is not in the room.
Answer obey_without_exam(Context& ctx, const SettleLate& command);
Answer obey_without_exam(Context& ctx, const CloseTask& command);

/// A stand-in for an exam that is not in the room and has unsettled parked reports. It holds only
/// the id, the state CLOSED, those reports and the task. Nothing: there is no such task.
std::optional<Exam> closed_exam_with_task(const State& state, ExamId exam);
/// All of them, by id. Cost: linear in the parked reports.
std::vector<Exam> closed_exams_with_task(const State& state);

}  // namespace vigie::room
