// vigie patient find|export|forget|status: the auditor's subcommands for a patient's rights and for
// a hospital that leaves (ops/docs/runbook-erasure.md).
#pragma once

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

void add_patient(CLI::App& app, Globals& globals, int& code);

}  // namespace vigie::cli
