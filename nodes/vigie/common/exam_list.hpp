// How the command line shows a list of exams: most urgent first, with a note when it is cut.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/exam_list.hpp"
#include "messages/types/base/reason.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// The rows of a reply to QueryKind::exams. Exams that still need work come first, by urgency;
/// equal ones keep the node's order.
std::vector<replies::ExamRow> most_urgent_first(const replies::ExamList& list);

/// Says how many exams the list leaves out and counts all of them by urgency. Empty if the list is
/// complete.
std::string cut_list_note(const replies::ExamList& list, Language language);

}  // namespace vigie::cli
