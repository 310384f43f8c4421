// One study of one hospital, as successive searches show it: growing, quiet or gone.
//
// Quiet time is not read from a clock. Each successful search that finds the same count adds the
// time since the previous one, up to the polling interval. A PACS that stalls, or a gateway that
// was suspended, therefore adds almost nothing, and a failed search starts the time again.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "messages/types/study.hpp"
#include "messages/types/time.hpp"
#include "nodes/pacs/tracker/search.hpp"

namespace vigie::imaging {

/// The images of a study that a radiologist can read.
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

class StudyWatch {
 public:
  /// A search by its UID found it. @param rows One for each patient, not empty.
  void on_found(std::vector<StudyRow> rows, BootTime started, Millis poll);
  /// The reply to the series search that needs_series() asked for.
  void on_counted(ImageCount count, BootTime started, BootTime now, Millis poll);
  /// A complete search by its UID did not find it.
  void on_missing();
  void on_failure();

  const std::vector<StudyRow>& rows() const { return rows_; }
  std::uint32_t images() const { return count_ ? count_->images : 0; }
  /// Its total has changed, or the PACS gives none.
  bool needs_series() const { return needs_series_; }
  /// It was missing once or twice, which searches for it alone must confirm.
  bool is_missing() const { return misses_ > 0 && misses_ < misses_for_gone; }
  /// How much longer its count must stay the same; 0: it has for long enough.
  Millis time_to_quiet(Millis quiet) const;
  /// StudyState::none: not known at present.
  StudyState state(Millis quiet) const;

 private:
  static constexpr int misses_for_gone = 3;
  void add_quiet_time(BootTime started, Millis poll);

  std::vector<StudyRow> rows_;
  std::optional<ImageCount> count_;
  std::optional<std::uint32_t> counted_total_;  ///< of rows_, when count_ was taken
  bool needs_series_ = false;
  int misses_ = 0;
  Millis unchanged_for_;
  std::optional<BootTime> confirmed_at_;  ///< up to when unchanged_for_ has been added
};

/// The sum of the rows' instances; nothing if one has no such figure.
std::optional<std::uint32_t> total_of(const std::vector<StudyRow>& rows);

}  // namespace vigie::imaging
