// What a console prints about a centre that works alone.
#pragma once

#include <string>

#include "messages/replies/exam_list.hpp"
#include "messages/replies/local.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// The state of `site`'s local room, and what it means for the user.
/// @param is_active Whether this console's new work goes to that room.
std::string local_state_text(const std::string& site, const LocalStatus& status, bool is_active);

/// Who can confirm that the centre works alone, and how; empty unless that is awaited.
std::string confirmation_text(const replies::LocalRoom& reply);

/// How many exams were open at the cut, and how many urgent ones had no reader; empty: none was.
/// @param list The shared room's reply to QueryKind::exams, "open".
std::string shared_room_summary(const replies::ExamList& list);

/// A row of a list of exams, with its `stored_changes`.
std::string exam_row_text(const replies::ExamRow& row);

/// "TÉLÉPHONEZ le résultat au 04 92 00 11 22"
std::string phone_prompt(const std::string& phone);

}  // namespace vigie::cli
