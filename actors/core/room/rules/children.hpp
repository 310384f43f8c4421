// Child exams: further readings of an exam. rules/reporting/children.cpp creates and ends them,
// rules/reporting/supervision.cpp has the reviews (R13), and rules/reporting/families.cpp what
// follows the parent (T49).
#pragma once

#include <vector>

#include "actors/core/room/rules/context.hpp"

namespace vigie::room {

std::vector<const Exam*> open_children(const State& state, const Exam& parent);
/// The open child of `parent` that has this purpose; 0: there is none.
ExamId open_child(const State& state, const Exam& parent, Purpose purpose);
/// True if a reading is open without which the exam cannot be signed.
bool has_open_mandatory(const State& state, const Exam& exam);
std::size_t children_limit(Level level);
/// Starts a supervision or a replacement, unless one is open. False: the exam has no space for it.
bool require_reading(Context& ctx, const Exam& parent, Purpose purpose);
void cancel_child(Context& ctx, const Exam& parent, Purpose purpose);
/// F8: asks for a colleague's opinion if the protocol wants one. Call when the reading begins.
void invite_colleague(Context& ctx, ExamId exam);
/// Passes the child's report to its parent.
void child_was_read(Context& ctx, Exam& child);
/// True if its report was withdrawn, and no reading that replaces it is under way.
bool needs_replacement(const State& state, const Exam& parent);

bool is_supervised(const State& state, const Exam& exam, PersonId reader);
/// The stored texts that a review of `parent` is shown.
std::vector<const Report*> texts_to_review(const Exam& parent);
/// True if `signer` is supervised, and no autonomous reader has reviewed `report`.
bool needs_supervision(const State& state, const Exam& exam, PersonId signer, const Report& report);
/// A region that was signed below level 12 joins the report only together with `report`.
bool has_unreviewed_region(const State& state, const Exam& exam, const Report& report);
/// The sender is supervised, and a reviewer has signed the exam's report (T78).
bool withdraws_seniors_report(const Attempt& ctx, const Exam& exam);

/// The parent's next version waits for this reading.
bool blocks_parent(const Exam& child, const Exam& parent);
Urgency derived_urgency(const Exam& child, const Exam& parent);
/// Call when the parent's urgency has changed from `before`, and when the parent is signed.
void update_child_urgencies(Context& ctx, const Exam& parent, Urgency before);
/// Ends a command: updates what the changed exams and their children derive from each other.
void update_families(Context& ctx);

}  // namespace vigie::room
