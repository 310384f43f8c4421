// The disk thread's part of retention and erasure. Each job does one short step and returns to the
// room's thread with its progress, so that votes and entries never wait long behind it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "actors/core/room/state/forgotten.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"
#include "messages/types/node/date_range.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::actors {

/// The journal's value that holds the last Forgotten::changed which this node has completed.
inline constexpr const char* erased_value = "erased";

/// One erasure of everything that `forgotten` covers. The journal's snapshot must contain it.
struct ErasureJob {
  enum class Stage : std::uint8_t {
    recall,      ///< reads `completed`; nothing is left to do if it is recent enough
    blank,       ///< replaces covered archive records, a slice at a time
    purge,       ///< rewrites the log, and starts the purge of the other files
    wait,        ///< for that purge
    files_done,  ///< see `problem`
  };
  std::shared_ptr<const room::Forgotten> forgotten;
  Stage stage = Stage::recall;
  LogIndex completed;  ///< before this erasure
  storage::ScrubPlace place;
  std::uint64_t blanked = 0;
  std::optional<Error> problem;  ///< why covered data may remain; the journal is still usable
};

/// @errors A write failed, or the log is damaged: the process must end.
Result<void> go_on(storage::Journal& journal, ErasureJob& job, std::size_t bytes_max);

/// Finds the highest index up to which every archived exam ended before `cutoff`.
struct ExpiryScan {
  FedTime cutoff;
  DateRange expired;            ///< must hold too: a correction of the clock changes dates only
  std::uint32_t keep_days = 0;  ///< the period that gave `cutoff`
  LogIndex limit;               ///< the archive is complete up to here
  LogIndex through;             ///< the result so far
  Millis overdue;               ///< how long ago the oldest of those exams expired
  bool is_over = false;
  std::optional<Error> problem;  ///< an unreadable record ended the scan early
};

void go_on(const storage::Journal& journal, ExpiryScan& scan, std::size_t bytes_max);

}  // namespace vigie::actors
