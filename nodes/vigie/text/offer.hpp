// The text and JSON of an offered exam or a request, as the consoles print them.
#pragma once

#include "messages/types/event.hpp"
#include "messages/workflow/alerts.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// `event` gives an exam; its card may be missing.
Json offer_json(const Place& place, const Event& event);
/// A request, as its regulator is told of it.
Json request_json(const Place& place, const ExamCard& card);
/// Where a hospital named no number to call back, it is its own.
Event with_phone(const Place& place, Event event);
/// The same of what a node replies of an exam or a report.
void name_phone(Json& row, const Place& place);
/// What is said of it: what for and for whom, the protocol, whom to call back, what they have to
/// know before they read.
std::string offer_text(const Place& place, const ExamCard& card);

/// offer_text() in a line of its own, which begins with `what`.
std::string offer_line(const Place& place, const Event& event, presentation::Alert alert,
                       const std::string& what);

/// What is asked of a second reader, and about which exam; null: it is a first reading.
/// @param exam What a node replies to QueryKind::exam.
Json question_json(const Json& exam);
std::string question_text(const Json& question);

}  // namespace vigie::cli
