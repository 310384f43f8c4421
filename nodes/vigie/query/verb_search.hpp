// vigie search: finds open and closed exams.
#pragma once

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

void add_search(CLI::App& app, Globals& globals, int& code);

}  // namespace vigie::cli
