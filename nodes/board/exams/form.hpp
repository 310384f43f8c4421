// Converts the request form into a Submit. What the board cannot use is refused, never ignored: a
// misspelt urgency would otherwise turn a P0 into a P2.
#pragma once

#include <string>

#include "messages/replies/exam.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/protocol/command.hpp"
#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// bad_value with the text "FIELD: CAUSE", and the field as the only item of `reason.about`.
Error field_error(const std::string& field, const std::string& cause);

/// Without the hospital's number, an order has one of the board's until `link_order` replaces it.
std::string order_number_in(const Json& form);

/// nodes/board/api/request.yaml lists the keys of `form`.
/// @errors unknown_establishment; bad_value: see field_error().
Result<Submit> request_in(const Json& form, const Directory& directory, UtcTime now,
                          Language language = Language::english);

/// A version of the exam's order that states only what `form` adds or corrects.
/// @errors As request_in(); bad_value also for the patient or prescriber of an HL7 order.
Result<Submit> addition_in(Json form, const replies::ExamDetail& exam, const Directory& directory,
                           UtcTime now, Language language = Language::english);

}  // namespace vigie::board
