// A signed report is kept first: what nobody applies within a second goes to this node's disk, its
// author is told so, and it is filed in their name as soon as somebody leads and this node applies
// what is decided. The reader's program goes on asking meanwhile; whichever comes first counts, the
// other finds its report id there.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "actors/host/base/proposals.hpp"
#include "actors/host/base/shell.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie::actors {

/// Together, as one value of the journal: it is written anew for each that comes or goes.
inline constexpr std::size_t stored_reports_bytes_max = 4 * 1024 * 1024;

/// What this centre's readers wrote while nobody led, as the node's disk has it: one value of the
/// journal, read at the start. In the order in which it was written. Values only; Host writes and
/// files.
class StoredReports {
 public:
  /// @param value As text() gave it. What cannot be read stays in it, and is told in the log.
  explicit StoredReports(std::string_view value);

  std::string text() const;
  /// The same text for the same exam; its author may have sent it again.
  bool has(const FileReport& report) const;
  /// False: there is no room for it.
  bool keep(FileReport report);
  void forget(const FileReport& report);
  const std::vector<FileReport>& all() const { return all_; }
  /// What is signed first, as it was written; of preliminary texts the last one first, so that none
  /// is taken for news after what replaced it.
  std::vector<FileReport> in_forwarding_order() const;

 private:
  void add(FileReport report);

  std::vector<FileReport> all_;
  std::string unreadable_;
  std::size_t bytes_ = 0;
};

class StoreAndForward : Part {
 public:
  StoreAndForward(Shell& shell, Proposals& proposals, Local local)
      : Part(shell),
        proposals_(proposals),
        local_(std::move(local)),
        stored_(settings_.kept_mark) {}

  /// Before that level nobody can file what was kept.
  bool may_keep() const { return room_.level() >= Level{3}; }
  /// What a loss of power cannot take any more, and is not in the room yet.
  std::vector<FileReport> reports() const;
  /// Whether a final report of this reader is stored here, and can go to a leader now.
  bool is_forwarding_signature_of(PersonId reader) const;

  /// Once a second. @param is_idle Nothing is decided here, and will not be in a moment.
  void keep(Now now, bool is_idle);
  /// What was kept up to the write of that number is on the disk.
  void written(std::uint64_t number);
  /// Once a second: into the room.
  void file(Now now);
  /// Its author has handed it in through another centre: filed long afterwards, it would be news.
  void forget_if_there(const Command& command, const Answer& answer);

 private:
  bool can_forward() const;
  bool is_notified(const Pending& pending) const;
  std::optional<FileReport> report_in(Now now, const Pending& pending) const;
  void write();
  void forget(const FileReport& report);

  Proposals& proposals_;
  Local local_;
  StoredReports stored_;
  std::uint64_t last_write_ = 1, synced_ = 1;  ///< writes of them: the last, the last that is done
  std::set<ReportId> unwritten_;               ///< of these, what is not on the disk yet
  std::map<ReportId, Connection> notified_;    ///< and over which connection that was said last
  std::map<ReportId, BootTime> guessed_;       ///< when those were stored whose time is a guess
  std::set<ReportId> forwarding_;              ///< of these, what is on the way to the room
};

}  // namespace vigie::actors
