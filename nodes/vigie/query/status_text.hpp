// What `vigie status` prints for people.
#pragma once

#include <cstddef>
#include <string>

#include "messages/replies/status.hpp"

namespace vigie::cli {

inline constexpr std::size_t status_columns = 100;

/// A table of the centres, a summary, then the problems and warnings.
/// @param is_wide Show every column. Otherwise no line is longer than status_columns.
/// @param freshest Of a centre in service, if `status` is not; may be null.
std::string status_text(const replies::Status& status, bool is_wide,
                        const replies::Status* freshest = nullptr);

}  // namespace vigie::cli
