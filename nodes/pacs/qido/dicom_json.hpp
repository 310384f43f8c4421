// Reads the body of a QIDO-RS reply (DICOM PS3.18 annex F).
#pragma once

#include <string_view>

#include "messages/types/result.hpp"
#include "nodes/pacs/tracker/search.hpp"

namespace vigie::pacs {

/// An empty body is an empty page. Rows without a valid UID are left out, and texts are cut.
/// @errors Errc::malformed: not a JSON array of objects, or a series without its number of
/// instances. The error never quotes the body.
Result<imaging::Page> parse_page(imaging::SearchKind kind, std::string_view body);

}  // namespace vigie::pacs
