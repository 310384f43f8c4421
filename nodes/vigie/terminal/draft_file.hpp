// Stores a console's unsent reports on the local disk, readable by their author only, so that they
// survive the loss of the terminal.
#pragma once

#include <filesystem>
#include <string>

#include "nodes/vigie/terminal/text_entry.hpp"

namespace vigie::cli {

class DraftFile {
 public:
  /// @param name Of the file: one for each person of a federation.
  explicit DraftFile(const std::string& name);

  /// Without those that have not changed for a week, which are erased.
  Drafts read() const;
  /// @return false: they are not on the disk
  bool write(const Drafts& drafts) const;

 private:
  std::filesystem::path file_;  ///< empty: there is no folder for it
};

/// Erases every draft of this user that has not changed for a week, whichever console wrote it.
void remove_old_drafts();

}  // namespace vigie::cli
