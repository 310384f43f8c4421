// What all boards must know about a user, and can record without a quorum: which logins are locked
// or have ended, and what the user has seen. A mark is a 64-bit number with a timestamp. Copies
// merge by union, with the later timestamp, so the order of merges does not matter.
//
// A user's marks are spread over the waiting room's slots, and a full slot keeps the newest. Pure:
// AccountSync writes the files and sends the commands.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/limits.hpp"
#include "messages/types/base/time.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie::board {

/// Each kind has its own slots, so reading reports cannot displace a logout.
enum class MarkKind : std::uint8_t { login, seen };
using Mark = std::uint64_t;
/// Nothing: not 16 hexadecimal digits.
std::optional<Mark> parse_mark(std::string_view digits);

class Marks {
 public:
  static constexpr std::size_t slot_capacity = limits::account_bytes / 16;
  static constexpr Millis login_lifetime = 25_h;  ///< longer than any login
  static constexpr Millis seen_lifetime = 24_h * 7;

  void add(const PublicKey& user, MarkKind kind, Mark mark, UtcTime at);
  /// 0: there is no such mark.
  UtcTime find(const PublicKey& user, MarkKind kind, Mark mark) const;
  /// The latest time at which this login mark may have been set and then displaced; 0: never.
  UtcTime lost_until(const PublicKey& user, Mark mark) const;
  std::vector<Mark> seen(const PublicKey& user) const;
  void expire(UtcTime now);

  /// Merges a slot from the waiting room or, with revision 0, from the disk.
  void merge(const PublicKey& slot, LogIndex revision, std::string_view blob, UtcTime now);
  /// Forgets what the room has, because another node answers from now on.
  void restart();
  /// A slot with marks that the room lacks. Report its answer before asking for another.
  std::optional<StoreAccount> next_command(MarkKind kind, UtcTime now) const;
  void take_answer(const StoreAccount& command, Errc code, LogIndex index, UtcTime now);
  /// The blobs to write since the last call, by slot; empty: remove the file.
  std::map<PublicKey, std::string> take_writes();

 private:
  struct Slot {
    std::map<Mark, UtcTime> marks;
    LogIndex revision;
  };
  const std::map<Mark, UtcTime>& marks_in(const PublicKey& slot) const;

  std::map<PublicKey, Slot> slots_;
  std::set<PublicKey> unsent_, unwritten_;
  int refusals_ = 0;  ///< in a row
  UtcTime refused_at_;
};

}  // namespace vigie::board
