// Why a centre is out of service. A centre is in service while its own proposals commit.
#pragma once

#include <cstdint>
#include <string_view>

#include "messages/replies/status.hpp"

namespace vigie::actors {

/// The numbers are stable: nodes exchange them (codec::SiteStatus).
enum class ServiceProblem : std::uint8_t {
  none = 0,            ///< in service
  no_leader = 1,       ///< the centre knows of no leader
  not_committing = 2,  ///< it follows a leader, but its proposals do not commit
  unreachable = 3,     ///< no centre in service receives anything from it
  not_founded = 4,     ///< it has no directory yet: a new, empty or wiped node
  quarantined = 5,     ///< it quarantined itself, or its peers refuse it
  halted = 6,          ///< it no longer applies the log
  disk_stalled = 7,    ///< its disk has stalled, and a quorum of the others has sound disks
};

constexpr replies::ServiceProblem in_reply(ServiceProblem problem) {
  using enum replies::ServiceProblem;
  constexpr replies::ServiceProblem by_number[] = {
      none, no_leader, not_committing, unreachable, not_founded, quarantined, halted, disk_stalled};
  return by_number[static_cast<std::size_t>(problem)];
}

/// Empty for ServiceProblem::none.
inline std::string_view problem_name(ServiceProblem problem) { return name_of(in_reply(problem)); }

}  // namespace vigie::actors
