// Counts of an area's exams in the room.
#pragma once

#include <string>

#include "actors/core/views/view.hpp"
#include "messages/replies/statistics.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::views {

/// A smaller count is masked, because it could identify a patient.
inline constexpr std::uint32_t unmasked_count_min = 5;
constexpr bool is_small_count(std::uint32_t count) {
  return count > 0 && count < unmasked_count_min;
}

/// @param name An area's name or id; empty: all areas. An agency always gets its own.
/// @errors not_found.
Result<replies::AreaFigures> figures(const View& v, const Viewer& viewer, const std::string& name);

}  // namespace vigie::views
