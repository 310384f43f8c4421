// Counts of an area's exams in the room.
#pragma once

#include "actors/core/views/view.hpp"

namespace vigie::views {

/// Who knows one patient of a smaller number could learn of him: it is not told.
inline constexpr std::uint32_t figures_least = 5;
constexpr bool is_small_count(std::uint32_t count) { return count > 0 && count < figures_least; }
/// @param area 0: of all.
Json figures(const View& v, AreaId area);

}  // namespace vigie::views
