// Converts the request form into a Submit. The form first becomes an HL7 order, which is mapped
// like a hospital's own, so a patient is identified in the same way by either route.
#pragma once

#include "messages/types/command.hpp"
#include "messages/types/directory.hpp"
#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// nodes/board/api/request.yaml lists the keys of `form`.
/// @errors unknown_establishment; bad_value: see field_error().
Result<Submit> request_in(const Json& form, const Directory& directory, UtcTime now,
                          Language language = Language::english);

}  // namespace vigie::board
