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
      "Open a regulator's or assistant's console: review requests and assign protocols\nA "
      "regulator and an assistant with the same --post at one centre form a pair: either can "
      "continue a request that the other has claimed. Only the regulator can accept or refuse. "
      "Type `aide` for the commands.");
  auto flags = std::make_shared<ConsoleFlags>();
  add_desk_flags(*verb, *flags);
  verb->add_option("--think-seconds", flags->seconds, "With --auto: seconds per request")
      ->check(CLI::Range(0.0, 3600.0))
      ->capture_default_str();
  verb->callback([&, flags] { code = regulate(globals, *flags); });
}

}  // namespace vigie::cli
