// Counts the images of a study that a radiologist can read.
#pragma once

#include <cstdint>
#include <vector>

#include "nodes/pacs/tracker/rows.hpp"

namespace vigie::imaging {

struct ImageCount {
  std::uint32_t images = 0;
  /// Localizers, and instances that the series list does not account for. They do not make a study
  /// readable, but while their number changes the scanner is still sending.
  std::uint32_t others = 0;
  bool operator==(const ImageCount&) const = default;
};

/// Structured reports, key objects, presentation states and PDFs are in neither figure.
/// @param series Each series once. @param instances The study row's total; 0 if it has none.
/// @param counts_captures Secondary captures are images: the hospital sends nothing else.
ImageCount count_images(const std::vector<SeriesRow>& series, std::uint32_t instances,
                        bool counts_captures);

}  // namespace vigie::imaging
