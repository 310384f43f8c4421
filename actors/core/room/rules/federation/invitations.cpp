// Exchanges an invitation for the key of a new board account.
#include "actors/core/room/rules/invitations.hpp"

#include <sodium.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "actors/core/room/rules/context.hpp"
#include "messages/types/node/key_change.hpp"

namespace vigie::room {

PublicKey invitation_key(const PublicKey& secret) {
  PublicKey key{};
  std::ranges::copy(invitation_prefix, key.begin());
  crypto_generichash(&key[invitation_prefix.size()], key.size() - invitation_prefix.size(),
                     secret.data(), secret.size(), nullptr, 0);
  return key;
}

Answer on_accept_invitation(Context& ctx, const AcceptInvitation& command) {
  const Key* invitation = ctx.directory().key_with(invitation_key(command.invitation));
  const UtcTime now = ctx.utc();
  if (!invitation || !is_invitation(*invitation) || !invitation->is_good(now)) {
    return refuse(Errc::not_found);
  }
  if (ctx.directory().key_with(command.key)) return refuse(Errc::bad_value, Why::account_key);
  Directory directory = ctx.directory();
  for (Key& key : directory.keys) {
    if (key.person == invitation->person && is_invitation(key)) key.revoked = true;
  }
  // It ends at noon UTC, so not during a night's duty.
  const UtcTime until = now - Millis{now.value % (24_h).value} + 24_h * 365 + 12_h;
  ChangeKey change{command.key, invitation->person, std::nullopt, until};
  change.role = invitation->role;
  if (const auto key = change_key(directory, change, now); !key) return refuse(key.error());
  take_directory(ctx, std::move(directory));
  return {};
}

}  // namespace vigie::room
