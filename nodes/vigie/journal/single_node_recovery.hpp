// Plans the log entries with which one centre continues alone. After them it is the only member of
// the federation's next generation, the lost centres have no vote, and exam numbers continue past
// any that the lost entries may have issued. No I/O.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/core/room/room.hpp"
#include "messages/types/base/time.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::cli {

/// Centres other than `site` that `directory` counts on: those that are lost if it goes on alone.
std::vector<std::string> other_centres(const Directory& directory, const std::string& site);

class SingleNodeRecovery {
 public:
  /// @param room After the last entry of the journal that `found` is of.
  /// @param newest That entry's term. A restored folder has no other.
  SingleNodeRecovery(const storage::Recovered& found, room::Room room, Term newest);

  /// @param drawn Tells this generation from another of the same number.
  /// @param now This machine's clock (see last_skipped_sequence()).
  /// @param key The centre's new public key; nothing: it has its old one.
  /// @return What is to be written at once.
  /// @errors Errc::bad_value, Errc::not_found: in words; it cannot be done with this folder.
  Result<storage::WriteBatch> go_on(Generation newest_known, std::uint32_t random_bits, UtcTime now,
                                    const std::optional<PublicKey>& key);
  /// With the planned entries applied.
  const Directory& directory() const { return room_.directory(); }

 private:
  Result<void> skip_exam_numbers(UtcTime now);
  Result<void> replace_own_key(const PublicKey& key);
  Result<void> order(SiteChange what, Site site);
  Result<void> append_command(Command command);

  const storage::Recovered found_;
  room::Room room_;
  SiteId self_;
  Term term_;  ///< of its entries: no other is of a later one
  std::vector<LogEntry> entries_;
};

// Chooses where exam numbers continue after a recovery.
//
// The lost entries may have issued any number of exam numbers, and the same backup may have been
// restored before, so the journal alone cannot tell which numbers are unused. The clock can: each
// recovery starts at a number that grows with the date and time, faster than a centre issues
// numbers.

/// Numbers stay unique while each centre issues fewer than this, on average, between two
/// recoveries. A higher rate would make the numbers longer. At this one they last until 2060.
inline constexpr std::uint64_t exam_numbers_per_second = 32;

/// True if `now` cannot be right, because the journal has entries from well after it.
bool is_clock_behind(UtcTime journal_time, UtcTime now);

/// @param highest The highest sequence number that any centre has issued in the journal.
/// @param journal_time Of the journal's last entry; ignored unless between 2026 and 2060.
/// @return The last sequence number that must not be issued.
std::uint64_t last_skipped_sequence(std::uint64_t highest, UtcTime journal_time, UtcTime now);

}  // namespace vigie::cli
