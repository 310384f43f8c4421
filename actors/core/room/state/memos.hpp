// The stored form of memos (messages/types/protocol/memo.hpp), their limits and their index.
#pragma once

#include <absl/container/btree_set.h>

#include <cstddef>
#include <map>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "actors/core/room/state/canonical.hpp"
#include "messages/types/protocol/memo.hpp"

namespace vigie::room {

struct Context;

template <class F, Is<Memo> T>
void fields(F&& f, T& x) {
  f(x.key.hospital, x.key.kind, x.key.subject, x.payloads, x.text, x.exam, x.revision, x.at);
}

/// Memos only displace others of their pool (T65).
enum class MemoPool : std::uint8_t {
  spare,    ///< normal values, and aliases that lead to no hazard
  history,  ///< hazards, and the aliases and merges that lead to them
  other     ///< each kind has a hospital's budget to itself
};
MemoPool pool_of(const Memo& memo);

struct MemoBudget {
  std::size_t hospital_bytes;
  std::size_t total_bytes;  ///< beyond it, the hospital that uses most loses its oldest memos
};
/// A patient takes about 2 kB, or 4 kB with a hazard.
constexpr MemoBudget budget_of(MemoPool pool) {
  constexpr std::size_t mebibyte = 1024 * 1024;
  if (pool == MemoPool::history) return {32 * mebibyte, 256 * mebibyte};
  return {2 * mebibyte, 32 * mebibyte};
}

/// The limits below level 12: of one kind at one hospital, and of all memos.
inline constexpr std::size_t hospital_memo_bytes_max = 2 * 1024 * 1024;
inline constexpr std::size_t memo_bytes_max = 128 * 1024 * 1024;

/// How long a memo stays after it was last written, unless Rules::keep_closed is shorter.
constexpr Millis retention_of(MemoKind kind) {
  if (kind == MemoKind::cancellation || kind == MemoKind::refused_order) return 24_h;
  return 24_h * (kind == MemoKind::health ? 3650 : 7);
}

/// Orders the memos by age, and counts their bytes.
class MemoIndex {
 public:
  void add(const Memo& memo);
  void remove(const Memo& memo);

  /// Oldest first.
  std::vector<MemoKey> keys(EstablishmentId hospital, MemoKind kind) const;
  std::vector<MemoKey> keys(MemoKind kind) const;
  /// A memo to evict after `written` was stored; nothing: the limits hold.
  std::optional<MemoKey> excess(MemoPool pool, const MemoKey& written) const;
  /// Likewise below level 12.
  std::optional<MemoKey> excess(const MemoKey& written) const;
  /// A memo whose time is over. @param keep_max Shortens every retention; 0: it does not.
  std::optional<MemoKey> expired(FedTime now, Millis keep_max) const;

 private:
  using ByAge = absl::btree_set<std::tuple<FedTime, LogIndex, MemoKey>>;
  struct Group {
    ByAge by_age;
    std::size_t bytes = 0;
  };
  using GroupKey = std::pair<EstablishmentId, MemoKind>;
  struct Pool {
    std::map<GroupKey, Group> shares;
    absl::btree_set<std::pair<std::size_t, GroupKey>> by_size;
    std::size_t bytes = 0;
  };
  static GroupKey share_of(MemoPool pool, const MemoKey& key);
  void update_pool(const Memo& memo, bool is_added);
  static std::vector<MemoKey> keys_in(const ByAge& by_age);

  // Neither has an empty value.
  std::map<GroupKey, Group> groups_;
  std::map<MemoKind, ByAge> kinds_;
  std::size_t bytes_ = 0;
  std::map<MemoPool, Pool> pools_;
};

/// Stores the memo with this entry's index and time, and evicts what exceeds the limits.
void put_memo(Context& ctx, Memo memo);
/// Runs before each command. No entry is proposed for it: the synthetic exams are frequent enough.
void expire_memos(Context& ctx);

}  // namespace vigie::room
