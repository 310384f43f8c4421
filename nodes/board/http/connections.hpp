// The open connections. At a limit, the connection that has been idle longest is closed to admit a
// new one, so idle connections lock no user out. Idle means without an admitted request or
// WebSocket (budgets.hpp); a connection that has sent half a header is idle too.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace vigie::board {

class Connections {
 public:
  /// A connection's entry, until it is destroyed or the connection is evicted.
  class Slot {
   public:
    Slot(Connections& all, std::string address, std::function<void()> close);
    ~Slot() { leave(); }
    Slot(const Slot&) = delete;
    Slot& operator=(const Slot&) = delete;
    void set_idle(bool is_idle);

   private:
    friend class Connections;
    void leave();

    Connections* all_;  ///< null once evicted
    std::string address_;
    std::function<void()> close_;
    std::uint64_t idle_turn_ = 0;  ///< 0: not idle
  };

  /// One address may have half of `count_max`.
  explicit Connections(std::size_t count_max) : count_max_(count_max) {}

  /// @param is_proxy A trusted proxy carries many clients, so only the total limits it.
  /// @param close Called to evict the connection, while it is idle.
  /// @return An idle slot. Null: at the limit, and no connection is idle.
  std::unique_ptr<Slot> admit(const std::string& address, bool is_proxy,
                              std::function<void()> close);

  /// Gets the address of each connection that is evicted or not admitted.
  std::function<void(const std::string& address)> on_limit;

 private:
  struct Group {
    std::size_t count = 0;
    std::map<std::uint64_t, Slot*> idle;  ///< the oldest first
  };

  std::size_t count_max_;
  Group total_;
  std::map<std::string, Group> by_address_;
  std::uint64_t turns_ = 0;
};

}  // namespace vigie::board
