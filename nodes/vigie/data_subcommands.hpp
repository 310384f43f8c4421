// The subcommands that `vigie` lists in its help and leaves to `vigie-data` (data/main.cpp).
#pragma once

#include <CLI/CLI.hpp>

#include "nodes/vigie/common/program.hpp"

namespace vigie::cli {

inline void add_data_subcommands(CLI::App& app, char** argv) {
  forward_to_data_program(app, "capacity",
                          "estimate the readers needed, from the federation's history", argv);
  forward_to_data_program(app, "export", "export pseudonymised exams for a study", argv);
  forward_to_data_program(app, "service-report", "print a hospital's monthly service report", argv);
  CLI::App& directory = *app.get_subcommand("directory");
  forward_to_data_program(directory, "import", "import people and hospitals from spreadsheets",
                          argv);
  forward_to_data_program(directory, "export", "export people and hospitals as a spreadsheet",
                          argv);
  CLI::App& roster = *app.get_subcommand("roster");
  forward_to_data_program(roster, "import", "import shifts from a spreadsheet", argv);
  forward_to_data_program(roster, "export", "export shifts as a spreadsheet or a calendar", argv);
}

}  // namespace vigie::cli
