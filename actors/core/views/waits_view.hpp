// Waits, instructions and critical results as replies show them.
#pragma once

#include <functional>
#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/replies/exam_list.hpp"
#include "messages/replies/problems.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::views {

enum class Extent : bool { list_row, details };

/// Sets `waits`, `to_hospital`, `critical_result` and `phone`, and completes the row's tasks.
void add_follow_up(const View& v, const Exam& exam, Extent extent, replies::ExamRow& row);

/// Selects the exams with a due wait that concerns Viewer::acts_as, or anybody if that is not set.
std::function<bool(const room::ExamBrief&)> due_filter(const View& v, const Viewer& viewer);

/// Cost: one pass over the briefs. @param hospital 0: all.
std::vector<replies::WaitGroup> due_waits(const View& v, EstablishmentId hospital = {});

/// The exams that due_filter() and due_waits() leave out. @param hospital 0: all.
replies::IdleExams idle_exams(const View& v, EstablishmentId hospital = {});

}  // namespace vigie::views
