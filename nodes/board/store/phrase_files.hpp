// This board's copy of each reader's phrases and templates, and the commands that store it in the
// waiting room (messages/types/node/phrase_piece.hpp). For the disk thread only.
//
// A copy is one draft that never expires. It is uploaded as it is on disk, which needs no login.
// Merging needs the reader's key, so the room keeps several versions until they next use a board.
#pragma once

#include <cstdint>
#include <deque>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "messages/replies/accounts.hpp"
#include "messages/types/protocol/command.hpp"
#include "nodes/board/store/drafts.hpp"

namespace vigie::board {

struct PhraseUpload {
  PublicKey owner{};
  std::string file_hash;
  /// In order, and none after one that fails with another code than `stale`: a version is deleted
  /// only once its replacement is complete.
  std::deque<StoreAccount> commands = {};
};

class PhraseFiles {
 public:
  explicit PhraseFiles(const std::filesystem::path& folder);

  Draft get(const link::KeyPair& reader) const;
  /// @errors Those of Drafts::put().
  Result<Draft> put(const link::KeyPair& reader, const Json& lists, std::uint64_t revision,
                    UtcTime now);
  /// Merges the room's versions into the copy. The upload leaves the room with one version.
  /// @param pieces In the order of their keys. @errors Those of Drafts::put().
  Result<PhraseUpload> merge(const link::KeyPair& reader,
                             const std::vector<replies::AccountRecord>& pieces, UtcTime now);

  /// Nothing: there is no copy, or it has not changed since mark_uploaded().
  std::optional<PhraseUpload> pending_upload(const PublicKey& owner) const;
  /// @errors io_error.
  Result<void> mark_uploaded(const PhraseUpload& upload);

 private:
  std::filesystem::path marker_of(const PublicKey& owner) const;

  std::filesystem::path folder_;
  Drafts drafts_;
};

}  // namespace vigie::board
