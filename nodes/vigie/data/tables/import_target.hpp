// What an import changes: the live federation, or a directory file.
#pragma once

#include <functional>
#include <string>

#include "nodes/office/tables/import.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

struct ImportTarget {
  Directory directory;
  tables::ImportOptions options;
  /// All or nothing. @errors Errc::busy: the directory has changed since it was read.
  std::function<Result<void>(const Directory& before, const tables::ImportPlan&)> apply;
};

/// @param takes_console Close a console that the duty head or site lead has open.
/// @errors Errc::unauthorised: the client file's person has no role that may import `subject`.
Result<ImportTarget> live_target(const Globals& globals, tables::Subject subject,
                                 bool takes_console);
/// Rewrites the file, and keeps what it had as FILE.bak.
Result<ImportTarget> file_target(const std::string& file);

/// Its first `bytes_max` + 1 bytes, so that the caller can tell that it is too large.
Result<std::string> read_file_up_to(const std::string& file, std::size_t bytes_max);

}  // namespace vigie::cli
