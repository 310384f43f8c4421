// I32: the simulator finds the faults of level 12 by itself, and none at today's level.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "tests/sim/command_storm.hpp"
#include "tests/sim/report.hpp"
#include "tests/sim/simulation.hpp"

namespace vigie::sim {
namespace {

constexpr std::string_view wrong_text = ", which was written for";
constexpr std::string_view no_follow_up = "nothing follows it";

/// Unlike run_command_storm(), a round goes on after its first violation.
std::vector<Violation> storm_violations(Level level) {
  std::vector<Violation> all;
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    World world(nullptr);
    Findings findings(world);
    Chance chance(seed);
    CommandStorm storm(world, findings, chance, town_directory(3),
                       {.first_level = level, .last_level = level});
    for (int step = 0; step < 1000; ++step) {
      storm.pass(200_ms);
      if (step == 300) storm.open_local_room();
      storm.step();
    }
    all.append_range(findings.all());
  }
  return all;
}

bool has_violation(const std::vector<Violation>& all, std::string_view words,
                   std::string_view more = {}) {
  return std::ranges::any_of(all, [&](const Violation& one) {
    return one.invariant == "I32" && one.what.contains(words) && one.what.contains(more);
  });
}

Options federation_at(Level level, std::uint64_t seed) {
  Options options;
  options.seed = seed;
  options.profile = *profile_named("lan");
  options.faults_for = 4 * minute;
  options.level = level;
  return options;
}

TEST(BasisRules, AtLevel12AHospitalGetsTextsForAnotherOrderAndKeepsSupersededOnes) {
  const std::vector<Violation> found = storm_violations(previous_level);
  EXPECT_TRUE(has_violation(found, wrong_text));
  EXPECT_TRUE(has_violation(found, no_follow_up, "after amend"));
  EXPECT_TRUE(has_violation(found, no_follow_up, "after import_exams"));
}

TEST(BasisRules, TheSameStormsAreCleanAtTheCurrentLevel) {
  for (const Violation& one : storm_violations(level_max))
    ADD_FAILURE() << one.invariant << ": " << one.what;
}

TEST(BasisRules, AFederationOfWholeNodesFailsAtLevel12Only) {
  const Outcome held = run(federation_at(previous_level, 1));
  EXPECT_TRUE(has_violation(held.violations, {}));
  EXPECT_EQ(held.storm, SafetyRules::Counts{}) << "the nodes must fail before the storm begins";
  for (const Violation& one : run(federation_at(level_max, 1)).violations)
    ADD_FAILURE() << one.invariant << ": " << one.what;
}

TEST(BasisRules, TheReplayCommandKeepsTheLevel) {
  EXPECT_TRUE(replay_command(federation_at(previous_level, 1)).contains(" --level 12"));
  EXPECT_FALSE(replay_command(federation_at(level_max, 1)).contains("--level"));
}

}  // namespace
}  // namespace vigie::sim
