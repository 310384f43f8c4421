// A signed report is kept first: what nobody applies within a second goes to this node's disk, its
// author is told so, and it is filed in their name as soon as somebody leads and this node applies
// what is decided. The reader's program goes on asking meanwhile; whichever comes first counts, the
// other finds its report id there.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "actors/host/base/proposals.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/clients/stored_reports.hpp"

namespace vigie::actors {

class StoreAndForward : Part {
 public:
  StoreAndForward(Shell& shell, Proposals& proposals, Local local)
      : Part(shell), proposals_(proposals), local_(std::move(local)), kept_(settings_.kept_mark) {}

  /// Before that level nobody can file what was kept.
  bool may_keep() const { return room_.level() >= Level{3}; }
  /// What a loss of power cannot take any more, and is not in the room yet.
  std::vector<FileReport> reports() const;

  /// Once a second. @param is_idle Nothing is decided here, and will not be in a moment.
  void keep(Now now, bool is_idle);
  /// What was kept up to the write of that number is on the disk.
  void written(std::uint64_t number);
  /// Once a second: into the room.
  void file(Now now);
  /// Its author has handed it in through another centre: filed long afterwards, it would be news.
  void forget_if_there(const Command& command, const Answer& answer);

 private:
  bool is_told(const Pending& pending) const;
  std::optional<FileReport> report_in(Now now, const Pending& pending) const;
  void write();
  void forget(const FileReport& report);

  Proposals& proposals_;
  Local local_;
  StoredReports kept_;
  std::uint64_t last_write_ = 1, synced_ = 1;  ///< writes of them: the last, the last that is done
  std::set<ReportId> unwritten_;               ///< of these, what is not on the disk yet
  std::map<ReportId, Connection> told_;        ///< and over which connection that was said last
  std::set<ReportId> filing_;                  ///< of these, what is on the way to the room
};

}  // namespace vigie::actors
