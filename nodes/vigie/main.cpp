// `vigie`: the command line of a federation.
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <iostream>

#include "nodes/vigie/admin/expiry_commands.hpp"
#include "nodes/vigie/admin/invite_command.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/program.hpp"
#include "nodes/vigie/query/local_command.hpp"
#include "nodes/vigie/terminal/draft_file.hpp"
#include "ops/telemetry/version.hpp"

namespace vigie::cli {
namespace {

/// The headings of `vigie --help`, which lists subcommands in the order of their addition.
namespace heading {
constexpr const char* none = "Subcommands";  // CLI11's default
constexpr const char* start = "Getting started";
constexpr const char* clinical = "Clinical staff";
constexpr const char* duty = "Duty heads and site leads";
constexpr const char* integration = "Integrators";
constexpr const char* administration = "Administrators";
constexpr const char* recovery = "On-call engineers";
constexpr const char* data = "Auditors, managers and researchers";
}  // namespace heading

void add_own_subcommands(CLI::App& app, Globals& globals, int& code) {
  using Adder = void (*)(CLI::App&, Globals&, int&);
  const auto add = [&](const char* group, std::initializer_list<Adder> adders) {
    for (const Adder adder : adders) adder(app, globals, code);
    for (CLI::App* added : app.get_subcommands({}))
      if (added->get_group() == heading::none) added->group(group);
  };
  add(heading::start, {add_demo, add_init, add_look});
  add(heading::clinical,
      {add_hospital, add_regulate, add_acquire, add_read, add_handover, add_search});
  add(heading::duty, {add_duty, add_lead, add_incidents, add_resend, add_roster, add_local});
  add(heading::integration, {add_submit, add_finding, add_feed, add_watch, add_lexicon, add_token});
  add(heading::administration,
      {add_directory, add_invite, add_expiries, add_extend, add_key, add_site, add_level});
  add(heading::recovery,
      {add_doctor, add_clock, add_journal, add_backup, add_restore, add_recover});
  add(heading::data, {add_audit, add_patient, add_figures});
  add_completion(app);
  app.get_subcommand("completion")->group(heading::start);
}

[[noreturn]] void run_companion(const char* name, char** argv) {
  std::error_code ignored;  // execv() reports the failure
  const auto program =
      std::filesystem::read_symlink("/proc/self/exe", ignored).parent_path() / name;
  ::execv(program.c_str(), argv);
  const std::string cause = std::strerror(errno);
  std::cerr << "vigie: this subcommand needs " << program.string() << ": " << cause
            << "\n  In a source tree, build it: cmake --build "
            << program.parent_path().parent_path().string() << " --target " << name << '\n';
  std::_Exit(Exit::unavailable);
}

/// Adds the subcommands that run `vigie-install` or `vigie-data` with all of `argv`.
void add_companion_subcommands(CLI::App& app, char** argv) {
  const auto adder = [argv](CLI::App* parent, const char* program) {
    return [=](const char* name, const char* summary, const char* group = heading::none) {
      const auto run = [=](std::size_t) { run_companion(program, argv); };
      parent->add_subcommand(name, summary)->group(group)->preparse_callback(run);
    };
  };
  const auto installer = adder(&app, "vigie-install");
  installer("install", "install or maintain a federation from an inventory",
            heading::administration);
  installer("join", "install this machine as a centre of an inventory", heading::administration);
  installer("test-page", "send a test page to each destination of alerts", heading::recovery);
  installer("connect", "add a hospital and its HL7 feed, and test both directions",
            heading::integration);
  const auto data = adder(&app, "vigie-data");
  data("capacity", "estimate the readers needed, from the federation's history", heading::data);
  data("export", "export pseudonymised exams for a study", heading::data);
  data("service-report", "print a hospital's monthly service report", heading::data);
  const auto directory = adder(app.get_subcommand("directory"), "vigie-data");
  directory("import", "import people and hospitals from spreadsheets");
  directory("export", "export people and hospitals as a spreadsheet");
  const auto roster = adder(app.get_subcommand("roster"), "vigie-data");
  roster("import", "import shifts from a spreadsheet");
  roster("export", "export shifts as a spreadsheet or a calendar");
}

}  // namespace
}  // namespace vigie::cli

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
  add_own_subcommands(app, globals, code);
  add_companion_subcommands(app, argv);
  return run_program(app, globals, code, argc, argv);
}
