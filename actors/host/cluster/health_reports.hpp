// Stores this node's faults, and those that boards and gateways report to it, in the room
// (actors/core/views/health.hpp). Only a change takes a log entry.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "actors/host/base/shell.hpp"
#include "messages/replies/problems.hpp"

namespace vigie::actors {

class HealthReports : Part {
 public:
  using Findings = std::vector<replies::HealthFinding>;

  HealthReports(Shell& shell, Local propose) : Part(shell), propose_(std::move(propose)) {}

  /// Once a second.
  void work(Now now, bool is_in_service);
  void note_refused_peer(Now now, const PublicKey& bytes);
  /// @errors unauthorised: no board or gateway. bad_value: not a finding of that role.
  Result<void> report(Now now, KeyId key, Set<Role> roles, Findings findings);

  Findings own_findings() const;
  /// The node has run for long enough to find its faults again.
  bool is_settled() const { return seconds_run_ > 10; }

 private:
  void store(Now now, const MemoKey& key, const Findings& findings);

  Local propose_;
  bool is_in_service_ = false;
  std::int64_t seconds_run_ = 0;
  std::map<MemoKey, BootTime> next_proposal_;
  std::map<std::string, BootTime> refused_peers_;  ///< the last attempt, by centre
};

}  // namespace vigie::actors
