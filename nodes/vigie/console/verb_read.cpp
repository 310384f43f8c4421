// vigie read: the flags of a reader's desk.
#include <CLI/CLI.hpp>

#include "nodes/vigie/console/automatic_workers.hpp"
#include "nodes/vigie/console/reader_console.hpp"

namespace vigie::cli {
namespace {

int read_exams(const Globals& globals, const ConsoleFlags& flags) {
  auto people = choose_people(globals, flags, Role::reader);
  if (!people) return complain(people.error());
  return run_all(flags, flags.automatic ? reading_robots(globals, flags, std::move(*people))
                                        : workers_of<ReaderConsole>(globals, flags, *people));
}

}  // namespace

void add_read(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "read",
      "Open a radiologist's console: accept offered exams and sign reports\nAt a terminal a report "
      "is typed, pasted or edited, then read back and confirmed. From a pipe, or with --json, "
      "`signer TEXT` signs immediately, and `signer` alone signs the following lines up to a line "
      "with only `.`. Type `aide` for the commands.");
  auto flags = std::make_shared<ConsoleFlags>();
  flags->seconds = 5;
  add_desk_flags(*verb, *flags);
  verb->add_option("--read-seconds", flags->seconds, "With --auto: seconds per reading")
      ->check(CLI::Range(0.0, 36000.0))
      ->capture_default_str();
  verb->add_flag("--accept-at-once", flags->accept_at_once, "Accept every offer automatically");
  verb->add_option("--report", flags->report,
                   "UTF-8 file whose current content is signed by `signer` without a text");
  verb->callback([&, flags] { code = read_exams(globals, *flags); });
}

}  // namespace vigie::cli
