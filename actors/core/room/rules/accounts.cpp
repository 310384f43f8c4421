// Board accounts (level 9): opaque blobs by public key, replicated so that a person can log in at
// any centre. An account is a candidate until an administrator confirms its key in the directory.
#include <algorithm>
#include <utility>
#include <vector>

#include "actors/core/room/context.hpp"

namespace vigie::room {
namespace {

/// Removes the accounts of revoked keys, and candidates that are too old or too many, oldest first.
/// Cost: linear in the accounts and keys, which are walked together in the order of their bytes.
void prune_accounts(Context& ctx, const PublicKey& newest) {
  const Directory& directory = ctx.directory();
  const auto& sorted = directory.index.keys_by_bytes;
  auto position = sorted.begin();
  std::vector<PublicKey> removed;
  std::vector<std::pair<UtcTime, PublicKey>> candidates;
  for (const auto& [bytes, slot] : ctx.state.accounts().slots()) {
    while (position != sorted.end() && directory.keys[*position].key < bytes) ++position;
    const bool is_listed = position != sorted.end() && directory.keys[*position].key == bytes;
    if (is_listed && directory.keys[*position].revoked) removed.push_back(bytes);
    if (!is_listed && bytes != newest) candidates.emplace_back(slot.record.created, bytes);
  }
  std::ranges::sort(candidates);
  const UtcTime oldest_kept = ctx.utc() - 24_h * limits::account_candidate_days;
  std::size_t left = candidates.size();
  for (const auto& [created, bytes] : candidates) {
    if (created >= oldest_kept && left < limits::account_candidates_count) break;
    removed.push_back(bytes);
    --left;
  }
  for (const PublicKey& bytes : removed) ctx.state.erase_account(bytes);
}

}  // namespace

Answer on_store_account(Context& ctx, const StoreAccount& command) {
  const Key* key = ctx.directory().key_with(command.key);
  if (command.key == PublicKey{} || (key && key->node)) {
    return refuse(Errc::bad_value, Why::account_key);
  }
  if (key && key->revoked) return refuse(Errc::wrong_state, Why::account_key);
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
  // A board that copies its existing accounts adds thousands with confirmed keys.
  const std::size_t most = ctx.directory().keys.size() + limits::account_candidates_count;
  if (!key || ctx.state.accounts().size() > most) prune_accounts(ctx, command.key);
  return {};
}

}  // namespace vigie::room
