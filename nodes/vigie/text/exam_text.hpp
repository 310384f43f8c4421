// One exam as people read it: where it stands, what is to be done, what was said, its reports.
#pragma once

#include "messages/replies/exam.hpp"
#include "messages/replies/why.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::cli {

/// Lines, the last without its end.
std::string exam_text(const replies::ExamDetail& exam, Language language);

/// To append to a line: each passage before and after, with the changed words in brackets.
std::string changes_text(const std::vector<replies::ReportChange>& changes, Language language);

/// The original exam of a further reading, with only its number and its messages.
replies::ExamDetail with_parent_messages(const replies::ExamDetail& reading);

/// In French: which reader got the exam and why, or what it is waiting for.
std::string why_text(const replies::Explanation& why, const replies::ExamDetail& exam);

/// The text of the exam's newest note about `kind`; empty if there is none.
std::string newest_note(const replies::ExamDetail& exam, EventKind kind);

/// The open tasks of these rows of a list of exams, each with its owner and due time.
std::string task_table(const std::vector<replies::ExamRow>& rows);

}  // namespace vigie::cli
