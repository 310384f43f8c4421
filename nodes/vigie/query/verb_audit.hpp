// vigie audit: lists, exports and verifies the audit trails of all centres (ops/docs/audit.md).
#pragma once

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

void add_audit(CLI::App& app, Globals& globals, int& code);

}  // namespace vigie::cli
