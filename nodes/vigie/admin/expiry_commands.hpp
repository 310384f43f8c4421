// vigie expiries|extend: lists everything that ends, and extends many of those at once.
#pragma once

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

void add_expiries(CLI::App& app, Globals& globals, int& code);
void add_extend(CLI::App& app, Globals& globals, int& code);

}  // namespace vigie::cli
