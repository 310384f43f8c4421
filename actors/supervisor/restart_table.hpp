// What happens when a part of the node fails.
//
// | Part                       | Fails by                     | Then |
// |----------------------------|------------------------------|------------------------------------|
// | reader, regulator, queue   | an exception, an exit signal | restarts from the room's state | |
// delivery                   | an exception, an exit signal | restarts from the room's state     |
// | any of these four          | its sixth failure in 60 s    | the process exits with 70 | | room,
// supervisor           | an exception                 | the process exits with 70          | | disk
// | a failed write               | the process exits with 74          | | link, MLLP and HTTP
// thread | an exception                 | the process aborts                 | | any part | a
// failed VIGIE_ASSERT        | the process aborts                 |
//
// systemd restarts the process, which recovers from its journal.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string_view>

#include "messages/types/time.hpp"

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
  bool may_restart(Child child, BootTime now);

 private:
  std::array<std::deque<BootTime>, all_children.size()> failures_;
};

}  // namespace vigie::actors
