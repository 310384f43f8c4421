// Commands that change one item of the directory, so that the log need not carry all of it.
#include <utility>

#include "actors/core/room/context.hpp"
#include "messages/types/node/key_change.hpp"
#include "messages/types/node/site_change.hpp"

namespace vigie::room {

Answer on_change_key(Context& ctx, const ChangeKey& command) {
  Directory directory = ctx.directory();
  if (const auto key = change_key(directory, command, ctx.utc()); !key) return refuse(key.error());
  if (directory.version != ctx.directory().version) take_directory(ctx, std::move(directory));
  return {};
}

Answer on_move_site(Context& ctx, const MoveSite& command) {
  Directory directory = ctx.directory();
  if (const auto moved = move_site(directory, command); !moved) return refuse(moved.error());
  if (directory.version != ctx.directory().version) take_directory(ctx, std::move(directory));
  return {};
}

}  // namespace vigie::room
