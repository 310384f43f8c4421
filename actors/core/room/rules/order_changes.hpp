// What a change of an order asks of the staff. The rules are in rules/orders/order_changes.cpp.
#pragma once

#include <cstdint>

#include "actors/core/room/rules/context.hpp"

namespace vigie::room {

/// A report that was written without knowing these may describe the wrong exam.
inline constexpr Concerns bearing_on_report =
    Concerns::of(Concern::side, Concern::procedure, Concern::modality, Concern::region,
                 Concern::injection, Concern::patient);

/// The assessment on which the room acts: none below level 10, and a stop if a known side or
/// modality is replaced, whatever the entry node says. Its hazards are weighed (T63).
Assessment checked_assessment(const Context& ctx, const Exam& exam, const Request& newer,
                              Assessment stated);
/// Applies the side, procedure, modality and region of `newer` to an exam that has its protocol.
/// An unknown or empty value changes nothing, except for the side if `is_side_final`.
void apply_late_change(Context& ctx, Exam& exam, const Request& newer, bool is_side_final,
                       const Assessment& assessment);
/// Sends the changed order to the screens.
void announce_change(Context& ctx, Exam& exam, const Assessment& assessment);
/// Gives an open child exam the current order and patient of its parent.
void update_child(Context& ctx, Exam& child, const Exam& parent, const Assessment& assessment);
/// The same for all open child exams of `parent`.
void update_children(Context& ctx, const Exam& parent, const Assessment& assessment);

/// Asks for the review and the acknowledgement that `concerns` need in the exam's state, if any.
void stop_exam(Context& ctx, Exam& exam, Concerns concerns);
/// Call when the exam has just got its protocol: it is stopped for what no regulator has reviewed.
void stop_if_unreviewed(Context& ctx, Exam& exam);
/// Opens the task review_change, or notifies the regulators again if it is open.
void request_review(Context& ctx, Exam& exam, Millis within);
/// Before the protocol: opens the review_change task if reading the order would not be enough.
void ask_review_if_needed(Context& ctx, Exam& exam);
/// A regulator is shown the current order. That does not answer an open review_change task.
void mark_shown(Exam& exam);
void clear_unacked(Exam& exam);
/// True if the exam has had a stop since it was shown with `revision`. False for 0.
/// Late text raises the revision too, but is no stop.
bool has_changed_since(const Attempt& ctx, const Exam& exam, std::uint32_t revision);
/// The timeline item of a stop. It is procedure_changed if the stop bears on a report.
EventKind timeline_kind_of(Concerns concerns);
bool is_stop(const TimelineItem& item);

}  // namespace vigie::room
