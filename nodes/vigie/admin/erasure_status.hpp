// Shows, for each centre, whether the latest erasure has left its files.
#pragma once

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// Waits until every centre has completed it, at most `wait_s` seconds, and prints the state.
/// @return Exit::ok if all have, Exit::try_again if not.
int report_erasure(const Globals& globals, client::Client& client, int wait_s);

}  // namespace vigie::cli
