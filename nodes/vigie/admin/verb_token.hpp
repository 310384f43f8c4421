// vigie token create|list|revoke: the credentials of programs that use the board's API.
#pragma once

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

void add_token(CLI::App& app, Globals& globals, int& code);

}  // namespace vigie::cli
