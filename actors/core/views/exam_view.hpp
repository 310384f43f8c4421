// An exam in replies: a row of a list, and the full record.
#pragma once

#include "actors/core/views/view.hpp"
#include "messages/replies/exam.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::views {

/// With all patient data: the caller has checked the viewer's access.
replies::ExamRow exam_row(const View& v, const Exam& e);
replies::ExamDetail exam_detail(const View& v, const Exam& e);
replies::DeliveryRow delivery_row(const View& v, const Exam& e, const Delivery& d);

/// With the tracked members only, unless `disclosure` is clinical. It must not be hidden.
/// Of `v.state` a row may read only the scalars: see exam_list.hpp.
replies::ExamRow exam_row(const View& v, const Exam& e, const Viewer& viewer,
                          Disclosure disclosure);
replies::ExamDetail exam_detail(const View& v, const Exam& e, const Viewer& viewer,
                                Disclosure disclosure);

/// Whether a stated reason would show what is withheld from `viewer`.
replies::Withheld withheld_from(const Viewer& viewer);

}  // namespace vigie::views
