#include "nodes/hospital/memory/memo_set.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "actors/core/room/state/canonical.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hospital {

MemoKey memo_key(EstablishmentId hospital, MemoKind kind, std::string_view number) {
  return {hospital, kind, room::hash_of(identity::without_leading_zeros(number))};
}

MemoSet::MemoSet(const std::vector<Memo>& found) {
  for (const Memo& memo : found)
    found_.try_emplace(memo.key, Remember{memo.key, memo.payloads, memo.text});
  current_ = found_;
}

std::vector<hl7::Sealed> MemoSet::payloads(const MemoKey& key) const {
  std::vector<hl7::Sealed> all;
  if (const auto at = current_.find(key); at != current_.end()) {
    for (const std::string& payload : at->second.payloads) all.push_back(hl7::unsealed(payload));
  }
  return all;
}

std::string MemoSet::text(const MemoKey& key) const {
  const auto at = current_.find(key);
  return at == current_.end() ? std::string() : at->second.text;
}

void MemoSet::put(const MemoKey& key, const std::vector<hl7::Sealed>& payloads, std::string text) {
  Remember memo{key, {}, std::move(text)};
  const auto kept =
      std::span(payloads).last(std::min(payloads.size(), limits::memo_payloads_count));
  for (const hl7::Sealed& payload : kept) {
    auto bytes = hl7::seal(payload);
    if (bytes && !std::ranges::contains(memo.payloads, *bytes)) memo.payloads.push_back(*bytes);
  }
  current_[key] = std::move(memo);
}

std::vector<Remember> MemoSet::changes() const {
  std::vector<Remember> changed;
  for (const auto& [key, memo] : current_) {
    const auto before = found_.find(key);
    if (memo != (before == found_.end() ? Remember{key} : before->second)) changed.push_back(memo);
  }
  // Should they be proposed one by one, a record is erased only after it was written elsewhere.
  std::stable_partition(changed.begin(), changed.end(),
                        [](const Remember& one) { return !one.payloads.empty(); });
  return changed;
}

}  // namespace vigie::hospital
