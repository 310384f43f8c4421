// The actions that a screen offers: those whose check in the room passes (room/rules/checks.hpp).
// These functions read the sessions, so they must run on the room's thread.
#pragma once

#include <optional>

#include "actors/core/views/view.hpp"
#include "messages/replies/exam.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::views {

/// Nothing unless the query names a role. Without `direct`, which tries every reader.
std::optional<replies::CheckedActions> checked_actions(const View& view, const Exam& exam,
                                                       const Viewer& viewer, Disclosure disclosure);
/// Adds `direct`, `assignable_readers` and `supervised_reports`. Not for a viewer who only tracks
/// the exam: the readers' skills reveal its region and age class.
void add_duty_choices(const View& view, const Exam& exam, const Viewer& viewer,
                      replies::ExamDetail& details);

}  // namespace vigie::views
