// vigie invite: prints the link with which a person creates their board account.
#pragma once

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

void add_invite(CLI::App& app, Globals& globals, int& code);

}  // namespace vigie::cli
