// What happens when a part of the node fails.
//
// - The reader, regulator, queue and delivery actors restart from the room's state after an
//   exception or an exit signal. The sixth failure of one of them in 60 s ends the process with 70.
// - An exception in the room actor or the supervisor ends the process with 70.
// - A failed disk write ends it with 74.
// - An exception on the link, MLLP or HTTP thread, or a failed VIGIE_ASSERT, aborts it.
//
// systemd restarts the process, which recovers from its journal.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string_view>

#include "messages/types/base/time.hpp"

namespace vigie::actors {

/// The supervised actors.
enum class Child : std::uint8_t { reader, regulator, queue, delivery };
inline constexpr std::array all_children = {Child::reader, Child::regulator, Child::queue,
                                            Child::delivery};

constexpr std::string_view name_of(Child child) {
  constexpr std::string_view names[] = {"reader", "regulator", "queue", "delivery"};
  return names[static_cast<std::size_t>(child)];
}

/// Each actor is restarted at most this often within this time.
inline constexpr std::size_t restarts_max = 5;
inline constexpr Millis restarts_within = 60_s;

class RestartTable {
 public:
  /// Records a failure. @return false: restarting does not help, so the process must exit.
  bool may_restart(Child child, BootTime now) {
    std::deque<BootTime>& failures = failures_.at(static_cast<std::size_t>(child));
    while (!failures.empty() && now - failures.front() >= restarts_within) failures.pop_front();
    failures.push_back(now);
    return failures.size() <= restarts_max;
  }

 private:
  std::array<std::deque<BootTime>, all_children.size()> failures_;
};

}  // namespace vigie::actors
