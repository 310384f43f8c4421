#include "nodes/pacs/tracker/study_watch.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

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

std::optional<std::uint32_t> total_of(const std::vector<StudyRow>& rows) {
  std::uint32_t total = 0;
  for (const StudyRow& row : rows) {
    if (!row.instances) return std::nullopt;
    total += *row.instances;
  }
  return total;
}

void StudyWatch::on_found(std::vector<StudyRow> rows, BootTime started, Millis poll) {
  rows_ = std::move(rows);
  misses_ = 0;
  const auto total = total_of(rows_);
  needs_series_ = !count_ || !confirmed_at_ || !total || total != counted_total_;
  if (!needs_series_) add_quiet_time(started, poll);
}

void StudyWatch::on_counted(ImageCount count, BootTime started, BootTime now, Millis poll) {
  needs_series_ = false;
  counted_total_ = total_of(rows_);
  if (count_ == count && confirmed_at_) return add_quiet_time(started, poll);
  count_ = count;
  unchanged_for_ = {};
  confirmed_at_ = now;  // the last image may have arrived while the PACS prepared its reply
}

void StudyWatch::add_quiet_time(BootTime started, Millis poll) {
  unchanged_for_ = unchanged_for_ + std::clamp(started - *confirmed_at_, 0_ms, poll);
  confirmed_at_ = std::max(*confirmed_at_, started);
}

void StudyWatch::on_missing() {
  on_failure();
  misses_ = std::min(misses_ + 1, misses_for_gone);
  if (misses_ < misses_for_gone) return;
  rows_.clear();
  count_.reset();
}

void StudyWatch::on_failure() {
  needs_series_ = false;
  unchanged_for_ = {};
  confirmed_at_.reset();
}

Millis StudyWatch::time_to_quiet(Millis quiet) const {
  return std::max(quiet - unchanged_for_, 0_ms);
}

StudyState StudyWatch::state(Millis quiet) const {
  if (misses_ == misses_for_gone) return StudyState::gone;
  if (!confirmed_at_ || needs_series_) return StudyState::none;
  return images() > 0 && unchanged_for_ >= quiet ? StudyState::quiet : StudyState::growing;
}

}  // namespace vigie::imaging
