#include "nodes/board/store/phrase_files.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/node/phrase_piece.hpp"
#include "nodes/board/store/phrase_merge.hpp"
#include "nodes/board/store/phrases.hpp"
#include "nodes/board/store/vault.hpp"
#include "storage/files/files.hpp"

namespace vigie::board {
namespace {

struct RoomVersion {
  std::string bytes;
  StoreAccount deletion;
  Json content;  ///< null: its upload has not finished
};

std::vector<RoomVersion> room_versions(const link::KeyPair& reader,
                                       const std::vector<replies::AccountRecord>& pieces) {
  std::vector<RoomVersion> versions;
  for (const replies::AccountRecord& row : pieces) {
    PublicKey key{};
    const auto piece = support::from_hex(row.public_, key) ? PhrasePiece::from(key) : std::nullopt;
    if (!piece) continue;
    if (piece->number() == 0 || versions.empty()) versions.emplace_back();
    versions.back().bytes += support::from_hex(row.blob).value_or("");
    versions.back().deletion = {key, row.revision, {}};
  }
  for (RoomVersion& version : versions) {
    if (auto draft = open_draft(version.bytes, reader)) version.content = std::move(draft->content);
  }
  return versions;
}

PhraseUpload upload_of(const PublicKey& owner, const std::string& file) {
  PhraseUpload upload{owner, hash_name(file)};
  PhrasePiece piece{PhrasePiece::owner_of(owner)};
  const bool is_hex =
      support::from_hex(upload.file_hash.substr(0, 2 * piece.version.size()), piece.version);
  VIGIE_ASSERT(is_hex);
  for (std::size_t at = 0; at < file.size(); at += limits::account_bytes) {
    upload.commands.push_back(
        {piece.key(upload.commands.size()), {}, file.substr(at, limits::account_bytes)});
  }
  return upload;
}

}  // namespace

// A merge may exceed what a user can save.
PhraseFiles::PhraseFiles(const std::filesystem::path& folder)
    : folder_(folder), drafts_(folder, {.bytes_each = phrase_pieces_max * limits::account_bytes}) {}

Draft PhraseFiles::get(const link::KeyPair& reader) const {
  return drafts_.get(reader, phrases_key);
}

Result<Draft> PhraseFiles::put(const link::KeyPair& reader, const Json& lists,
                               std::uint64_t revision, UtcTime now) {
  Draft stored = get(reader);
  if (stored.revision != 0 && shown_phrases(stored.content) == lists) return stored;  // a retry
  return drafts_.put(reader, phrases_key, edited_phrases(stored.content, lists, now), revision,
                     now);
}

Result<PhraseUpload> PhraseFiles::merge(const link::KeyPair& reader,
                                        const std::vector<replies::AccountRecord>& pieces,
                                        UtcTime now) {
  const std::vector<RoomVersion> versions = room_versions(reader, pieces);
  const Draft stored = get(reader);
  std::vector<Json> contents;
  for (const RoomVersion& version : versions) contents.push_back(version.content);
  contents.push_back(stored.content);
  if (std::ranges::all_of(contents, &Json::is_null)) return PhraseUpload{};
  const Json all = merged_phrases(std::move(contents));
  const auto written = drafts_.put(reader, phrases_key, all, stored.revision, now);
  if (!written) return written.error();
  const auto file = files::read(drafts_.path_of(reader.public_key, phrases_key));
  if (!file) return Error{Errc::io_error, "the file of phrases cannot be read"};

  PhraseUpload upload = upload_of(reader.public_key, *file);
  // Of equal versions every board keeps the first, so two boards cannot delete both.
  const auto kept = std::ranges::find(versions, all, &RoomVersion::content);
  if (kept != versions.end()) upload.commands.clear();
  for (auto version = versions.begin(); version != versions.end(); ++version) {
    if (version == kept) continue;
    if (!version->content.is_null()) {
      upload.commands.push_back(version->deletion);
    } else if (kept == versions.end() && !file->starts_with(version->bytes)) {
      upload.commands.push_front(version->deletion);  // if its board is still sending, it retries
    }
  }
  return upload;
}

std::filesystem::path PhraseFiles::marker_of(const PublicKey& owner) const {
  return folder_ / (hash_name(link::to_z85(owner)) + ".uploaded");
}

std::optional<PhraseUpload> PhraseFiles::pending_upload(const PublicKey& owner) const {
  const auto file = files::read(drafts_.path_of(owner, phrases_key));
  if (!file || files::read(marker_of(owner)).value_or("") == hash_name(*file)) return std::nullopt;
  return upload_of(owner, *file);
}

Result<void> PhraseFiles::mark_uploaded(const PhraseUpload& upload) {
  if (files::read(marker_of(upload.owner)).value_or("") == upload.file_hash) return {};
  return files::replace(marker_of(upload.owner), upload.file_hash);
}

}  // namespace vigie::board
