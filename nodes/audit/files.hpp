// The writing end of a trail's folder: it numbers and chains lines, and appends them to the file of
// their day. Not thread-safe; Trail serialises the calls.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "nodes/audit/line.hpp"

namespace vigie::audit {

/// An open file or folder. It is shared so that a sync can run while lines are appended.
class OpenFile {
 public:
  explicit OpenFile(int descriptor) : descriptor_(descriptor) {}
  ~OpenFile();
  OpenFile(const OpenFile&) = delete;
  OpenFile& operator=(const OpenFile&) = delete;
  int descriptor() const { return descriptor_; }
  /// @errors io_error
  Result<void> sync() const;

 private:
  int descriptor_;
};
using OpenFiles = std::vector<std::shared_ptr<const OpenFile>>;

class Files {
 public:
  explicit Files(std::filesystem::path folder) : folder_(std::move(folder)) {}

  /// Creates and locks the folder. The first success also finds the head, and cuts off a last line
  /// that a crash left incomplete. @errors io_error, also if another process holds the lock.
  Result<void> open();
  /// Writes all lines or none. A new file begins with a line that names the trail.
  /// @param bodies From append_body(), all of one day.
  /// @return The lines as written, valid until the next call. @errors io_error
  Result<std::string_view> append(std::string_view bodies);
  /// Makes the next append() open its file by name again if that was removed or replaced.
  void check_file();
  /// What was written to since the last call.
  OpenFiles take_unsynced();

  const AuditHead& head() const { return head_; }
  /// As of the last line that open() found.
  LogIndex found_entry() const { return found_entry_; }
  std::uint64_t torn_bytes() const { return torn_bytes_; }

 private:
  Result<void> recover();
  /// @return False if the file had no complete line, and was removed.
  Result<bool> recover_from(const TrailFile& file);
  Result<void> open_file(std::string_view day);
  void mark_unsynced(const std::shared_ptr<const OpenFile>& file);

  std::filesystem::path folder_;
  std::shared_ptr<const OpenFile> lock_;  ///< the folder
  std::shared_ptr<const OpenFile> file_;
  TrailFile current_;
  std::uint64_t size_ = 0;  ///< of current_
  AuditHead head_;          ///< its `trail` is 0 until the folder was read
  LogIndex found_entry_;
  std::uint64_t torn_bytes_ = 0;
  OpenFiles unsynced_;
  std::string lines_;
};

/// The oldest files that are more than `keep_days` old. Files of `keep_days` different days always
/// stay, so that a clock which jumps ahead cannot empty the folder.
/// @return How many of `files`, from the first.
std::size_t expired_count(const std::vector<TrailFile>& files, UtcTime now, int keep_days);

}  // namespace vigie::audit
