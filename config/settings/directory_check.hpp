// What people get wrong in a directory that reads well: readers who cannot sit down or log in, no
// administrator left, agreements that nobody can serve or that never apply. `vigie directory check`
// tells it, and `vigie directory apply` before it sends anything. load_directory() does not ask: a
// node starts with such a directory, and the room takes it.
#pragma once

#include <filesystem>

#include "config/settings/problems.hpp"
#include "config/settings/roster_check.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/node/key_change.hpp"

namespace vigie::settings {

struct DirectoryCheck {
  Directory directory;  ///< normalised; only when there are no problems
  Problems problems;    ///< of reading, and of sense
  Problems warnings;    ///< what may be meant so
};

/// Reads all of the file and judges what was read well: tables that have a problem, or refer to
/// some that have, are not judged as a whole.
/// @param today For what ends on a day; 0: dates are not judged.
/// @param offset_in For the UTC offsets of shifts; empty: they are not judged.
/// @errors Errc::not_found: the file cannot be read. Problems are no error here.
Result<DirectoryCheck> check_directory(const std::filesystem::path& path, UtcTime today = {},
                                       const ZoneOffset& offset_in = {});

using vigie::has_administrator;

}  // namespace vigie::settings
