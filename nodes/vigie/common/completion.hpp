// Shell completion, generated from the command line's own CLI11 definitions.
#pragma once

namespace CLI {
class App;
}

namespace vigie::cli {

/// Adds `completion SHELL`, which prints a script for all subcommands and options of `app`.
void add_completion(CLI::App& app);

}  // namespace vigie::cli
