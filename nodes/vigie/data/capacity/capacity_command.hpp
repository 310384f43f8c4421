// vigie capacity: staffing advice from the federation's own history (ops/docs/capacity.md).
#pragma once

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

void add_capacity(CLI::App& app, Globals& globals, int& code);

}  // namespace vigie::cli
