#include "actors/core/room/state/memos.hpp"

#include <algorithm>

#include "actors/core/room/state/savepoint.hpp"
#include "actors/core/room/state/state.hpp"

namespace vigie::room {
namespace {

std::size_t counted_bytes(const Memo& memo) {
  constexpr std::size_t overhead_bytes = 192;  // the other members, and the indexes
  std::size_t bytes = overhead_bytes + memo.text.size();
  for (const std::string& payload : memo.payloads) bytes += payload.size();
  return bytes;
}

std::vector<const Memo*> memos_with(const State& state, const std::vector<MemoKey>& keys) {
  std::vector<const Memo*> memos;
  for (const MemoKey& key : keys) memos.push_back(state.memos().find(key));
  return memos;
}

}  // namespace

MemoPool pool_of(const Memo& memo) {
  const MemoKind kind = memo.key.kind;
  if (kind != MemoKind::patient && kind != MemoKind::alias && kind != MemoKind::merge)
    return MemoPool::other;
  return memo.text == spare_memo_text ? MemoPool::spare : MemoPool::history;
}

MemoIndex::GroupKey MemoIndex::share_of(MemoPool pool, const MemoKey& key) {
  return {key.hospital, pool == MemoPool::other ? key.kind : MemoKind::none};
}

void MemoIndex::update_pool(const Memo& memo, bool is_added) {
  Pool& pool = pools_[pool_of(memo)];
  const GroupKey key = share_of(pool_of(memo), memo.key);
  Group& share = pool.shares[key];
  pool.by_size.erase({share.bytes, key});
  pool.bytes -= share.bytes;
  if (is_added) {
    share.by_age.emplace(memo.at, memo.revision, memo.key);
    share.bytes += counted_bytes(memo);
  } else {
    share.by_age.erase({memo.at, memo.revision, memo.key});
    share.bytes -= counted_bytes(memo);
  }
  pool.bytes += share.bytes;
  if (share.by_age.empty()) {
    pool.shares.erase(key);
  } else {
    pool.by_size.emplace(share.bytes, key);
  }
}

std::optional<MemoKey> MemoIndex::excess(MemoPool which, const MemoKey& written) const {
  const Pool& pool = pools_.at(which);
  auto share = pool.shares.find(share_of(which, written));
  if (share == pool.shares.end() || share->second.bytes <= budget_of(which).hospital_bytes) {
    if (pool.bytes <= budget_of(which).total_bytes) return std::nullopt;
    share = pool.shares.find(pool.by_size.rbegin()->second);
  }
  return std::get<MemoKey>(*share->second.by_age.begin());
}

void MemoIndex::add(const Memo& memo) {
  update_pool(memo, true);
  Group& group = groups_[{memo.key.hospital, memo.key.kind}];
  group.by_age.emplace(memo.at, memo.revision, memo.key);
  kinds_[memo.key.kind].emplace(memo.at, memo.revision, memo.key);
  group.bytes += counted_bytes(memo);
  bytes_ += counted_bytes(memo);
}

void MemoIndex::remove(const Memo& memo) {
  update_pool(memo, false);
  const auto group = groups_.find({memo.key.hospital, memo.key.kind});
  const auto kind = kinds_.find(memo.key.kind);
  group->second.by_age.erase({memo.at, memo.revision, memo.key});
  kind->second.erase({memo.at, memo.revision, memo.key});
  group->second.bytes -= counted_bytes(memo);
  bytes_ -= counted_bytes(memo);
  if (group->second.by_age.empty()) groups_.erase(group);
  if (kind->second.empty()) kinds_.erase(kind);
}

std::vector<MemoKey> MemoIndex::keys_in(const ByAge& by_age) {
  std::vector<MemoKey> all;
  for (const auto& [at, revision, key] : by_age) all.push_back(key);
  return all;
}

std::vector<MemoKey> MemoIndex::keys(EstablishmentId hospital, MemoKind kind) const {
  const auto at = groups_.find({hospital, kind});
  return at == groups_.end() ? std::vector<MemoKey>() : keys_in(at->second.by_age);
}

std::vector<MemoKey> MemoIndex::keys(MemoKind kind) const {
  const auto at = kinds_.find(kind);
  return at == kinds_.end() ? std::vector<MemoKey>() : keys_in(at->second);
}

std::optional<MemoKey> MemoIndex::excess(const MemoKey& written) const {
  auto group = groups_.find({written.hospital, written.kind});
  if (group == groups_.end() || group->second.bytes <= hospital_memo_bytes_max) {
    if (bytes_ <= memo_bytes_max) return std::nullopt;
    group = std::ranges::max_element(groups_, {}, [](const auto& one) { return one.second.bytes; });
  }
  return std::get<MemoKey>(*group->second.by_age.begin());
}

std::optional<MemoKey> MemoIndex::expired(FedTime now, Millis keep_max) const {
  for (const auto& [kind, by_age] : kinds_) {
    const auto& [at, revision, key] = *by_age.begin();
    const Millis age = now - at;
    if (age >= retention_of(kind) || (keep_max > 0_ms && age >= keep_max)) return key;
  }
  return std::nullopt;
}

void State::put_memo(Memo memo) {
  const MemoKey key = memo.key;
  if (savepoint_) savepoint_->save_memo(key);
  const Memo* before = tables_.memos.find(key);
  if (before) memo_index_.remove(*before);
  memo_index_.add(memo);
  if (before) {
    tables_.memos.edit(key) = std::move(memo);
  } else {
    tables_.memos.insert(key, std::move(memo));
  }
}

void State::erase_memo(MemoKey key) {
  const Memo* memo = tables_.memos.find(key);
  if (!memo) return;
  if (savepoint_) savepoint_->save_memo(key);
  memo_index_.remove(*memo);
  tables_.memos.erase(key);
}

void State::load_memo(Memo memo, std::string_view bytes, const Bits128& hash) {
  const MemoKey key = memo.key;
  memo_index_.add(memo);
  tables_.memos.load(key, std::move(memo), bytes, hash);
}

std::vector<const Memo*> State::memos_of(EstablishmentId hospital, MemoKind kind) const {
  return memos_with(*this, memo_index_.keys(hospital, kind));
}

std::vector<const Memo*> State::memos_of(MemoKind kind) const {
  return memos_with(*this, memo_index_.keys(kind));
}

}  // namespace vigie::room
