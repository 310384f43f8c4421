// vigie-sim: runs simulated federations from seeds, and says what it saw. See tests/sim/README.md.
#include <CLI/CLI.hpp>

#include "tests/sim/campaign.hpp"
#include "tests/sim/program/night_command.hpp"

int main(int count, char** words) {
  CLI::App app{
      "Runs a federation's production code on virtual time, with faults generated from a seed."};
  vigie::sim::Campaign c;
  std::string seeds, without, profile = "lan";
  double hours = 1.0 / 6;
  app.add_option("--seed", c.first, "seed of the run (default: a random one, which is printed)");
  app.add_option("--seeds", seeds, "A..B: run each of these seeds");
  app.add_option("--seconds", c.seconds, "run random seeds for this long, or until a violation");
  const CLI::Option* profile_option =
      app.add_option("--profile", profile, "lan, wan, overseas, storage, chaos, or all in turn")
          ->capture_default_str();
  app.add_option(
         "--sites", c.sites,
         "number of centres: 3, 5, 7, 9, or all (3, 5 and 9; larger ones rarer and shorter)")
      ->capture_default_str();
  app.add_option(
      "--directed", c.options.directed,
      "instead of random faults, a directed run (by default with each of its profiles): " +
          vigie::sim::directed_names());
  app.add_option("--hours", hours, "simulated hours of faults")->capture_default_str();
  app.add_option("--level", c.options.level.value,
                 "keep the rooms at this level; I32 must then find a violation at 12")
      ->check(CLI::Range(vigie::sim::previous_level.value, vigie::level_max.value))
      ->capture_default_str();
  app.add_option("--trace", c.options.trace, "write the main events of the run to this file");
  app.add_option("--without", without, "numbers of faults to leave out, such as 3,5-7");
  app.add_flag("--minimize", c.minimize, "after a violation, search for a shorter list of faults");
  app.add_flag("--leader-kills", c.options.leader_kills_only,
               "the only fault is a kill of the leader every 30 s");
  app.add_flag("--faults", c.list_faults, "list the faults of the seed without running it");
  app.add_flag("--quiet", c.quiet, "print one line per run and no summary");
  app.add_option("--twice", c.twice_percent, "percentage of seeds run twice to check determinism")
      ->capture_default_str();
  app.add_option("--progress", c.progress, "append a line to this file for each finished run");
  CLI::Option* liveness =
      app.add_flag("--liveness", c.options.people_stop,
                   "instead of faults, people stop for good: every exam must advance or escalate")
          ->excludes("--directed", "--minimize", "--faults", "--leader-kills", "--without");
  app.add_option("--hide-wait", c.options.hidden_wait,
                 "hide this wait from the liveness checker, which must then find a violation")
      ->needs(liveness);
  const vigie::night::NightCommand night(app);
  try {
    app.parse(count, words);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 64;
  }
  if (night.wanted()) return night.run();
  if (!c.options.directed.empty() && profile_option->count() == 0) profile = "all";
  return vigie::sim::run_campaign(c, seeds, profile, hours, without);
}
