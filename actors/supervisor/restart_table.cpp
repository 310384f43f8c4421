#include "actors/supervisor/restart_table.hpp"

namespace vigie::actors {

bool RestartTable::may_restart(Child child, BootTime now) {
  std::deque<BootTime>& failures = failures_.at(static_cast<std::size_t>(child));
  while (!failures.empty() && now - failures.front() >= restarts_within) failures.pop_front();
  failures.push_back(now);
  return failures.size() <= restarts_max;
}

}  // namespace vigie::actors
