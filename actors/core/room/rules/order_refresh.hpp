// A returning centre gives its local exams the shared room's changes of their orders, before those
// exams move (T79). The rules are in local/order_refresh.cpp.
#pragma once

#include <vector>

#include "actors/core/room/rules/context.hpp"

namespace vigie::room {

struct OrderRefresh {
  ReadHere command;          ///< for the local room, from the node; it may be repeated
  bool is_conflict = false;  ///< both rooms have changed the order
};
/// One for each local exam that lacks something, or that its reader has abandoned after a change.
/// None while the local room is below level 13. Cost: linear in the local exams.
/// @param now In the local room's time.
std::vector<OrderRefresh> order_refreshes(const State& local, const State& shared, FedTime now);

bool is_order_refresh(const Attempt& ctx, const Command& command);
Answer refresh_order(Context& ctx, const ReadHere& command);

}  // namespace vigie::room
