// A poison entry (faults F33): one that ends the process three times is not tried again. The node
// then applies nothing from there on; it votes, replicates and shows what it knows, so that the
// federation keeps its log and its majority until a repaired program is installed. It should not
// lead: leadership_transfer.hpp.
#pragma once

#include <string>

#include "actors/host/base/black_box.hpp"
#include "actors/host/base/shell.hpp"

namespace vigie::actors {

class Halting : Part {
 public:
  /// Counts how the process before ended.
  explicit Halting(Shell& shell);

  /// It applies nothing from at() on.
  bool is_halted() const { return at_ && room_.applied() < at_; }
  LogIndex at() const { return at_; }
  /// Of the entry that it does not apply, hexadecimal, the same on every node; empty: not seen yet.
  const std::string& hash() const { return hash_; }
  /// Whether `command` does to one of its orders what that entry does. The entry's sender got no
  /// answer and repeats it, which would crash a local room as well.
  bool is_repeated_by(const Command& command) const;

  /// True: neither this entry nor any after it is to be applied. False: it is being applied now.
  bool stops_before(const LogEntry& entry);
  /// After a batch, or a snapshot that takes the room further.
  void applied_all();
  /// Ends the process on purpose: it does not count as an end of the entry that is being applied.
  void leave(int code);
  /// What would need something to be applied is refused; what is known is shown. Commands:
  /// Serving::refused_now(). @return true: it is
  bool refuses(Connection connection, const ClientMessage& message) const;

 private:
  void note_entry(const LogEntry& entry);

  BlackBox own_box_;  ///< where the settings name none
  BlackBox& box_;
  LogIndex at_;
  std::string hash_;
  Command command_;  ///< of that entry
};

}  // namespace vigie::actors
