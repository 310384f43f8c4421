// Text that a person has typed and not yet sent: one file per author, subject and kind, encrypted
// with the author's key. Writes are compare-and-set, so two tabs cannot overwrite each other.
//
// Not thread-safe: the board calls it from its disk thread only, which also makes the comparison
// and the write one step.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"
#include "nodes/board/json/schema_json.hpp"
#include "nodes/link/curve.hpp"

namespace vigie::board {

inline constexpr std::string_view report_draft = "report";
/// Selects every kind in a list, and is therefore not a kind.
inline constexpr std::string_view all_drafts = "all";

struct DraftKey {
  std::string subject;  ///< an exam's number, or the page's name for a text that has no exam yet
  std::string kind{report_draft};
};
/// @errors bad_value: which part, and what it may be.
Result<void> check(const DraftKey& key);

struct Draft {
  DraftKey key;
  std::uint64_t revision = 0;  ///< 0: there is no draft. Never reused, also after a deletion
  UtcTime stored_at;           ///< 0: unknown
  Json content;                ///< the page's own object
};
/// Decrypts a draft's file. Nothing: it is damaged, or another author's.
std::optional<Draft> open_draft(std::string_view encrypted, const link::KeyPair& author);

/// Per author, counted separately for reports and for all other kinds, so that forgotten short
/// texts never keep a report from being saved.
struct DraftQuota {
  std::size_t count = 1000;
  std::uintmax_t bytes = 16 * 1024 * 1024;
  std::size_t bytes_each = 512 * 1024;
};

/// Counted from a draft's last change.
inline constexpr Millis draft_lifetime{7 * 24 * 3'600'000};
/// For the drafts from before expiry began, counted from that moment.
inline constexpr Millis upgraded_draft_lifetime{30ll * 24 * 3'600'000};

class Drafts {
 public:
  explicit Drafts(std::filesystem::path folder, DraftQuota quota = {})
      : folder_(std::move(folder)), quota_(quota) {}

  Draft get(const link::KeyPair& author, const DraftKey& key) const;
  /// Newest first. @param kind A kind, or all_drafts.
  std::vector<Draft> list(const link::KeyPair& author, std::string_view kind) const;

  /// Stores `content` durably. Storing what is already stored succeeds, so a retry is safe.
  /// @param expected The revision that the writer last saw. Without one the write is
  ///   unconditional, except that a numeric `version` in the content must increase.
  /// @errors stale; too_large: over the quota; io_error.
  Result<Draft> put(const link::KeyPair& author, const DraftKey& key, const Json& content,
                    std::optional<std::uint64_t> expected, UtcTime now);
  /// Succeeds if there is no such draft. @errors stale, io_error.
  Result<void> remove(const link::KeyPair& author, const DraftKey& key,
                      std::optional<std::uint64_t> expected);
  /// Deletes every author's expired drafts. It goes by the files' modification times, because a
  /// draft cannot be decrypted without its author. The first call records when expiry began.
  /// @return How many were deleted. @errors io_error: the first failure; the others are deleted.
  Result<std::size_t> expire(UtcTime now);
  std::filesystem::path path_of(const PublicKey& author, const DraftKey& key) const;

 private:
  Result<UtcTime> expiry_start(UtcTime now);
  std::filesystem::path folder_of(const PublicKey& author) const;
  bool has_room(const std::filesystem::path& path, std::size_t bytes) const;

  std::filesystem::path folder_;
  DraftQuota quota_;
  std::uint64_t last_revision_ = 0;
};

}  // namespace vigie::board
