// vigie local: whether a centre works alone, and the confirmation that it may.
#pragma once

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

void add_local(CLI::App& app, Globals& globals, int& code);

}  // namespace vigie::cli
