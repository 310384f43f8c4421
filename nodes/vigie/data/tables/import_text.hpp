// The preview of a spreadsheet import, for a terminal.
#pragma once

#include <iosfwd>

#include "messages/replies/office.hpp"
#include "messages/types/base/reason.hpp"

namespace vigie::cli {

/// The cells read, the changes and the calendar; then, nearest to the question, the warnings, the
/// errors and a summary.
void write_import_preview(std::ostream& out, const replies::ImportPreview& preview,
                          Language language);

}  // namespace vigie::cli
