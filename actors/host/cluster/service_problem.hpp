// Why a centre is out of service. A centre is in service while its own proposals commit.
#pragma once

#include <cstdint>
#include <string_view>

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
};

/// The value of `service_problem` in the status JSON; empty for ServiceProblem::none.
constexpr std::string_view problem_name(ServiceProblem problem) {
  constexpr std::string_view names[] = {
      "", "no_leader", "not_committing", "unreachable", "not_founded", "quarantined", "halted"};
  return names[static_cast<std::size_t>(problem)];
}

}  // namespace vigie::actors
