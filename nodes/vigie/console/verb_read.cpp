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
      "be a reader: exams are offered, accepted, read and signed\nAt a terminal a report is typed, "
      "pasted or edited, shown back and confirmed; from a pipe, and with --json, `signer TEXT` "
      "signs "
      "at once, `signer` alone what follows up to a line `.`. `aide` explains the words.");
  auto flags = std::make_shared<ConsoleFlags>();
  flags->seconds = 5;
  add_desk_flags(*verb, *flags);
  verb->add_option("--read-seconds", flags->seconds, "with --auto: how long a reading takes")
      ->check(CLI::Range(0.0, 36000.0))
      ->capture_default_str();
  verb->add_flag("--accept-at-once", flags->accept_at_once,
                 "an offer is at once the reading, nothing to accept");
  verb->add_option("--report", flags->report,
                   "the text of `signer`, typed alone, is this file's as it is then (UTF-8)");
  verb->callback([&, flags] { code = read_exams(globals, *flags); });
}

}  // namespace vigie::cli
