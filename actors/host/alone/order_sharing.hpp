// While a centre returns, an exam stays in its local room until its reader has finished. This gives
// such exams what the shared room has learnt about their orders (T79), without waiting for the
// other work of the return.
//
// What is missing is computed from the two states, so a crash needs no recovery.
#pragma once

#include <set>

#include "actors/host/alone/local_ports.hpp"
#include "actors/host/host.hpp"

namespace vigie::actors {

class OrderSharing {
 public:
  OrderSharing(Host& shared, Host& local, LocalRoomPorts& ports)
      : shared_(shared), local_(local), ports_(ports) {}
  OrderSharing(const OrderSharing&) = delete;
  OrderSharing& operator=(const OrderSharing&) = delete;

  /// Call it first in each round of the return. @return true if the local Host has a proposal.
  bool work(Now now);

 private:
  Host& shared_;
  Host& local_;
  LocalRoomPorts& ports_;
  std::set<ExamId> under_way_;
  BootTime next_at_;
};

}  // namespace vigie::actors
