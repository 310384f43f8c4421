// What `vigie` and `vigie-data` share: the global options and the parsing of a command line.
//
// `vigie-data` holds the subcommands that need spreadsheet libraries or a simulation. `vigie` lists
// them in its help, and replaces itself with `vigie-data` when one is typed.
#pragma once

#include <string>

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// Call it before adding subcommands, which inherit the help's format.
void begin_program(CLI::App& app, const std::string& version);
/// Adds the global options, parses the arguments and runs the subcommand.
/// @param code Where the subcommands put their exit code. @return The exit code.
int run_program(CLI::App& app, Globals& globals, const int& code, int argc, char** argv);

/// Adds a subcommand to `parent` that runs `vigie-data` with all of `argv`.
void forward_to_data_program(CLI::App& parent, const std::string& name, const std::string& summary,
                             char** argv);

}  // namespace vigie::cli
