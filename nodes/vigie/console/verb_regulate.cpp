// vigie regulate: the flags of a regulator's desk.
#include <CLI/CLI.hpp>

#include "nodes/vigie/console/automatic_workers.hpp"
#include "nodes/vigie/console/regulator_console.hpp"

namespace vigie::cli {
namespace {

int regulate(const Globals& globals, const ConsoleFlags& flags) {
  auto people = choose_people(globals, flags, Role::regulator);
  if (!people) return complain(people.error());
  return run_all(flags, flags.automatic ? regulating_robots(globals, flags, std::move(*people))
                                        : workers_of<RegulatorConsole>(globals, flags, *people));
}

}  // namespace

void add_regulate(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "regulate",
      "be a regulator, or an assistant: judge requests, give them a protocol\nA regulator and an "
      "assistant with the same --post at the same centre are a pair: what one has claimed the "
      "other goes on with, and has when the one is gone. Accepting and refusing is the "
      "regulator's. `aide` explains the words.");
  auto flags = std::make_shared<ConsoleFlags>();
  add_desk_flags(*verb, *flags);
  verb->add_option("--think-seconds", flags->seconds, "with --auto: how long a judgement takes")
      ->check(CLI::Range(0.0, 3600.0))
      ->capture_default_str();
  verb->callback([&, flags] { code = regulate(globals, *flags); });
}

}  // namespace vigie::cli
