#include "tests/sim/topology.hpp"

namespace vigie::sim {
namespace {

using SiteMatrix = std::array<SiteSet, site_slots>;

/// Keeps the pairs that are linked in both directions.
SiteMatrix two_way(const SiteMatrix& links) {
  SiteMatrix both{};
  for (std::size_t a = 0; a < site_slots; ++a) {
    for (std::size_t b = 0; b < site_slots; ++b) both[a][b] = links[a][b] && links[b][a];
  }
  return both;
}

/// The links among `sites`; each of them also reaches itself.
SiteMatrix among(SiteMatrix links, SiteSet sites) {
  for (std::size_t a = 0; a < site_slots; ++a) {
    links[a] = sites[a] ? links[a].set(a) & sites : SiteSet{};
  }
  return links;
}

SiteMatrix transitive_closure(SiteMatrix links) {
  for (std::size_t via = 0; via < site_slots; ++via) {
    for (SiteSet& reached : links) {
      if (reached[via]) reached |= links[via];
    }
  }
  return links;
}

SiteSet within_one_relay(const SiteMatrix& links, std::size_t site, SiteSet relays) {
  SiteSet reached = links[site];
  for (std::size_t via = 0; via < site_slots; ++via) {
    if (relays[via] && links[site][via]) reached |= links[via];
  }
  return reached;
}

}  // namespace

Expectations expectations_of(const Topology& topology) {
  const std::size_t quorum = topology.voters.count() / 2 + 1;
  const SiteSet usable = topology.running & ~topology.wiped;
  const SiteMatrix connected = two_way(transitive_closure(among(topology.open, usable)));
  Expectations expected;
  for (std::size_t site = 0; site < site_slots; ++site) {
    expected.out_of_service[site] = (connected[site] & topology.voters).count() < quorum;
  }
  const SiteSet could_lead = topology.voters & ~expected.out_of_service;
  const SiteSet healthy = topology.healthy & usable;
  const SiteMatrix direct = two_way(among(topology.good, usable));
  for (std::size_t site = 0; site < site_slots; ++site) {
    const SiteSet reached = within_one_relay(direct, site, healthy & topology.voters);
    if (!healthy[site] || could_lead.none() || (could_lead & ~reached).any()) continue;
    expected.in_service.set(site);
    expected.relayed[site] = (could_lead & ~direct[site]).any();
  }
  if ((expected.in_service & topology.voters).count() < quorum) {
    expected.in_service = expected.relayed = {};
  }
  return expected;
}

}  // namespace vigie::sim
