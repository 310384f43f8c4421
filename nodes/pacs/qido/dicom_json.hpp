// Reads the body of a QIDO-RS reply (DICOM PS3.18 annex F).
#pragma once

#include <string_view>

#include "messages/types/base/result.hpp"
#include "nodes/pacs/tracker/source.hpp"

namespace vigie::pacs {

/// An empty body is an empty page.
/// @errors Errc::malformed: not a JSON array of objects. The error never quotes the body.
Result<imaging::Page> parse_page(imaging::SearchKind kind, std::string_view body);

}  // namespace vigie::pacs
