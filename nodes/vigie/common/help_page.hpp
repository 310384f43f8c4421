// How `--help` reads: the first line of a verb's description says what it is for, and is all that
// the list of verbs has; what follows stands on the verb's own page. No line is longer than a
// terminal.
#pragma once

#include <CLI/CLI.hpp>

namespace vigie::cli {

class HelpPage : public CLI::Formatter {
 public:
  std::string make_description(const CLI::App* verb) const override;
  std::string make_subcommand(const CLI::App* verb) const override;
  std::string make_option(const CLI::Option* option, bool is_positional) const override;
  std::string make_footer(const CLI::App* verb) const override;
};

}  // namespace vigie::cli
