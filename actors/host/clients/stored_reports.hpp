// What this centre's readers wrote while nobody led, as the node's disk has it: one value of the
// journal, read at the start. In the order in which it was written. Values only; Host writes and
// files.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/types/command.hpp"

namespace vigie::actors {

/// Together, as one value of the journal: it is written anew for each that comes or goes.
inline constexpr std::size_t kept_bytes_max = 4 * 1024 * 1024;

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
  std::vector<FileReport> in_order_of_filing() const;

 private:
  void add(FileReport report);

  std::vector<FileReport> all_;
  std::string unreadable_;
  std::size_t bytes_ = 0;
};

}  // namespace vigie::actors
