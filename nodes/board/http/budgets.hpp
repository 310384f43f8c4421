// What one sender may have in progress at the board, so that a faulty program slows only itself.
// Queries, commands and WebSockets are counted apart: a loop of lists leaves room for a signature.
// Pure: the time is an argument.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::board {

/// All logins with one key are one sender. Without a login, the address is the sender.
struct Sender {
  std::string address;
  PersonId person = {};
  KeyId key = {};
};

enum class Work : std::uint8_t { query, command, socket };

class Budgets {
  struct Usage;

 public:
  static constexpr std::size_t requests_max = 128;  ///< of queries, and as many commands
  static constexpr std::size_t sockets_max = 64;
  /// Each new socket costs a view. After `sockets_max` at once, a sender gets one per interval.
  static constexpr Millis socket_interval{500};
  /// A message of this size costs as much as a new socket, because a view or a replay can be long.
  static constexpr std::size_t socket_cost_bytes = 512 * 1024;
  static constexpr Millis report_interval{60'000};

  /// Work that has been admitted. It counts until the ticket is destroyed.
  class Ticket {
   public:
    Ticket(std::shared_ptr<Usage> usage, Work work);
    ~Ticket();
    Ticket(const Ticket&) = delete;
    Ticket& operator=(const Ticket&) = delete;
    /// For a socket's message.
    void charge(std::size_t bytes, BootTime now);

   private:
    std::shared_ptr<Usage> usage_;
    Work work_;
  };

  /// @return Null: the sender has used up this budget.
  std::unique_ptr<Ticket> admit(const Sender& sender, Work work, BootTime now);
  /// Calls `on_slowed`, unless it has been called for this sender within `report_interval`.
  void report(const Sender& sender, std::string_view limit, BootTime now);
  std::size_t sender_count() const { return usages_.size(); }

  /// @param count How often the sender has met a limit since the last call.
  std::function<void(const Sender&, std::string_view limit, std::size_t count)> on_slowed;

 private:
  struct Usage {
    std::array<std::size_t, 3> in_progress{};  ///< by Work
    BootTime sockets_paid_at;                  ///< each new socket adds `socket_interval`
    std::optional<BootTime> reported_at;
    std::size_t unreported = 0;
  };
  const std::shared_ptr<Usage>& usage_of(const Sender& sender, BootTime now);

  std::map<std::pair<KeyId, std::string>, std::shared_ptr<Usage>> usages_;
  BootTime swept_at_;
};

}  // namespace vigie::board
