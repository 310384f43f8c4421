// The simulator in a test: fixed seeds of each profile, a few fresh ones, and the simulator itself.
#include <gtest/gtest.h>

#include <cstdlib>
#include <random>
#include <set>

#include "tests/sim/directed.hpp"
#include "tests/sim/floors.hpp"
#include "tests/sim/minimize.hpp"
#include "tests/sim/report.hpp"
#include "tests/sim/simulation.hpp"

namespace vigie::sim {
namespace {

Options options_of(std::string_view profile, std::uint64_t seed) {
  Options o;
  o.seed = seed;
  o.profile = *profile_named(profile);
  o.faults_for = 4 * minute;
  return o;
}

std::uint64_t number_from(const char* variable, std::uint64_t otherwise) {
  const char* text = std::getenv(variable);
  return text ? std::strtoull(text, nullptr, 10) : otherwise;
}

Outcome expect_no_violation(const Options& options) {
  Outcome outcome = run(options);
  for (const Violation& v : outcome.violations) {
    ADD_FAILURE() << v.invariant << ": " << v.what << " index=" << v.index.value
                  << "\nreplay: " << replay_command(options);
  }
  return outcome;
}

Outcome expect_clean(const Options& options) {
  Outcome outcome = expect_no_violation(options);
  EXPECT_GT(outcome.fault_count(), 0u) << replay_command(options);
  EXPECT_GT(outcome.exams.reports, 0u) << replay_command(options);
  return outcome;
}

TEST(Simulation, KnownSeedsOfEachProfileAreClean) {
  for (const std::string_view profile : profile_names()) {
    for (std::uint64_t seed = 1; seed <= 3; ++seed) expect_clean(options_of(profile, seed));
  }
}

// A phoned exam gets its order number after its delivery, or after the model stopped following it;
// its written order arrives after it has closed; all centres work alone when the faults end; the
// reply to a key rotation is lost; a replayed message commits while its centre catches up.
TEST(Simulation, TheCheckersAcceptRareCorrectRuns) {
  Options catching_up = options_of("wan", 1230011561);
  // Fault 0 makes the thin line relay between the other centres, which misses the limit
  // (limits.md).
  catching_up.without = {0};
  for (Options options : {options_of("overseas", 1227064322), options_of("chaos", 1227064709),
                          options_of("storage", 1227091973), options_of("chaos", 1227091884),
                          options_of("chaos", 1229190024), catching_up}) {
    options.faults_for = 144 * minute / 60;
    expect_no_violation(options);
  }
}

TEST(Simulation, FiveAndNineCentresAreClean) {
  for (const int sites : {5, 9}) {
    Options options = options_of("wan", 1);
    options.sites = sites;
    expect_clean(options);
  }
}

// Seed 3 founds its federation with centres that open their local rooms automatically.
TEST(Simulation, ACutOffCentreWorksAloneAndReturns) {
  for (const auto& [seed, opening] :
       {std::pair{3u, LocalCase::opened_automatically}, {5u, LocalCase::opened_on_confirmation}}) {
    Options options = options_of("wan", seed);
    options.faults_for = 2 * minute;
    const Outcome outcome = expect_no_violation(options);
    for (const LocalCase what :
         {opening, LocalCase::order_arrived, LocalCase::report_arrived, LocalCase::returned}) {
      EXPECT_GT(outcome.local_count(what), 0u)
          << local_case_names[static_cast<std::size_t>(what)] << " " << seed;
    }
  }
}

// With the profile of the shortest timeouts, which is the hardest one.
TEST(Simulation, EachDirectedRunMeetsItsTarget) {
  for (const DirectedRun& directed : directed_runs()) {
    Options options = options_of(directed.profiles.front(), 1);
    options.directed = directed.name;
    expect_no_violation(options);
  }
}

// The duty head's word goes before the agreement.
TEST(Simulation, WhatIsDirectedMayGoToWhoReadsForOthers) {
  expect_clean(options_of("chaos", 293122954));
}

// Nobody heard whether a correction came before its exam was closed.
TEST(Simulation, ACorrectionThatMayHaveComeTooLateIsNotTakenForDone) {
  expect_clean(options_of("chaos", 400818714));
}

// A P0 of which the checker knows no state goes to a reader who was offered another exam.
TEST(Simulation, WhatIsWithdrawnForADirectedExamIsFree) {
  expect_clean(options_of("chaos", 1105853719));
}

// An order whose exam the checker has lost sight of may be another patient's.
TEST(Simulation, AnOrderThatIsJoinedMayBeAnotherPatients) {
  expect_clean(options_of("lan", 653233720));
  expect_clean(options_of("storage", 1664479433));
}

// An entry a second, which is under way each time when the checker looks whether all have the same.
TEST(Simulation, WhatIsStillUnderWayIsNoDisagreement) {
  Options options = options_of("overseas", 146951657);
  options.faults_for = 10 * minute;
  expect_clean(options);
}

TEST(Simulation, ATextThatALocalRoomHoldsArrivesWithItsExam) {
  Options options = options_of("chaos", 136040079);
  options.faults_for = 10 * minute;
  expect_clean(options);
}

TEST(Simulation, AStoredSignatureArrivesInTheReportThatJoinsItWithARegion) {
  Options options = options_of("storage", 141040613);
  options.faults_for = 10 * minute;
  expect_clean(options);
}

// A centre that is cut off from the old ones follows the new one, and has not filed yet what it
// kept.
TEST(Simulation, WhatACentreStillKeepsIsNotLost) {
  Options options = options_of("overseas", 498787917);
  options.faults_for = 10 * minute;
  expect_clean(options);
}

// A late report is adopted a moment before the end: it is not owed for long.
TEST(Simulation, AnAdoptedReportIsOwedSinceThen) {
  Options options = options_of("lan", 3026345395);
  options.faults_for = 10 * minute;
  expect_clean(options);
}

// A hospital's change makes urgent what its reader has set aside: it goes to whoever is free.
TEST(Simulation, WhatAnAmendedOrderMakesUrgentIsSetAsideNoMore) {
  Options options = options_of("lan", 1639010315);
  options.faults_for = 10 * minute;
  expect_clean(options);
}

TEST(Simulation, ACopyFromBeforeARejoinSendsNoSecondFinalReport) {
  Options options = options_of("storage", 1229000553);
  options.faults_for = 144 * second;
  expect_clean(options);
}

// ops/test derives VIGIE_RUN_SEED from the commit. A seed that fails here is a finding: the printed
// command replays it.
TEST(Simulation, FreshSeedsAreClean) {
  std::mt19937 seeds(static_cast<std::uint32_t>(number_from("VIGIE_RUN_SEED", 1)));
  for (std::uint64_t round = 0; round < number_from("VIGIE_FRESH_SEEDS", 4); ++round) {
    for (const std::string_view profile : profile_names()) {
      const Options options = options_of(profile, seeds());
      std::printf("fresh: %s\n", replay_command(options).c_str());
      expect_clean(options);
    }
  }
}

// The seeds are fixed, so that the result does not depend on chance.
TEST(Simulation, EveryFaultTransitionAndOrderWasExercised) {
  Floors floors;
  for (const std::string_view profile : profile_names()) {
    for (std::uint64_t seed = 1; seed <= 3; ++seed) {
      floors.add(expect_clean(options_of(profile, seed)));
    }
  }
  floors.add(expect_clean(options_of("storage", 6)));  // has the rare fault crash_all
  // A third of the seeds have boards, and an eighth close exams during a cut.
  for (const std::uint64_t seed : {5, 6, 13, 18, 21, 24, 27}) {
    Options options = options_of("lan", seed);
    options.faults_for = 225 * second;
    floors.add(expect_clean(options));
  }
  for (std::uint64_t seed = 11; seed <= 15; ++seed) {
    Options options = options_of(profile_names()[seed % profile_names().size()], seed);
    options.faults_for = 30 * minute;
    floors.add(expect_clean(options));
  }
  std::printf("%s", floors.table().c_str());
  for (const std::string& what : floors.missing()) ADD_FAILURE() << "never: " << what;
}

TEST(Simulation, TheSameSeedIsTheSameRun) {
  const Options options = options_of("chaos", 42);
  EXPECT_EQ(run(options).hash, run(options).hash);
  EXPECT_NE(run(options).hash, run(options_of("chaos", 43)).hash);
}

TEST(Simulation, FaultsAreDrawnBeforeTheRunAndCanBeLeftOut) {
  Options options = options_of("lan", 5);
  const auto all = draw_faults(options);
  ASSERT_GT(all.size(), 3u);
  options.without = {all[1].number};
  const auto less = draw_faults(options);
  ASSERT_EQ(less.size(), all.size() - 1);
  EXPECT_EQ(less[1].number, all[2].number);
  EXPECT_EQ(less[1].at, all[2].at);
}

TEST(Simulation, RangesOfFaultsAreWrittenAsTheyAreRead) {
  const std::set<std::uint32_t> numbers = {1, 2, 3, 7, 9, 10};
  EXPECT_EQ(ranges(numbers), "1-3,7,9-10");
  EXPECT_EQ(numbers_of(ranges(numbers)), numbers);
}

}  // namespace
}  // namespace vigie::sim
