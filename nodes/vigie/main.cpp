// `vigie`: the command line of a federation.
#include <CLI/CLI.hpp>

#include "nodes/vigie/admin/invite_command.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/program.hpp"
#include "nodes/vigie/query/local_command.hpp"
#include "nodes/vigie/terminal/draft_file.hpp"
#include "ops/telemetry/version.hpp"

int main(int argc, char** argv) {
  using namespace vigie::cli;
  remove_old_drafts();
  CLI::App app{
      "Command line for Vigie, the shared waiting room of teleradiology guard centres.\n"
      "To see it work, run `vigie demo`.",
      "vigie"};
  begin_program(app, "vigie " + vigie::telemetry::version());
  Globals globals;
  int code = Exit::ok;
  add_demo(app, globals, code);
  add_init(app, globals, code);
  add_key(app, globals, code);
  add_invite(app, globals, code);
  add_token(app, globals, code);
  add_look(app, globals, code);
  add_search(app, globals, code);
  add_doctor(app, globals, code);
  add_clock(app, globals, code);
  add_lexicon(app, globals, code);
  add_submit(app, globals, code);
  add_hospital(app, globals, code);
  add_regulate(app, globals, code);
  add_acquire(app, globals, code);
  add_read(app, globals, code);
  add_duty(app, globals, code);
  add_lead(app, globals, code);
  add_handover(app, globals, code);
  add_local(app, globals, code);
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
  add_data_subcommands(app, argv);
  add_completion(app);
  return run_program(app, globals, code, argc, argv);
}
