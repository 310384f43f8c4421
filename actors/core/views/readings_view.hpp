// What an exam's reply says about its further readings and its critical marks.
#pragma once

#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/replies/exam.hpp"

namespace vigie::views {

/// The parent of an open child exam, whose facts its reader needs; otherwise the exam itself.
const Exam& original_of(const View& v, const Exam& exam);
/// Call once `row` has its reports.
void add_readings(const View& v, const Exam& exam, replies::ExamDetail& row);
std::vector<replies::CriticalMarkRow> mark_rows(const View& v, const Exam& exam);

}  // namespace vigie::views
