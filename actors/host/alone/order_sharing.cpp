#include "actors/host/alone/order_sharing.hpp"

#include <utility>

#include "actors/core/room/rules/order_refresh.hpp"
#include "actors/host/alone/local_return.hpp"

namespace vigie::actors {

bool OrderSharing::work(Now now) {
  constexpr Millis scan_interval = 200_ms;
  if (now.boot < next_at_ || !local_.is_in_service()) return false;
  next_at_ = now.boot + scan_interval;
  const room::State& local = local_.room().state();
  bool has_proposed = false;
  for (room::OrderRefresh& refresh :
       room::order_refreshes(local, shared_.room().state(), local_.fed_now(now))) {
    const ExamId id = refresh.command.exam;
    // The stored messages bring the local change to the shared room, which usually ends a conflict.
    if (refresh.is_conflict && expedite_messages(ports_, local, *local.exams().find(id))) continue;
    if (!under_way_.insert(id).second) continue;
    has_proposed = true;
    local_.on_local(now, std::move(refresh.command),
                    [this, id](const Answer&) { under_way_.erase(id); });
  }
  return has_proposed;
}

}  // namespace vigie::actors
