// `vigie-data`: the subcommands that `vigie` forwards (common/program.hpp). They are
// a program of their own so that `vigie` does not load their libraries.
#include <CLI/CLI.hpp>

#include "nodes/vigie/common/program.hpp"
#include "nodes/vigie/data/subcommands.hpp"
#include "ops/telemetry/version.hpp"

int main(int argc, char** argv) {
  using namespace vigie::cli;
  using vigie::tables::Subject;
  CLI::App app{
      "The subcommands of `vigie` for spreadsheets, staffing advice and research data.\n"
      "`vigie` runs this program for them; there is no need to run it directly.",
      "vigie"};
  begin_program(app, "vigie-data " + vigie::telemetry::version());
  Globals globals;
  int code = Exit::ok;
  const auto add = [&](const char* name, const char* summary, Subject subject) {
    CLI::App& parent = *app.add_subcommand(name, summary)->require_subcommand(1);
    add_table_import(parent, subject, globals, code);
    add_table_export(parent, subject, globals, code);
  };
  add("directory", "import or export people and hospitals", Subject::directory);
  add("roster", "import or export shifts", Subject::roster);
  add_capacity(app, globals, code);
  add_export(app, globals, code);
  add_service_report(app, globals, code);
  return run_program(app, globals, code, argc, argv);
}
