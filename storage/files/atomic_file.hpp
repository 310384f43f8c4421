// A file that is there whole or not at all: written beside its place under a name of its own,
// synced, and moved there. Never overwrites.
#pragma once

#include <filesystem>
#include <fstream>

#include "messages/types/result.hpp"

namespace vigie::cli {

class AtomicFile {
 public:
  /// Begins it, mode 0600. @errors Errc::locked: `place` exists. Errc::io_error: names the path.
  Result<void> begin(const std::filesystem::path& place);
  /// What is not kept is gone.
  ~AtomicFile();

  std::ofstream& out() { return out_; }
  /// Synced and in its place, its folder too. @errors as begin(); Errc::disk_full.
  Result<void> keep();

 private:
  std::filesystem::path place_, draft_;
  std::ofstream out_;
};

}  // namespace vigie::cli
