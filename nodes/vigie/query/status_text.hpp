// What `vigie status` prints for people.
#pragma once

#include <cstddef>
#include <string>

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

inline constexpr std::size_t status_columns = 100;

/// A table of the centres, a summary, then the problems and warnings.
/// @param status The reply to QueryKind::status.
/// @param is_wide Show every column. Otherwise no line is longer than status_columns.
std::string status_text(const Json& status, bool is_wide);

}  // namespace vigie::cli
