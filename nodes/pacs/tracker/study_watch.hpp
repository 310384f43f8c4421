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

#include "messages/types/base/time.hpp"
#include "messages/types/study.hpp"
#include "nodes/pacs/tracker/study_contents.hpp"

namespace vigie::imaging {

class StudyWatch {
 public:
  /// A search by its UID found it. @param rows One for each patient, not empty.
  void on_found(std::vector<StudyRow> rows, BootTime started, Millis poll);
  /// The count that needs_count() asked for. @param is_current See StudyContents::is_current().
  void on_counted(ImageCount count, bool is_current, BootTime started, BootTime now, Millis poll);
  /// A complete search by its UID did not find it.
  void on_missing();
  void on_failure();

  const std::vector<StudyRow>& rows() const { return rows_; }
  bool has_count() const { return count_.has_value(); }
  std::uint32_t images() const { return count_ ? count_->images : 0; }
  /// Its total has changed, or the PACS gives none.
  bool needs_count() const { return needs_count_; }
  /// It was missing once or twice, which searches for it alone must confirm.
  bool is_missing() const { return misses_ > 0 && misses_ < misses_for_gone; }
  /// How much longer its count must stay the same; 0: it has for long enough.
  Millis time_to_quiet(Millis quiet) const;
  /// The quiet time has passed, but no current count has confirmed that.
  bool needs_current_count(Millis quiet) const {
    return unchanged_for_ >= quiet && verified_for_ < quiet;
  }
  /// StudyState::none: not known at present. A study without images also becomes quiet.
  StudyState state(Millis quiet) const;

 private:
  static constexpr int misses_for_gone = 3;
  void add_quiet_time(bool is_current, BootTime started, Millis poll);

  std::vector<StudyRow> rows_;
  std::optional<ImageCount> count_;
  std::optional<std::uint32_t> counted_total_;  ///< of rows_, when count_ was taken
  bool needs_count_ = false;
  int misses_ = 0;
  Millis unchanged_for_;
  Millis verified_for_;                   ///< unchanged_for_ at the last current count
  std::optional<BootTime> confirmed_at_;  ///< up to when unchanged_for_ has been added
};

/// The sum of the rows' instances; nothing if one has no such figure.
std::optional<std::uint32_t> total_of(const std::vector<StudyRow>& rows);

}  // namespace vigie::imaging
