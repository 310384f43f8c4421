// A request for an exam as somebody fills it in on a screen. It becomes an HL7 order first and is
// read as a hospital's own would be: the same patient is the same patient, whichever way they came.
#pragma once

#include "messages/types/command.hpp"
#include "messages/types/directory.hpp"
#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// nodes/board/README.md lists the keys of `form`; only modality and establishment are required.
/// @errors unknown_establishment; bad_value: see field_error().
Result<Submit> request_in(const Json& form, const Directory& directory, UtcTime now,
                          Language language = Language::english);

/// A form that repeats the number of an existing order changes that order, and the room would
/// replace its whole payload. This merges the two as for an HL7 change, so that what the form
/// cannot hold (an allergy from an ADT message, a note) stays, and old values are shown.
/// @param detail A node's reply to the `exam` query for the request's order number. Nothing is
///   merged if that is another order, an ended one, or another patient's.
void merge_with_stored(Request& request, const Json& detail, const Directory& directory);

}  // namespace vigie::board
