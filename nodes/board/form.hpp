// A request for an exam as somebody fills it in on a screen. It becomes an HL7 order first and is
// read as a hospital's own would be: the same patient is the same patient, whichever way they came.
#pragma once

#include "messages/types/command.hpp"
#include "messages/types/directory.hpp"
#include "nodes/board/schema_json.hpp"

namespace vigie::board {

/// nodes/board/README.md lists the keys of `form`; only modality and establishment are required.
/// @errors unknown_establishment; bad_value: see field_error().
Result<Submit> request_in(const Json& form, const Directory& directory, UtcTime now,
                          Language language = Language::english);

}  // namespace vigie::board
