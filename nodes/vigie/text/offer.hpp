// The text and JSON of an offered exam or a request. Every item of its clinical context is printed,
// whatever its code: the question first, and the fields without a place of their own last.
#pragma once

#include <string>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/replies/exam.hpp"
#include "messages/types/protocol/event.hpp"
#include "messages/workflow/alerts.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// The items of the card's patient payload, then the hospital's answers to questions.
std::vector<hl7::ContextItem> context_of(const ExamCard& card);
/// The items of the payload in a reply to QueryKind::exam.
std::vector<hl7::ContextItem> context_of(const replies::ExamDetail& exam);
Json context_json(const std::vector<hl7::ContextItem>& context);

/// One line for each item. "!! " marks a present hazard and a change that stops the exam.
std::vector<std::string> order_lines(const replies::OrderView& order);
/// The same on one line, each item preceded by ", ", and then the hospital's answers.
std::string clinical_text(const replies::OrderView& order,
                          const std::vector<std::string>& answers = {});

/// `event` gives an exam; its card may be missing.
Json offer_json(const Place& place, const Event& event);
/// A request, as its regulator is told of it.
Json request_json(const Place& place, const ExamCard& card);
/// Where a hospital named no number to call back, it is its own.
Event with_phone(const Place& place, Event event);
/// Null if the directory has no hospital of that name.
const Establishment* hospital_named(const Place& place, const std::string& name);
/// The order's `callback` number or, if that is empty, its hospital's.
std::string phone_to_call(const Place& place, const std::string& hospital,
                          const std::string& callback = {});
/// What is said of it: what for and for whom, the protocol, whom to call back, what they have to
/// know before they read.
std::string offer_text(const Place& place, const ExamCard& card);

/// offer_text() in a line of its own, which begins with `what`.
std::string offer_line(const Place& place, const Event& event, presentation::Alert alert,
                       const std::string& what);

}  // namespace vigie::cli
