// How a text becomes a report. Every text goes through admit_report(): live, forwarded,
// countersigned, adopted or imported. recalls.hpp covers what the order does to it afterwards.
#pragma once

#include <cstdint>
#include <string>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/context.hpp"

namespace vigie::room {

// rules/reporting/admission.cpp
enum class Admission : std::uint8_t {
  sent,         ///< it goes to the hospital as what it is
  late,         ///< its author does not have the exam (T16b)
  outdated,     ///< the request has changed since its author saw it (T48)
  waits,        ///< another reading must come first (T16, R13)
  unconfirmed,  ///< it contradicts the order's side, and its author can still be asked (T77)
};
/// How a text has arrived.
struct TextSource {
  std::uint32_t revision = 0;   ///< as its command states it; read only below level 13
  SideCheck side = {};          ///< `is_queued` also for one that a node has stored
  const Exam* local = nullptr;  ///< the local room's record that brings it
};
TextSource source_of(const Context& ctx, const auto& command) {
  TextSource source{command.revision, command.side_check};
  source.side.is_queued |= static_cast<bool>(ctx.written);
  return source;
}
/// @param report Has its basis, and the kind that its sender wants; `late` for one that is adopted.
Admission admission_of(const Attempt& ctx, const Exam& exam, const Report& report,
                       const TextSource& source = {});
/// Carries that decision out. The text is stored in every case.
Answer admit_report(Context& ctx, Exam& exam, Report report, const TextSource& source = {});
/// The same for Admission::late.
Answer admit_as_late(Context& ctx, Exam& exam, Report report, const TextSource& source);
/// T77: asks the author about a side that nobody could ask about when the text was signed.
void ask_about_side(Context& ctx, Exam& exam, const Report& text, const TextSource& source);
/// Stores a text that its author must look at again, and returns the reply that says why.
Answer hold_unsent(Context& ctx, Exam& exam, Report text, Errc code, Reason reason);
/// Replaces the preliminary report and delivers it. The exam's state does not change.
void send_preliminary(Context& ctx, Exam& exam, Report report);
/// The sender has the exam under that epoch.
bool holds(const Attempt& ctx, const Exam& exam, const Epoch& epoch);
/// With limits::reports_per_exam texts, these fit into an archive record.
inline constexpr std::size_t held_texts_max = 12;
/// Adds it to Exam::held_texts, in place of the one with its id or else of the oldest settled one.
void hold_text(Exam& exam, Report text);

// rules/reporting/reports.cpp
Report unbound_report(const Context& ctx, ReportId id, const Epoch& epoch, const std::string& text);
/// A text with its basis, if its exam is in the room.
Report make_report(const Context& ctx, const auto& command, const Epoch& epoch) {
  Report report = unbound_report(ctx, command.report, epoch, command.text);
  if (const Exam* exam = ctx.state.exams().find(command.exam))
    bind_text(ctx, *exam, report, command.revision, command.side_check.is_queued);
  return report;
}
/// That of the newest whole text, or of an addendum to it; empty: none.
std::string critical_mark(const Exam& exam);
/// A critical result is not settled, or is in a held or late text.
bool has_unseen_critical(const Exam& exam);
/// Another version fits into the exam's record.
bool has_space_for_text(const Exam& exam);
/// That person has signed a version of the exam's report, one of its regions, or its draft.
bool is_author(const Exam& exam, PersonId person);

// rules/reporting/versions.cpp
ReportVersion next_version(const Exam& exam);
/// No whole text has followed the last withdrawal.
bool is_withdrawn(const Exam& exam);
inline bool awaits_replacement(const Attempt& ctx, const Exam& exam) {
  return levels::insists_on_replacement(ctx.level()) && is_withdrawn(exam);
}
/// The owner of this task gives the hospital the result (T53).
constexpr bool is_result_call(TaskKind kind) {
  return kind == TaskKind::call_hospital || kind == TaskKind::critical_result ||
         kind == TaskKind::phone_preliminary;
}
/// T16: `report` is the exam's first version. Frees the reader who had it, and gives them the next.
void validate(Context& ctx, Exam& exam, Report report);
/// The exam for which a version's author wrote it. A child exam is a replacement or a region.
enum class WrittenFor : std::uint8_t { this_exam, child_exam };
/// Adds `report`, whose kind is set, as the next version of a signed exam and delivers it.
void add_version(Context& ctx, Exam& exam, Report report,
                 WrittenFor written_for = WrittenFor::this_exam);
/// T16b: stores it beside the exam, for the exam's current reader.
Answer keep_late(Context& ctx, Exam& exam, Report report);
/// Requires the hospital's acknowledgement if `report` has a critical result.
void raise_critical(Context& ctx, Exam& exam, const Report& report);
/// T53: sets the time by which the newest version is phoned, unless the hospital has it by then.
void await_opening(Context& ctx, Exam& exam);

}  // namespace vigie::room
