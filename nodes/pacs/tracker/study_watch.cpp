#include "nodes/pacs/tracker/study_watch.hpp"

#include <algorithm>
#include <utility>

namespace vigie::imaging {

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
