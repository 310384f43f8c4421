// What the reader's page shows of an exam, as plain English text for the Reader libraries.
#pragma once

#include <string>
#include <string_view>

#include "messages/replies/exam.hpp"

namespace vigie::presentation {

/// @param original Of a further reading, its parent exam; may be null.
std::string reading_summary(const replies::ExamDetail& exam, const replies::ExamDetail* original);

/// Images were added or removed after the reader accepted the exam.
bool has_image_change(const replies::ExamDetail& exam);
/// It is not part of review_report(), because a page knows whether its viewer was reloaded.
std::string_view image_change_question(Language language);

}  // namespace vigie::presentation
