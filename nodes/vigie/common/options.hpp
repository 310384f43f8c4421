// Declares the options of a subcommand, and the function that it runs.
#pragma once

#include <CLI/CLI.hpp>

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// Makes `verb` call `run` and store its exit code. @return The flags, which `verb` owns.
template <class Flags>
Flags* set_handler(CLI::App& subcommand, const Globals& globals, int& code,
                   int (*run)(const Globals&, const Flags&)) {
  const auto flags = std::make_shared<Flags>();
  subcommand.callback([&globals, &code, run, flags] { code = run(globals, *flags); });
  return flags.get();
}

void add_required(CLI::App& subcommand, const std::string& name, auto& value,
                  const std::string& help) {
  subcommand.add_option(name, value, help)->required();
}

inline void add_person_option(CLI::App& subcommand, std::string& who) {
  subcommand.add_option("--person", who,
                        "act as this person: id or name (default: the client file's owner)");
}

}  // namespace vigie::cli
