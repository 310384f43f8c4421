// `vigie`: the command line of a federation.
#include <CLI/CLI.hpp>
#include <iostream>

#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/help_page.hpp"

int main(int argc, char** argv) {
  using namespace vigie::cli;
  CLI::App app{"the guard centres' virtual waiting room, from the command line", "vigie"};
  app.formatter(std::make_shared<HelpPage>());
  app.footer(
      "-C, --json, --patience: `vigie --help`. Keys of --json: ops/docs/json-keys.md.");  // verbs
  app.set_version_flag("--version", "vigie 0.1.0");
  app.require_subcommand(1);
  Globals globals;
  int code = Exit::ok;
  add_init(app, globals, code);
  add_key(app, globals, code);
  add_look(app, globals, code);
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
  add_journal(app, globals, code);
  add_site(app, globals, code);
  add_level(app, globals, code);
  add_directory(app, globals, code);
  add_feed(app, globals, code);
  add_backup(app, globals, code);
  add_recover(app, globals, code);
  add_restore(app, globals, code);
  app.add_option("-C,--config", globals.config,
                 "client file (default: VIGIE_CONFIG), such as DIR/client.toml of `vigie init`");
  app.add_flag("--json", globals.json, "print JSON, with English keys, instead of text");
  app.add_option("--history", globals.history,
                 "append all that is sent and told to FILE, or to DIR/NAME.jsonl");
  app.add_option("--patience", globals.patience_s, "seconds to wait for a connection or an answer")
      ->check(CLI::Range(1, 3600));
  for (CLI::App* verb : app.get_subcommands({})) verb->fallthrough();
  app.footer(
      "`vigie VERB --help` says more.\n"
      "Exit codes: 0 done, 64 wrong words or flags, 65 refused or damaged, 66 no such file, 69 no "
      "centre answers, 73 exists already, 75 not now or degraded, 77 not allowed, 78 wrong "
      "configuration.");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    const auto unknown = app.remaining();
    if (app.get_subcommands().empty() && !unknown.empty()) {
      std::cerr << "vigie: no verb \"" << unknown.front() << "\": vigie --help lists them\n";
      return Exit::usage;
    }
    return app.exit(error) == 0 ? Exit::ok : Exit::usage;
  }
  return code;
}
