// Adds what PDF/A-1b requires and Cairo does not write, with qpdf: XMP metadata, an output intent,
// the glyph lists of font subsets, printable links, and a file identifier that depends on the
// content alone.
#pragma once

#include <string>

#include "messages/types/base/result.hpp"
#include "nodes/pdf/program/pages.hpp"

namespace vigie::pdf {

/// @param metadata The report's PrintedPart::metadata.
/// @errors Errc::io_error: the colour profile is not installed, or qpdf failed.
Result<std::string> as_pdfa(const DrawnPages& pages, const delivery::PrintedItem& metadata);

}  // namespace vigie::pdf
