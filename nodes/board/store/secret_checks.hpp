// The queue through which every password, one-time code and token is checked. Checks of one subject
// run one at a time, each after the delay that earlier failures have earned, so neither another
// route nor parallel requests make guessing faster.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <string>

#include "nodes/board/http/loop.hpp"
#include "nodes/board/store/logins.hpp"

namespace vigie::board {

class SecretChecks {
 public:
  /// Checks that may wait: in all, and from one address, so that one client cannot block all.
  static constexpr int waiting_max = 64, waiting_from_one_max = 8;

  SecretChecks(Loop& loop, std::function<BootTime()> now) : loop_(loop), now_(std::move(now)) {}

  /// Calls `check` from the event loop when it is its turn. It must lead to one call of finish().
  /// @return false: too many checks are waiting, and `check` is dropped.
  [[nodiscard]] bool enqueue(const std::string& subject, const std::string& address,
                             std::function<void()> check);
  void finish(const std::string& subject, bool has_failed);
  /// Clears the subject's delay.
  void forgive(const std::string& subject) { throttle_.succeeded(subject); }
  void sweep() { throttle_.sweep(now_()); }

 private:
  struct Check {
    std::string address;
    std::function<void()> run;
  };
  struct Queue {
    std::deque<Check> checks;  ///< the first is running, or waits for `timer`
    Waiting timer;
  };
  void schedule(const std::string& subject);

  Loop& loop_;
  std::function<BootTime()> now_;
  LoginThrottle throttle_;
  std::map<std::string, Queue> queues_;
};

}  // namespace vigie::board
