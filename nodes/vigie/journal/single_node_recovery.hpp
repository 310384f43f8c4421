// Plans the log entries with which one centre continues alone. After them it is the only member of
// the federation's next generation, the lost centres have no vote, and exam numbers continue past
// any that the lost entries may have issued. No I/O.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/core/room/room.hpp"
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
  /// @param now This machine's clock (exam_number_skip.hpp).
  /// @param key The centre's new public key; nothing: it has its old one.
  /// @return What is to be written at once.
  /// @errors Errc::bad_value, Errc::not_found: in words; it cannot be done with this folder.
  Result<storage::WriteBatch> go_on(Generation newest_known, std::uint32_t drawn, UtcTime now,
                                    const std::optional<PublicKey>& key);
  /// With the planned entries applied.
  const Directory& directory() const { return room_.directory(); }

 private:
  Result<void> skip_exam_numbers(UtcTime now);
  Result<void> replace_own_key(const PublicKey& key);
  Result<void> order(SiteChange what, Site site);
  Result<void> say(Command command);

  const storage::Recovered found_;
  room::Room room_;
  SiteId self_;
  Term term_;  ///< of its entries: no other is of a later one
  std::vector<LogEntry> entries_;
};

}  // namespace vigie::cli
