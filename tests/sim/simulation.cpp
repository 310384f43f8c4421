#include "tests/sim/simulation.hpp"

#include <chrono>

#include "tests/sim/command_storm.hpp"
#include "tests/sim/directed.hpp"
#include "tests/sim/liveness.hpp"
#include "tests/sim/local_users.hpp"
#include "tests/sim/stopped_people.hpp"
#include "tests/sim/town.hpp"
#include "tests/verify/linear/linear.hpp"

namespace vigie::sim {
namespace {

class Simulation {
 public:
  explicit Simulation(const Options& options)
      : cluster_(options),
        town_{cluster_.world,      cluster_.network, records_,      invariants_.exams(),
              invariants_.local(), cluster_.centres, options.sites, chance_.fork()} {
    populate();
    if (options.local_room != LocalRoom::never) {
      local_users_ = std::make_unique<LocalUsers>(town_, cluster_.founding, findings_, people_);
    }
    administrator_ = std::make_unique<Administrator>(town_);
    nemesis_ = std::make_unique<Nemesis>(town_, invariants_, people_, *administrator_,
                                         draw_faults(options), options_);
  }

  Outcome run();

 private:
  void populate();
  linear::Findings judge();

  Cluster cluster_;
  const Options& options_ = cluster_.options;
  Chance& chance_ = cluster_.chance;
  Findings& findings_ = cluster_.findings;
  Records& records_ = cluster_.records;
  Invariants& invariants_ = cluster_.invariants;
  Town town_;
  std::vector<std::unique_ptr<Person>> people_;
  std::unique_ptr<LocalUsers> local_users_;
  std::unique_ptr<Administrator> administrator_;
  std::unique_ptr<Nemesis> nemesis_;
  ServiceCheck service_{cluster_, [this] { return administrator_->is_settled(); }};
};

void Simulation::populate() {
  town_.is_erratic = has_erratic_users(options_);
  std::uint32_t hospital = person_hospital;
  // Some nights are thin: then the same reader is given the same exam again and again. And some
  // are short of staff: then exams wait for readers, and their order matters.
  const std::uint64_t night = chance_.below(100);
  const int readers = town_.is_erratic ? readers_per_site
                      : night < 10     ? 1
                      : night < 20     ? 2
                                       : readers_per_site;
  for (std::uint16_t i = 1; i <= options_.sites; ++i) {
    for (int n = 0; n < hospitals_per_site; ++n) {
      const std::uint32_t house = hospital - person_hospital;
      people_.push_back(make_hospital(town_, hospital, {i}));
      people_.push_back(
          make_staff(town_, Role::requester, person_requester + house, {i}, {hospital}));
      people_.push_back(
          make_staff(town_, Role::technologist, person_technologist + house, {i}, {hospital}));
      ++hospital;
    }
    std::uint32_t reader = person_reader + (i - 1u) * readers_per_site;
    for (int n = 0; n < readers; ++n, ++reader) {
      const bool is_erratic = town_.is_erratic && n > 0 && i + n <= 3;  // two supervised, one not
      people_.push_back(is_erratic ? make_erratic_user(town_, Role::reader, reader, {i})
                                   : make_reader(town_, reader, {i}));
    }
  }
  for (std::uint32_t n = 0; n < regulators; ++n) {
    const auto at = static_cast<std::uint16_t>(1 + n % static_cast<std::uint32_t>(options_.sites));
    people_.push_back(make_regulator(town_, person_regulator + n, {at}));
  }
  people_.push_back(make_staff(town_, Role::regulator, person_steering, {1}));
  people_.push_back(make_staff(town_, Role::assistant, person_assistant, {2}));
  people_.push_back(make_staff(town_, Role::duty_head, person_duty_head, {3}));
  people_.push_back(make_staff(town_, Role::duty_head, person_duty_head + 1, {2}));
  for (std::uint16_t i = 1; i <= options_.sites; ++i) {
    people_.push_back(make_staff(town_, Role::site_lead, person_site_lead + i, {i}));
  }
  if (town_.is_erratic) {
    people_.push_back(make_erratic_user(town_, Role::support, person_support, {2}));
    people_.push_back(make_erratic_user(town_, Role::gateway, person_erratic_gateway, {3}));
  }
  if (!needs_level_9(cluster_.founding)) return;
  people_.push_back(make_auditor(town_));
  people_.push_back(make_imaging_regulator(town_));
  for (std::uint16_t i = 1; i <= pacs_gateways; ++i) {
    people_.push_back(make_pacs_gateway(town_, person_pacs + i - 1, {i}));
  }
  for (std::uint16_t i = 1; i <= boards; ++i) {
    people_.push_back(make_board(town_, invariants_.privacy(), person_board + i - 1, {i}));
  }
  people_.push_back(make_change_assistant(town_));
}

/// What only the whole history can tell.
linear::Findings Simulation::judge() {
  if (findings_.is_unsafe()) return {};
  for (const auto& centre : cluster_.centres) {
    const bool hears = centre && centre->host() && centre->host()->replica().leader();
    if (centre && (!hears || invariants_.is_rolled_back(centre->site))) {  // refused by the others
      records_.disk_lost(centre->site);
    }
    if (!centre || !centre->host()) continue;
    for (const FileReport& report : centre->host()->kept_reports()) {
      records_.still_kept(report_of(report));
    }
  }
  for (const auto& centre : cluster_.centres) {
    if (findings_.any() || !centre || !centre->host()) continue;  // it ended before its end
    invariants_.check_end(centre->site, *centre->host(), centre->process()->journal());
  }
  std::set<SiteId> still_alone;
  for (const auto& centre : cluster_.centres) {
    if (centre && centre->platter().local) still_alone.insert(centre->site);
  }
  if (!findings_.any()) invariants_.local().check_end(still_alone);
  records_.check_all();
  linear::Findings found = linear::sweep(records_.history());
  for (const linear::Fault& fault : found.faults) {
    findings_.add("I16", fault.kind + ": " + fault.what + " (" + fault.where + ")", fault.index,
                  fault.exam);
  }
  return found;
}

Outcome Simulation::run() {
  if (cluster_.run_until(options_.faults_for)) {
    Liveness liveness(town_, *nemesis_, people_, findings_, options_);
    liveness.begin();
    while (const Time until = liveness.next()) {
      if (!cluster_.run_until(until)) break;
      liveness.look();
    }
  }
  const linear::Findings found = judge();
  const SafetyRules::Counts storm =
      run_command_storm(cluster_.world, findings_, options_, 1 + options_.faults_for / minute);
  Outcome out = outcome_of(cluster_, service_);
  out.storm = storm;
  out.judged = found.swept;
  out.reads = found.reads;
  out.in_order = found.in_order;
  out.by_deadline = found.by_deadline;
  out.faults = nemesis_->counts();
  return out;
}

Outcome run_untimed(const Options& options) {
  if (options.people_stop) return run_with_stopped_people(options);
  for (const DirectedRun& directed : directed_runs()) {
    if (directed.name == options.directed) return directed.run(options);
  }
  VIGIE_ASSERT(options.directed.empty());
  Options random = options;
  random.local_room = local_room_of(options);
  if (options.seed % 11 == 2) random.upgraded_at = options.faults_for / 2;
  return Simulation(random).run();
}

}  // namespace

Outcome outcome_of(Cluster& cluster, const ServiceCheck& service) {
  Invariants& invariants = cluster.invariants;
  Outcome out;
  out.seed = cluster.options.seed;
  out.hash = cluster.world.hash();
  out.violations = cluster.findings.all();
  out.simulated = cluster.world.now();
  out.events = cluster.world.events();
  out.operations = cluster.records.operations();
  out.kept = cluster.records.kept_answers();
  out.entries = invariants.committed().value;
  for (const auto& centre : cluster.centres) {
    out.restarts += centre && centre->restarts() > 0 ? centre->restarts() - 1 : 0;
  }
  out.failovers = invariants.failovers();
  out.frames = cluster.network.frames();
  out.lost = cluster.network.lost();
  out.doubled = cluster.network.doubled();
  out.overtaken = cluster.network.overtaken();
  out.exams = invariants.exams().counts();
  out.guard = invariants.guard().counts();
  out.local = invariants.local().counts();
  out.safety = invariants.safety().counts();
  out.service = service.counts();
  out.commands = invariants.commands();
  out.done = cluster.records.done();
  out.installs = invariants.installs();
  out.blanks = invariants.privacy().blanks();
  out.gaps = invariants.gaps();
  return out;
}

std::uint64_t Outcome::fault_count() const {
  std::uint64_t sum = 0;
  for (const std::uint64_t n : faults) sum += n;
  return sum;
}

Outcome run(const Options& options) {
  const auto begun = std::chrono::steady_clock::now();
  Outcome out = run_untimed(options);
  out.wall_seconds =
      std::chrono::duration<double>(std::chrono::steady_clock::now() - begun).count();
  return out;
}

}  // namespace vigie::sim
