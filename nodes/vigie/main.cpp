// `vigie`: the command line of a federation.
#include <sys/resource.h>

#include <CLI/CLI.hpp>
#include <iostream>

#include "nodes/vigie/admin/verb_patient.hpp"
#include "nodes/vigie/admin/verb_token.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/completion.hpp"
#include "nodes/vigie/common/help_page.hpp"
#include "nodes/vigie/query/verb_audit.hpp"
#include "nodes/vigie/query/verb_search.hpp"
#include "nodes/vigie/terminal/draft_file.hpp"
#include "ops/telemetry/version.hpp"

int main(int argc, char** argv) {
  using namespace vigie::cli;
  const rlimit no_core_dump{};  // memory holds patient data and keys
  ::setrlimit(RLIMIT_CORE, &no_core_dump);
  remove_old_drafts();
  CLI::App app{
      "Command line for Vigie, the shared waiting room of teleradiology guard centres.\n"
      "To see it work, run `vigie demo`.",
      "vigie"};
  app.formatter(std::make_shared<HelpPage>());
  // Subcommands inherit this footer; the program's own is set below.
  app.footer(
      "Global options (-C, --json, --patience): see `vigie --help`.\n"
      "JSON keys: ops/docs/json-keys.md.");
  app.set_version_flag("--version", "vigie " + vigie::telemetry::version());
  app.require_subcommand(1);
  Globals globals;
  int code = Exit::ok;
  add_demo(app, globals, code);
  add_init(app, globals, code);
  add_key(app, globals, code);
  add_token(app, globals, code);
  add_look(app, globals, code);
  add_search(app, globals, code);
  add_doctor(app, globals, code);
  add_submit(app, globals, code);
  add_hospital(app, globals, code);
  add_regulate(app, globals, code);
  add_acquire(app, globals, code);
  add_read(app, globals, code);
  add_duty(app, globals, code);
  add_lead(app, globals, code);
  add_handover(app, globals, code);
  add_roster(app, globals, code);
  add_incidents(app, globals, code);
  add_resend(app, globals, code);
  add_figures(app, globals, code);
  add_finding(app, globals, code);
  add_watch(app, globals, code);
  add_audit(app, globals, code);
  add_patient(app, globals, code);
  add_journal(app, globals, code);
  add_site(app, globals, code);
  add_level(app, globals, code);
  add_directory(app, globals, code);
  add_feed(app, globals, code);
  add_backup(app, globals, code);
  add_recover(app, globals, code);
  add_restore(app, globals, code);
  add_completion(app);
  app.add_option("-C,--config", globals.config,
                 "client file with your key and the centres' addresses (default: $VIGIE_CONFIG)");
  app.add_flag("--json", globals.json, "print JSON instead of text");
  app.add_option("--history", globals.history,
                 "append every request and reply to this file, or to NAME.jsonl in this directory");
  app.add_option("--patience", globals.patience_s,
                 "timeout for a connection or a reply, in seconds")
      ->check(CLI::Range(1, 3600));
  for (CLI::App* verb : app.get_subcommands({})) verb->fallthrough();
  app.footer(
      "Run `vigie SUBCOMMAND --help` for a subcommand's options. Paths such as ops/docs/install.md "
      "are in the source tree, or in /usr/share/doc/vigie.\n"
      "Exit codes: 0 success, 64 usage error, 65 refused or damaged data, 66 no such file, 69 no "
      "centre answers or no service, 73 already exists, 74 I/O error, 75 temporary failure or "
      "degraded, 77 permission denied, 78 configuration error.");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    const auto unknown = app.remaining();
    if (app.get_subcommands().empty() && !unknown.empty()) {
      std::cerr << "vigie: unknown subcommand \"" << unknown.front() << "\"; see vigie --help\n";
      return Exit::usage;
    }
    return app.exit(error) == 0 ? Exit::ok : Exit::usage;
  }
  return code;
}
