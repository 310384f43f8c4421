// Threads that, woken on a busy processor, wait until who woke them is through (SCHED_BATCH). Else
// each frame that is handed to ZeroMQ interrupts the sender, and is sent by itself.
#pragma once

#include <sched.h>

namespace vigie::link {

/// The threads that this one starts meanwhile are such. Does nothing where whoever runs the program
/// has chosen a policy, or the system allows none: ZeroMQ's own option would abort there.
class BatchScheduling {
 public:
  BatchScheduling() : is_set_(::sched_getscheduler(0) == SCHED_OTHER && set(SCHED_BATCH)) {}
  ~BatchScheduling() {
    if (is_set_) set(SCHED_OTHER);
  }
  BatchScheduling(const BatchScheduling&) = delete;
  BatchScheduling& operator=(const BatchScheduling&) = delete;

 private:
  static bool set(int policy) {
    const sched_param none{};
    return ::sched_setscheduler(0, policy, &none) == 0;
  }

  bool is_set_;
};

}  // namespace vigie::link
