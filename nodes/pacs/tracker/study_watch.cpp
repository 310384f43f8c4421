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
  needs_count_ = !count_ || !confirmed_at_ || !total || total != counted_total_;
  if (!needs_count_) add_quiet_time(true, started, poll);
}

void StudyWatch::on_counted(ImageCount count, bool is_current, BootTime started, BootTime now,
                            Millis poll) {
  needs_count_ = false;
  counted_total_ = is_current ? total_of(rows_) : std::nullopt;
  if (count_ == count && confirmed_at_) return add_quiet_time(is_current, started, poll);
  count_ = count;
  unchanged_for_ = verified_for_ = {};
  confirmed_at_ = now;  // the last image may have arrived while the PACS prepared its reply
}

void StudyWatch::add_quiet_time(bool is_current, BootTime started, Millis poll) {
  unchanged_for_ = unchanged_for_ + std::clamp(started - *confirmed_at_, 0_ms, poll);
  if (is_current) verified_for_ = unchanged_for_;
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
  needs_count_ = false;
  unchanged_for_ = verified_for_ = {};
  confirmed_at_.reset();
}

Millis StudyWatch::time_to_quiet(Millis quiet) const {
  return verified_for_ >= quiet ? 0_ms : std::max(quiet - unchanged_for_, 1_ms);
}

StudyState StudyWatch::state(Millis quiet) const {
  if (misses_ == misses_for_gone) return StudyState::gone;
  if (!confirmed_at_ || needs_count_) return StudyState::none;
  return verified_for_ >= quiet ? StudyState::quiet : StudyState::growing;
}

}  // namespace vigie::imaging
