// The tables of `vigie exams`.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "messages/replies/exam_list.hpp"

namespace vigie::cli {

/// Every column. Scripts read it, so it must not change.
std::string wide_exam_table(const std::vector<replies::ExamRow>& exams);

/// For a terminal: leaves out the least useful columns until it fits. An exam's flags and tasks are
/// always shown, if necessary below its row.
std::string narrow_exam_table(const std::vector<replies::ExamRow>& exams, std::size_t width);

/// The exam has ended, and nobody has anything left to do for it.
bool needs_no_work(const replies::ExamRow& exam);

}  // namespace vigie::cli
