// The centres of one run, their network and the safety checks, without any users.
#pragma once

#include <cstdio>
#include <memory>
#include <vector>

#include "tests/sim/centre.hpp"
#include "tests/sim/invariants.hpp"

namespace vigie::sim {

class Cluster {
  struct CloseFile {
    void operator()(std::FILE* file) const { std::fclose(file); }
  };
  std::unique_ptr<std::FILE, CloseFile> trace_;

 public:
  /// Starts the founding centres. A spare one follows them, and stays down until it is added.
  /// @param watch Replaces the invariants as the observer of the centres; must outlive the cluster.
  explicit Cluster(const Options& wanted, Watch* watch = nullptr);

  /// @return false as soon as there is a violation.
  bool run_until(Time end);
  Centre& centre(SiteId site) { return *centres[site.value]; }
  /// The settled leader with the highest term; 0: none.
  SiteId leader() const;

  const Options options;
  Chance chance;
  World world;
  Findings findings;
  Records records;
  Invariants invariants;
  Network network;
  const Directory founding;
  std::vector<std::unique_ptr<Centre>> centres;  ///< by site number; 0 is null
};

}  // namespace vigie::sim
