// One exam as people read it: where it stands, what is to be done, what was said, its reports.
#pragma once

#include "messages/types/event.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/text/context_text.hpp"

namespace vigie::cli {

/// @param exam What a node replies to QueryKind::exam. Lines, the last without its end.
std::string exam_text(const Json& exam, Language language);

/// The text of the exam's newest note about `kind`; empty if there is none.
std::string newest_note(const Json& exam, EventKind kind);

/// The open tasks of these rows of a list of exams, each with its owner and due time.
std::string task_table(const Json& rows);

}  // namespace vigie::cli
