#include "tests/sim/cluster.hpp"

#include "tests/sim/town.hpp"

namespace vigie::sim {
namespace {

Directory founding_directory(const Options& options) {
  Directory directory = town_directory(options.sites, options.profile.close_after);
  if (options.seed % 3 == 0 && options.directed.empty()) add_privacy(directory);
  if (has_erratic_users(options)) add_erratic_users(directory);
  if (options.local_room == LocalRoom::often) {
    add_feed_hospitals(directory, lone_site_of(options));
    if (options.seed % 8 == 5)
      directory.rules.close_after = 5_s;  // so that exams close during a cut
    for (Site& site : directory.sites) {
      if (needs_level_9(directory)) site.works_alone = WorksAlone::automatic;
    }
  }
  if (options.local_room == LocalRoom::as_released && !options.directed.empty()) {
    add_feed_hospitals(directory, lone_site_of(options));
    directory.sites.back().works_alone = WorksAlone::automatic;
    directory.agreements.front().regulation = Regulation::none;
  }
  const auto sound = directory.normalise();
  VIGIE_ASSERT(static_cast<bool>(sound));
  return directory;
}

}  // namespace

Cluster::Cluster(const Options& wanted, Watch* watch)
    : trace_(wanted.trace.empty() ? nullptr : std::fopen(wanted.trace.c_str(), "w")),
      options(wanted),
      chance(wanted.seed),
      world(trace_.get()),
      findings(world),
      records(findings),
      invariants(world, findings, records, wanted.sites),
      network(world, wanted.profile, wanted.sites, chance.fork(), 1),
      founding(founding_directory(wanted)),
      centres(1) {
  invariants.safety().bases().check_from(options.level);
  Watch& observer = watch ? *watch : invariants;
  for (std::uint16_t i = 1; i <= options.sites + 1; ++i) {
    centres.push_back(std::make_unique<Centre>(world, network, options, founding, observer,
                                               SiteId{i}, chance.fork()));
  }
  centres.back()->stay_down(true);
  for (std::size_t i = 1; i < centres.size(); ++i) centres[i]->start();
}

bool Cluster::run_until(Time end) {
  while (!findings.any() && world.step(end)) {
  }
  return !findings.any();
}

SiteId Cluster::leader() const {
  SiteId found;
  Term term;
  for (const auto& one : centres) {
    const actors::Host* host = one ? one->host() : nullptr;
    if (!host || !host->replica().is_settled_leader() || host->replica().term() <= term) continue;
    found = one->site;
    term = host->replica().term();
  }
  return found;
}

}  // namespace vigie::sim
