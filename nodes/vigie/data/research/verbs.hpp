// `vigie export` and `vigie service-report` (ops/docs/data-exports.md).
#pragma once

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

void add_export(CLI::App& app, Globals& globals, int& code);
void add_service_report(CLI::App& app, Globals& globals, int& code);

}  // namespace vigie::cli
