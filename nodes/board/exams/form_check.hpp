// Validation of a request form. What the board cannot use is refused, never ignored: a misspelt
// "urgancy" would otherwise turn a P0 into a P2.
#pragma once

#include <string>

#include "messages/types/result.hpp"
#include "messages/types/time.hpp"
#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// bad_value with the text "FIELD: CAUSE", and the field as the only item of `reason.about`.
Error field_error(const std::string& field, const std::string& cause);

/// Null counts as not given. The keys were checked against the API description (ApiDescription).
Result<void> check_types(const Json& form, Language language);

/// "1959-04-03", "3/4/1959", "3.4.59", "19590403" and "03041959" as HL7's "19590403". A year alone
/// and an estimate in words ("environ 80 ans") are returned as typed.
/// @errors bad_value: no such day, in the future, or more than 130 years ago.
Result<std::string> birth_date_in(const std::string& typed, UtcTime now, Language language);

}  // namespace vigie::board
