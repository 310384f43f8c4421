// The subcommands of `vigie-data`.
#pragma once

#include "nodes/office/tables/import.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/program.hpp"

namespace vigie::cli {

void add_capacity(CLI::App& app, Globals& globals, int& code);
void add_export(CLI::App& app, Globals& globals, int& code);
void add_service_report(CLI::App& app, Globals& globals, int& code);
void add_table_import(CLI::App& parent, tables::Subject subject, Globals& globals, int& code);
void add_table_export(CLI::App& parent, tables::Subject subject, Globals& globals, int& code);

}  // namespace vigie::cli
