// Recognises localizer, bolus monitoring, dose and report series by their description. No other
// attribute marks a monitoring series, and MR scanners rarely put LOCALIZER in the image type.
#pragma once

#include <cstdint>

#include "nodes/pacs/tracker/source.hpp"

namespace vigie::imaging {

/// The most images with which a series of this description is not diagnostic; 0 for most series.
///
/// Diagnostic series use the same words: "Skeletal survey", "Angio SmartPrep", "Low dose". So the
/// more a description says besides such a name, the smaller the series must be.
std::uint32_t auxiliary_images_max(const SeriesRow& series);

}  // namespace vigie::imaging
