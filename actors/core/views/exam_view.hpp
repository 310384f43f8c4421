// The JSON of an exam: a row of a list, and the full record.
#pragma once

#include "actors/core/views/view.hpp"

namespace vigie::views {

/// A list of their names.
Json flags_of(ExamFlag flags);
Json exam_row(const View& v, const Exam& e);
Json delivery_row(const View& v, const Exam& e, const Delivery& d);
Json exam_detail(const View& v, const Exam& e);

}  // namespace vigie::views
