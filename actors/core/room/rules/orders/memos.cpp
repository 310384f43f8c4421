// Memos are written, evicted and expired (level 10).
#include "actors/core/room/state/memos.hpp"

#include <utility>

#include "actors/core/room/replay/below_level_12.hpp"
#include "actors/core/room/rules/context.hpp"

namespace vigie::room {
namespace {

/// The record takes the time of the lost memo, so that it expires when that memo would have.
void record_lost_history(Context& ctx, EstablishmentId hospital, FedTime written_at) {
  const Remember loss = lost_history(hospital);
  const Memo* known = ctx.state.memos().find(loss.key);
  if (known && known->at >= written_at) return;
  ctx.state.put_memo({.key = loss.key, .text = loss.text, .revision = ctx.index, .at = written_at});
}

void evict_from(Context& ctx, MemoPool pool, const MemoKey& written) {
  while (const auto oldest = ctx.state.memo_index().excess(pool, written)) {
    if (pool == MemoPool::history)
      record_lost_history(ctx, oldest->hospital, ctx.state.memos().find(*oldest)->at);
    ctx.state.erase_memo(*oldest);
  }
}

bool is_known_memo_kind(MemoKind kind, Level level) {
  if (kind == MemoKind::health) return levels::keeps_health_reports(level);
  if (kind == MemoKind::lost_history) return levels::protects_hazards(level);
  return kind != MemoKind::none && kind <= last_of(kind);
}

}  // namespace

void put_memo(Context& ctx, Memo memo) {
  const MemoKey key = memo.key;
  const MemoPool pool = pool_of(memo);
  memo.revision = ctx.index;
  memo.at = ctx.at;
  ctx.state.put_memo(std::move(memo));
  if (!levels::protects_hazards(ctx.level())) return replay::evict_memos(ctx, key);
  evict_from(ctx, pool, key);
}

void expire_memos(Context& ctx) {
  for (std::size_t count = 0; count < limits::deadlines_per_entry; ++count) {
    const auto key = ctx.state.memo_index().expired(ctx.at, 24_h * ctx.rules().keep_closed);
    if (!key) return;
    ctx.state.erase_memo(*key);
  }
}

Answer on_remember(Context& ctx, const Remember& command) {
  if (!levels::keeps_memos(ctx.level())) return refuse(Errc::level_too_low);
  if (!is_known_memo_kind(command.key.kind, ctx.level())) return refuse(Errc::bad_value);
  if (command.payloads.empty() && command.text.empty()) {
    ctx.state.erase_memo(command.key);
  } else {
    put_memo(ctx, {command.key, command.payloads, command.text});
  }
  return {};
}

}  // namespace vigie::room
