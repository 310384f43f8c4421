// What a node must remember of its local room across a restart, beside the room's own log. It is
// one value of the local journal (ops/docs/format-journal.md).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/protocol/command.hpp"

namespace vigie::actors {

/// The order keys that `command` can make known to a room, without those of synthetic exams.
std::vector<OrderKey> new_order_keys(const Command& command);

/// The orders that this node has sent towards the shared room without learning the outcome. Another
/// centre may be reading them although the shared copy here does not have them, so their local
/// reports are preliminary. Values only.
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

struct LocalRecord {
  std::uint64_t room = 0;
  bool is_returning = false;
  UtcTime since;          ///< of that state
  PersonId confirmed_by;  ///< 0: it opened automatically
  /// `doubts` holds only for the next start of the shared journal after this one, and only if the
  /// shared copy then has `copy_index`.
  BootCount shared_boot;
  LogIndex copy_index;
  UtcTime copy_time;  ///< when the centre was last in service; 0: unknown
  OrdersInDoubt::List doubts;
  UtcTime frozen_at = {};  ///< when the node was found quarantined; 0: never
  bool operator==(const LocalRecord&) const = default;

  std::string bytes() const;
  /// Nothing: it is damaged, or of a newer release.
  static std::optional<LocalRecord> parse(std::string_view bytes);
};

}  // namespace vigie::actors
