#include "nodes/pacs/tracker/image_count.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include "messages/hl7/terms/codes.hpp"

namespace vigie::imaging {
namespace {

/// Whether the SOP class is storage class `number` of DICOM PS3.4 B.5, or one below it.
bool is_storage_class(const SeriesRow& series, std::string_view number) {
  const std::string root = "1.2.840.10008.5.1.4.1.1." + std::string(number);
  return series.sop_class == root || series.sop_class.starts_with(root + ".");
}

bool is_document(const SeriesRow& series) {
  constexpr std::string_view modalities[] = {"SR", "KO", "PR", "DOC", "SEG", "REG"};
  // Presentation states; raw data and segmentations; reports and key objects; PDF and CDA.
  constexpr std::string_view classes[] = {"11", "66", "88", "104"};
  return std::ranges::count(modalities, series.modality) > 0 ||
         std::ranges::any_of(classes,
                             [&](auto number) { return is_storage_class(series, number); });
}

bool is_capture(const SeriesRow& series) {
  return series.sop_class.empty() ? series.modality == "OT" : is_storage_class(series, "7");
}

/// MR scanners rarely put LOCALIZER in the image type, and a PACS may ignore includefield.
bool is_localizer(const SeriesRow& series) {
  constexpr std::string_view words[] = {"LOCALIZER", "LOCALISER", "SCOUT",  "TOPOGRAM",
                                        "SURVIEW",   "SCANOGRAM", "SURVEY", "REPERAGE"};
  constexpr std::uint32_t untyped_max = 3;
  if (std::ranges::count(series.image_type, "LOCALIZER") > 0) return true;
  if (series.modality != "CT" && series.modality != "MR") return false;
  if (series.image_type.empty() && series.instances <= untyped_max) return true;
  const std::string description = hl7::capitals(series.description);
  return std::ranges::any_of(
      words, [&](auto word) { return description.find(word) != std::string::npos; });
}

}  // namespace

ImageCount count_images(const std::vector<SeriesRow>& series, std::uint32_t instances,
                        bool counts_captures) {
  ImageCount count;
  std::uint32_t listed = 0;
  for (const SeriesRow& one : series) {
    listed += one.instances;
    if (is_document(one) || (is_capture(one) && !counts_captures)) continue;
    (is_localizer(one) ? count.others : count.images) += one.instances;
  }
  if (instances > listed) count.others += instances - listed;
  return count;
}

}  // namespace vigie::imaging
