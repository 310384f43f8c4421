// What a node must remember of its local room across a restart, beside the room's own log. It is
// one value of the local journal (ops/docs/format-journal.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "actors/host/alone/orders_in_doubt.hpp"

namespace vigie::actors {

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
  bool operator==(const LocalRecord&) const = default;

  std::string bytes() const;
  /// Nothing: it is damaged, or of a newer release.
  static std::optional<LocalRecord> parse(std::string_view bytes);
};

}  // namespace vigie::actors
