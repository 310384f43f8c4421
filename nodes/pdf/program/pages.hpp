// Distributes the rows of a report over pages and draws them with Cairo.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "actors/core/delivery/printed_report.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::pdf {

inline constexpr std::size_t pages_max = 500;

/// In PDF coordinates, which start at the bottom left.
struct PageLink {
  std::size_t page = 0;  ///< from 0
  double left = 0, bottom = 0, right = 0, top = 0;
  std::string address;
};

struct DrawnPages {
  std::string pdf;
  std::vector<PageLink> links;
};

/// @errors Errc::too_large: more than pages_max. Errc::io_error: Cairo failed.
Result<DrawnPages> draw_pages(const delivery::PrintedReport& report);

}  // namespace vigie::pdf
