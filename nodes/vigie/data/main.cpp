// `vigie-data`: the subcommands that `vigie` forwards (nodes/vigie/data_subcommands.hpp). They are
// a program of their own so that `vigie` does not load their libraries.
#include <CLI/CLI.hpp>

#include "nodes/vigie/common/program.hpp"
#include "nodes/vigie/data/capacity/capacity_command.hpp"
#include "nodes/vigie/data/research/verbs.hpp"
#include "nodes/vigie/data/tables/verb_tables.hpp"
#include "ops/telemetry/version.hpp"

int main(int argc, char** argv) {
  using namespace vigie::cli;
  CLI::App app{
      "The subcommands of `vigie` for spreadsheets, staffing advice and research data.\n"
      "`vigie` runs this program for them; there is no need to run it directly.",
      "vigie"};
  begin_program(app, "vigie-data " + vigie::telemetry::version());
  Globals globals;
  int code = Exit::ok;
  add_tables(app, globals, code);
  add_capacity(app, globals, code);
  add_export(app, globals, code);
  add_service_report(app, globals, code);
  return run_program(app, globals, code, argc, argv);
}
