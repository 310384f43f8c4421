// Prints a sheets::Table that is a document, so that the terminal shows what the workbook has.
#pragma once

#include "nodes/office/sheets/table.hpp"

namespace vigie::cli {

void print_document(const sheets::Table& document, Language language);

}  // namespace vigie::cli
