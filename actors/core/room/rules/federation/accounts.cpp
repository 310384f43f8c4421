// Board accounts (level 9): opaque blobs by public key, replicated so that a person can log in at
// any centre. An account is a candidate until an administrator confirms its key in the directory.
#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/levels.hpp"
#include "messages/types/node/mark_slot.hpp"
#include "messages/types/node/phrase_piece.hpp"

namespace vigie::room {
namespace {

std::optional<PhrasePiece> phrase_piece(const Context& ctx, const PublicKey& key) {
  return levels::stores_phrases(ctx.level()) ? PhrasePiece::from(key) : std::nullopt;
}

bool is_mark_slot(const Context& ctx, const PublicKey& key) {
  return levels::stores_marks(ctx.level()) && MarkSlot::from(key);
}

/// Whether the piece or slot belongs to a person's key that is not revoked.
bool has_owner(const Directory& directory, const PublicKey& record) {
  const PhrasePiece::Owner wanted = PhrasePiece::owner_of(record);
  const auto owner = [&](std::uint32_t at) {
    return PhrasePiece::owner_of(directory.keys[at].key);
  };
  const auto& sorted = directory.index.keys_by_bytes;
  return std::any_of(std::ranges::lower_bound(sorted, wanted, {}, owner),
                     std::ranges::upper_bound(sorted, wanted, {}, owner), [&](std::uint32_t at) {
                       return directory.keys[at].person && !directory.keys[at].revoked;
                     });
}

std::size_t count_pieces(const State& state, const PhrasePiece::Owner& owner) {
  std::size_t count = 0;
  for (const auto& [key, slot] : state.accounts().slots()) {
    if (PhrasePiece::owner_of(key) == owner && PhrasePiece::from(key)) ++count;
  }
  return count;
}

Answer store_phrase_piece(Context& ctx, const PhrasePiece& piece, const StoreAccount& command) {
  if (!has_owner(ctx.directory(), command.key)) return refuse(Errc::wrong_state, Why::account_key);
  const auto& table = ctx.state.accounts();
  const std::size_t number = piece.number();
  const StoredAccount* known = table.find(command.key);
  if (command.blob.empty() && known && known->revision == command.revision &&
      !table.contains(piece.key(number + 1))) {
    for (std::size_t i = 0; i <= number; ++i) {
      if (table.contains(piece.key(i))) ctx.state.erase_account(piece.key(i));
    }
    return {};
  }
  if (command.blob.empty() || known) return refuse(Errc::stale, Why::account_changed);
  if (number > 0 && !table.contains(piece.key(number - 1))) {
    return refuse(Errc::bad_value, Why::account_changed);
  }
  const std::size_t before = number > 0 ? number : count_pieces(ctx.state, piece.owner);
  if (before >= phrase_pieces_max || command.blob.size() > limits::account_bytes) {
    return refuse(Errc::too_large, Why::field_bad, {"blob"});
  }
  ctx.state.insert_account({command.key, ctx.index, ctx.utc(), command.blob});
  return {};
}

/// Removes the records of revoked keys, and candidates that are too old or too many, oldest first.
/// Cost: linear in the accounts and keys, which are walked together in the order of their bytes.
void prune_accounts(Context& ctx, const PublicKey& newest) {
  const Directory& directory = ctx.directory();
  const auto& sorted = directory.index.keys_by_bytes;
  auto position = sorted.begin();
  std::vector<PublicKey> removed;
  std::vector<std::pair<UtcTime, PublicKey>> candidates;
  for (const auto& [bytes, slot] : ctx.state.accounts().slots()) {
    if (phrase_piece(ctx, bytes) || is_mark_slot(ctx, bytes)) {
      if (!has_owner(directory, bytes)) removed.push_back(bytes);
      continue;
    }
    while (position != sorted.end() && directory.keys[*position].key < bytes) ++position;
    const bool is_listed = position != sorted.end() && directory.keys[*position].key == bytes;
    if (is_listed && directory.keys[*position].revoked) removed.push_back(bytes);
    if (!is_listed && bytes != newest) candidates.emplace_back(slot.record.created, bytes);
  }
  std::ranges::sort(candidates);
  const UtcTime retention_start = ctx.utc() - 24_h * limits::account_candidate_days;
  std::size_t left = candidates.size();
  for (const auto& [created, bytes] : candidates) {
    if (created >= retention_start && left < limits::account_candidates_count) break;
    removed.push_back(bytes);
    --left;
  }
  for (const PublicKey& bytes : removed) ctx.state.erase_account(bytes);
}

}  // namespace

Answer on_store_account(Context& ctx, const StoreAccount& command) {
  if (const auto piece = phrase_piece(ctx, command.key)) {
    return store_phrase_piece(ctx, *piece, command);
  }
  const Key* key = ctx.directory().key_with(command.key);
  if (command.key == PublicKey{} || (key && key->node)) {
    return refuse(Errc::bad_value, Why::account_key);
  }
  const bool is_slot = is_mark_slot(ctx, command.key);
  if (is_slot ? !has_owner(ctx.directory(), command.key) : key && key->revoked)
    return refuse(Errc::wrong_state, Why::account_key);
  if (command.blob.empty() || command.blob.size() > limits::account_bytes) {
    return refuse(Errc::bad_value, Why::field_bad, {"blob"});
  }
  const StoredAccount* known = ctx.state.accounts().find(command.key);
  if (command.revision != (known ? known->revision : LogIndex{})) {
    return refuse(Errc::stale, Why::account_changed);
  }
  if (known) {
    StoredAccount& account = ctx.state.edit_account(command.key);
    account.revision = ctx.index;
    account.blob = command.blob;
    return {};
  }
  ctx.state.insert_account({command.key, ctx.index, ctx.utc(), command.blob});
  if (is_slot) return {};
  // A board that copies its existing accounts adds thousands with confirmed keys.
  const std::size_t most = ctx.directory().keys.size() + limits::account_candidates_count;
  if (!key || ctx.state.accounts().size() > most) prune_accounts(ctx, command.key);
  return {};
}

}  // namespace vigie::room
