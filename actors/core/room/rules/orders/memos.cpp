// Memos are written, evicted and expired (level 10).
#include "actors/core/room/state/memos.hpp"

#include <utility>

#include "actors/core/room/rules/context.hpp"

namespace vigie::room {
namespace {

/// An alias with a text comes from a mere admission, and must not displace one that leads to a
/// hazard.
MemoKey memo_to_evict(const Context& ctx, const MemoKey& oldest) {
  if (oldest.kind != MemoKind::alias || !levels::finds_by_birth_date(ctx.level())) return oldest;
  for (const MemoKey& key : ctx.state.memo_index().keys(oldest.hospital, oldest.kind)) {
    if (!ctx.state.memos().find(key)->text.empty()) return key;
  }
  return oldest;
}

}  // namespace

void put_memo(Context& ctx, Memo memo) {
  const MemoKey key = memo.key;
  memo.revision = ctx.index;
  memo.at = ctx.at;
  ctx.state.put_memo(std::move(memo));
  while (const auto oldest = ctx.state.memo_index().excess(key))
    ctx.state.erase_memo(memo_to_evict(ctx, *oldest));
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
  const MemoKind kind = command.key.kind;
  const bool is_early = kind == MemoKind::health && !levels::keeps_health_reports(ctx.level());
  if (kind == MemoKind::none || kind > last_of(kind) || is_early) return refuse(Errc::bad_value);
  if (command.payloads.empty() && command.text.empty()) {
    ctx.state.erase_memo(command.key);
  } else {
    put_memo(ctx, {command.key, command.payloads, command.text});
  }
  return {};
}

}  // namespace vigie::room
