// What a backup holds of a journal: all that its federation knows, and nothing by which a node
// votes (no term, no vote, no identity of a folder). Records and journals; files and keys are
// others' business. ops/docs/format-journal.md, "Backups", has the bytes.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"
#include "nodes/vigie/journal/backup_signature.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::cli {

/// Whose it is, and where it ends: its first record.
struct BackupHead {
  storage::Identity of;  ///< without instance and boot
  UtcTime made;
  LogIndex last;
  Bits128 chain;  ///< at `last`
  std::optional<SnapshotMeta> snapshot;
  /// The key whose signature is valid for the whole backup. Known only at its end, and not yet
  /// compared with any trusted key (centre_keys.hpp).
  std::optional<PublicKey> signer = {};
};

using Bytes = std::function<Result<void>(std::string_view)>;

/// Gives the records of `journal` to `out`, piece by piece.
/// @param node_key Signs them, in a last record; nothing: the backup is unsigned.
/// @errors as the journal's and as `out`.
Result<BackupHead> write_backup(const storage::Journal& journal, UtcTime now, const Bytes& out,
                                const std::optional<link::KeyPair>& node_key = std::nullopt);

/// Takes such bytes, in pieces of any size, and puts what they say into a journal.
class BackupReader {
 public:
  /// The journal that is to have it, empty and open for writing; or nullptr: only look.
  using Open = std::function<Result<storage::Journal*>(const BackupHead&)>;

  explicit BackupReader(Open open) : open_(std::move(open)) {}

  /// @errors Errc::corrupt: no such bytes. Errc::wrong_version: of a later release. As `open`.
  Result<void> take(std::string_view bytes);
  /// Nothing follows. @errors Errc::corrupt: the end is missing.
  Result<BackupHead> finish();

 private:
  Result<void> take_record(char kind, std::string_view content);
  Result<void> take_head(std::string_view content);
  Result<void> take_entries(std::string_view content);
  Result<void> write_archive();
  Result<void> end_snapshot();

  BackupDigest digest_;  ///< of the records before the one being taken
  Open open_;
  std::string waiting_;
  std::optional<BackupHead> head_;
  storage::Journal* journal_ = nullptr;
  storage::WriteBatch archive_;  ///< not written yet: one sync for many
  std::uint32_t chunks_ = 0;
  bool has_snapshot_ = false;
  LogIndex last_;
  Bits128 chain_;
};

}  // namespace vigie::cli
