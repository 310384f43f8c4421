// The orders that this node has sent towards the shared room without learning the outcome. Another
// centre may be reading them although the shared copy here does not have them, so their local
// reports are preliminary. Values only.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "messages/types/command.hpp"

namespace vigie::actors {

/// The order keys that `command` can make known to a room, without those of synthetic exams.
std::vector<OrderKey> new_order_keys(const Command& command);

/// A new one doubts every order: it cannot know what an earlier process sent.
class OrdersInDoubt {
 public:
  /// The order_hash() of each; nothing: every order is in doubt.
  using List = std::optional<std::set<Bits128>>;
  /// Beyond it, every order is in doubt.
  static constexpr std::size_t count_max = 1024;

  void add(const Command& command);
  /// Replaces "every order" by an earlier process's list, which must cover all that it sent.
  void restore(const std::set<Bits128>& earlier);
  /// A proposal has committed that was made when revision() had this value. The shared copy now has
  /// every earlier order that it will ever get.
  void settle(std::uint64_t revision);

  bool contains(const OrderKey& key) const;
  bool is_empty() const { return knows_earlier_ && hashes_.empty(); }
  std::uint64_t revision() const { return revision_; }
  List list() const;

 private:
  bool is_complete() const { return knows_earlier_ && hashes_.size() <= count_max; }

  std::set<Bits128> hashes_;
  bool knows_earlier_ = false;
  std::uint64_t revision_ = 0;
};

}  // namespace vigie::actors
