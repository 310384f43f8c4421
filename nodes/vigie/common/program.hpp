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

/// Adds `completion SHELL`, which prints a script for all subcommands and options of `app`.
void add_completion(CLI::App& app);

/// The option --language, for "fr" or "en". Its default is the value that `language` has.
void add_language_option(CLI::App& subcommand, Language& language, const std::string& help);

}  // namespace vigie::cli
