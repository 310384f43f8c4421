#include "tests/sim/campaign.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <random>

#include "tests/sim/directed.hpp"
#include "tests/sim/minimize.hpp"
#include "tests/sim/report.hpp"

namespace vigie::sim {
namespace {

using Clock = std::chrono::steady_clock;

int refuse(const std::string& what) {
  std::printf("vigie-sim: %s\n", what.c_str());
  return 64;  // EX_USAGE
}

std::uint64_t fresh_seed() {
  std::random_device device;
  return device();
}

bool seeds_of(const std::string& text, Campaign& c) {
  unsigned long long first = 0, last = 0;
  if (std::sscanf(text.c_str(), "%llu..%llu", &first, &last) != 2 || last < first) return false;
  c.first = first;
  c.last = last;
  return true;
}

void keep_progress(const Campaign& c, const Options& o, const Outcome& r) {
  if (c.progress.empty()) return;
  std::FILE* file = std::fopen(c.progress.c_str(), "a");
  if (!file) return;
  std::fprintf(file, "%llu %s %zu %.3f %llu %llu", static_cast<unsigned long long>(r.seed),
               std::string(o.profile.name).c_str(), r.violations.size(),
               static_cast<double>(r.simulated) / (60 * minute),
               static_cast<unsigned long long>(r.fault_count()),
               static_cast<unsigned long long>(r.operations));
  for (const auto& [name, count] : r.coverage)
    std::fprintf(file, " %s=%llu", name.c_str(), static_cast<unsigned long long>(count));
  for (std::size_t i = 0; i < fault_kinds && !o.people_stop; ++i) {
    std::fprintf(file, " %s=%llu", std::string(fault_names[i]).c_str(),
                 static_cast<unsigned long long>(r.faults[i]));
  }
  std::fprintf(file, " runs_with_return=%d\n", r.local_count(LocalCase::returned) > 0);
  std::fclose(file);
}

/// One seed: run, perhaps run again, told. @return whether all was well.
bool one(const Campaign& c, const Options& options, LogKeeper& log, Totals& totals) {
  tell_on_abort(options);
  Outcome outcome = run(options);
  if (const std::size_t found = log.patients_found(); found > 0) {
    outcome.violations.push_back({"I20",
                                  std::to_string(found) + " patient identifiers in the log output",
                                  outcome.simulated,
                                  {},
                                  {},
                                  {}});
  }
  const bool twice = (options.seed * 0x9e3779b97f4a7c15u >> 32) % 100 < c.twice_percent;
  if (twice && outcome.violations.empty()) {
    Options quiet = options;
    quiet.trace.clear();
    const Outcome again = run(quiet);
    (void)log.patients_found();
    if (again.hash != outcome.hash) {
      outcome.violations.push_back(
          {"determinism", "a second run of this seed differed", outcome.simulated, {}, {}, {}});
    }
  }
  totals.add(outcome);
  print_run(options, outcome);
  keep_progress(c, options, outcome);
  if (outcome.violations.empty()) return true;
  print_violations(options, outcome);
  if (c.minimize) {
    const Options less = minimize(options, outcome);
    std::printf("minimized: %zu faults left: %s\n", draw_faults(less).size(),
                replay_command(less).c_str());
    for (const Fault& fault : draw_faults(less)) std::printf("  %s\n", describe(fault).c_str());
    std::fflush(stdout);
  }
  return false;
}

/// Of ten seeds with one profile, seven have 3 centres, two have 5 and one has 9. Larger
/// federations get shorter runs, so that the average seed costs little more than one with 3
/// centres.
void choose_size(Options& options) {
  const std::uint64_t turn = options.seed / profile_names().size() % 10;
  options.sites = turn < 7 ? 3 : turn < 9 ? 5 : 9;
  const Time percent = options.sites == 3 ? 100 : options.sites == 5 ? 60 : 40;
  options.faults_for = options.faults_for / ms * percent / 100 * ms;
}

/// The runs of one seed: a random one, or each chosen directed run for each profile and size.
std::vector<Options> runs_of(const Campaign& c, std::uint64_t seed,
                             const std::vector<Profile>& profiles) {
  Options options = c.options;
  options.seed = seed;
  if (c.options.directed.empty()) {
    options.profile = profiles[seed % profiles.size()];
    if (c.sites == "all") choose_size(options);
    return {options};
  }
  std::vector<Options> runs;
  for (const DirectedRun& directed : directed_runs()) {
    if (c.options.directed != "all" && c.options.directed != directed.name) continue;
    options.directed = directed.name;
    for (const Profile& profile : profiles) {
      if (std::ranges::count(directed.profiles, profile.name) == 0) continue;
      options.profile = profile;
      for (const int sites : c.sites == "all" ? std::vector{3, 5, 9} : std::vector{options.sites}) {
        options.sites = sites;
        runs.push_back(options);
      }
    }
  }
  return runs;
}

}  // namespace

std::string directed_names() {
  std::string names;
  for (const DirectedRun& directed : directed_runs()) names += std::string(directed.name) + ", ";
  return names + "or all";
}

int run_campaign(Campaign c, const std::string& seeds, const std::string& profile, double hours,
                 const std::string& without) {
  std::vector<Profile> profiles;
  for (const std::string_view name : profile_names()) {
    if (profile == "all" || profile == name) profiles.push_back(*profile_named(name));
  }
  if (profiles.empty()) return refuse("unknown profile " + profile);
  if (c.sites == "3" || c.sites == "5" || c.sites == "7" || c.sites == "9") {
    c.options.sites = std::stoi(c.sites);
  } else if (c.sites != "all") {
    return refuse("--sites must be 3, 5, 7, 9 or all");
  }
  if (!seeds.empty() && !seeds_of(seeds, c)) return refuse("--seeds must be a range A..B");
  if (!(hours > 0 && hours < 1000)) return refuse("--hours must be above 0 and below 1000");
  c.options.faults_for = std::llround(hours * 3'600'000) * ms;
  c.options.without = numbers_of(without);
  const bool fresh = !c.first;
  std::uint64_t seed = c.first.value_or(fresh_seed());
  const std::uint64_t last = seeds.empty() ? (c.seconds > 0 ? UINT64_MAX : seed) : c.last;

  const std::vector<Options> first_runs = runs_of(c, seed, profiles);
  if (first_runs.empty()) {
    return refuse("no directed run " + c.options.directed + " for profile " + profile +
                  "; the runs are " + directed_names());
  }
  const bool is_directed = !c.options.directed.empty();
  if (is_directed && (c.list_faults || c.minimize)) {
    return refuse("--faults and --minimize apply only to random runs");
  }
  if (c.list_faults) {
    for (const Fault& fault : draw_faults(first_runs.front())) {
      std::printf("%s\n", describe(fault).c_str());
    }
    return 0;
  }
  LogKeeper log;
  Totals totals;
  bool good = true;
  const auto begun = Clock::now();
  while (seed <= last) {
    for (const Options& options : runs_of(c, seed, profiles)) {
      good = one(c, options, log, totals) && good;
    }
    const std::chrono::duration<double> passed = Clock::now() - begun;
    if (c.seconds > 0 && (passed.count() > c.seconds || !good)) break;
    seed = fresh && c.seconds > 0 ? fresh_seed() : seed + 1;
  }
  if (!c.quiet && !is_directed) totals.print();
  return good ? 0 : 1;
}

}  // namespace vigie::sim
