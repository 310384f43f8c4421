#include "nodes/vigie/journal/exam_number_skip.hpp"

#include "messages/types/command.hpp"

namespace vigie::cli {
namespace {

/// 2026-01-01T00:00Z, before the first federation. Never change it: earlier recoveries used it.
constexpr UtcTime numbering_origin{1'767'225'600'000};
constexpr Millis clock_tolerance = 5_min;
/// Stands in for the time since the journal's last entry when the clock is wrong.
constexpr Millis assumed_outage = 24_h * 30;

std::uint64_t numbers_in(Millis span) {
  if (span <= 0_ms) return 0;
  return static_cast<std::uint64_t>(span.value) * exam_numbers_per_second / 1000;
}

/// False for a time that only an unset or wrong clock can have put into a journal.
bool is_plausible(UtcTime time) {
  return time >= numbering_origin &&
         numbers_in(time + assumed_outage - numbering_origin) <= skipped_sequence_max;
}

}  // namespace

bool is_clock_behind(UtcTime journal_time, UtcTime now) {
  return now + clock_tolerance < journal_time;
}

std::uint64_t last_skipped_sequence(std::uint64_t highest, UtcTime journal_time, UtcTime now) {
  const bool is_dated = is_plausible(journal_time);
  if (is_dated && is_clock_behind(journal_time, now)) now = journal_time + assumed_outage;
  const std::uint64_t by_clock = numbers_in(now - numbering_origin);
  if (highest < by_clock) return by_clock;
  // An earlier recovery ran on a machine whose clock was ahead.
  const Millis outage = is_dated ? now - journal_time : assumed_outage;
  return highest + numbers_in(outage + clock_tolerance);
}

}  // namespace vigie::cli
