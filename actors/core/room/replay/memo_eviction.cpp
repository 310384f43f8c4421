// Below level 12, each kind of memo had one budget per hospital, and evictions were not recorded.
#include "actors/core/room/replay/below_level_12.hpp"
#include "actors/core/room/state/memos.hpp"

namespace vigie::room::replay {

namespace {

/// An alias with a text must not displace one that leads to a hazard.
MemoKey memo_to_evict(const Context& ctx, const MemoKey& oldest) {
  if (oldest.kind != MemoKind::alias || !levels::finds_by_birth_date(ctx.level())) return oldest;
  for (const MemoKey& key : ctx.state.memo_index().keys(oldest.hospital, oldest.kind)) {
    if (!ctx.state.memos().find(key)->text.empty()) return key;
  }
  return oldest;
}

}  // namespace

void evict_memos(Context& ctx, const MemoKey& written) {
  while (const auto oldest = ctx.state.memo_index().excess(written))
    ctx.state.erase_memo(memo_to_evict(ctx, *oldest));
}

}  // namespace vigie::room::replay
