// Exam numbers after a recovery. The entries that were lost may have issued numbers that hospitals
// still hold, so `vigie recover` moves every centre's counter past them.
#include <algorithm>

#include "actors/core/room/rules/context.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::room {

Answer on_skip_exam_numbers(Context& ctx, const SkipExamNumbers& command) {
  if (command.through > skipped_sequence_max) return refuse(Errc::bad_value);
  auto& counters = ctx.state.edit_scalars().doors;
  // Every possible id: a centre that was added in the lost entries will be added again.
  for (std::uint16_t id = 1; id <= limits::sites_count; ++id) {
    const bool has_counter = std::ranges::contains(counters, SiteId{id}, &DoorCounter::door);
    if (!has_counter) counters.push_back({SiteId{id}, 0});
  }
  for (DoorCounter& counter : counters) counter.last = std::max(counter.last, command.through);
  return {};
}

}  // namespace vigie::room
