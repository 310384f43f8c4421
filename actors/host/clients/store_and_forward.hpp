// A signed report that does not commit within a second is stored on this node's disk, and its
// author is notified. The node forwards it in the author's name once it is in service again. The
// client keeps retrying meanwhile; the report's id makes the later of the two a duplicate.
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

/// All are one value of the journal, which is rewritten at each change.
inline constexpr std::size_t stored_reports_bytes_max = 4 * 1024 * 1024;

/// The reports stored during an outage, in the order of writing. They are one value of the journal,
/// read at the start. This class does no I/O.
class StoredReports {
 public:
  /// @param value From text(). An unreadable part is kept and logged.
  explicit StoredReports(std::string_view value);

  std::string text() const;
  /// The same text for the same exam; its author may have sent it again.
  bool has(const FileReport& report) const;
  /// @return false: the store is full.
  bool keep(FileReport report);
  void forget(const FileReport& report);
  const std::vector<FileReport>& all() const { return all_; }
  /// Signed reports first, in order. Preliminary ones follow newest first, so that a replaced text
  /// never arrives as the newest.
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

  /// The reports that are synced, and not yet in the room.
  std::vector<FileReport> reports() const;
  /// Whether a final report of this reader is stored here, and can go to a leader now.
  bool is_forwarding_signature_of(PersonId reader) const;

  /// Once a second. @param is_idle Nothing commits here, or is about to.
  void keep(Now now, bool is_idle);
  /// The writes up to that number are synced.
  void written(std::uint64_t number);
  /// Once a second: proposes the stored reports.
  void file(Now now);
  /// Its author has sent it through another centre. Forwarded much later, it would count as new.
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
  std::uint64_t last_write_ = 1, synced_ = 1;  ///< numbers of writes
  std::set<ReportId> unwritten_;               ///< not yet synced
  std::map<ReportId, Connection> notified_;    ///< the connection that was last notified
  std::map<ReportId, BootTime> guessed_;       ///< when those were stored whose time is a guess
  std::set<ReportId> forwarding_;              ///< proposed, and not yet answered
};

}  // namespace vigie::actors
