#include "nodes/hospital/memory/merges.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <string>
#include <utility>

#include "messages/hl7/orders/same_patient.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/payload_edits.hpp"

namespace vigie::hospital {
namespace {

MemoKey merge_key(const hl7::Order& order, const std::string& number) {
  return memo_key(order.request.establishment, MemoKind::merge, number);
}

/// The last memo of the chain of merges that starts at `key`.
MemoKey last_merge(const MemoSet& memos, MemoKey key) {
  constexpr int merges_max = 8;
  for (int count = 0; count < merges_max; ++count) {
    const auto merged = memos.payloads(key);
    if (merged.empty()) break;
    const MemoKey next = memo_key(key.hospital, key.kind, merged.front().identity.ipp);
    if (next == key || memos.payloads(next).empty()) break;
    key = next;
  }
  return key;
}

/// MRG-1, with its authority.
std::string prior_number_field(const hl7::Order& merge) {
  const std::string& prior = merge.prior_patient_number;
  const auto at = std::ranges::find(merge.numbers, prior, &hl7::PatientNumber::number);
  const auto one = at == merge.numbers.end() ? hl7::PatientNumber{prior, {}, {}} : *at;
  return fmt::format("{}^^^{}&{}^PI", one.number, one.authority, one.oid);
}

}  // namespace

void remember_merge(MemoSet& memos, const hl7::Order& message) {
  const std::string &prior = message.prior_patient_number, &next = message.patient_number;
  if (message.action != hl7::Action::amend_identity || message.moved || next.empty()) return;
  const MemoKey own = merge_key(message, next), last = last_merge(memos, own);
  const std::string age_class(1,
                              static_cast<char>('0' + static_cast<int>(message.request.age_class)));
  hl7::Sealed patient = hl7::unsealed(identity_only(message.request.sealed));
  if (prior.empty() || prior == next) {
    const auto known = memos.payloads(own);
    const bool is_corrected =
        !known.empty() && known[0].identity.ipp == next && known[0].identity != patient.identity &&
        hl7::has_name(patient.identity) && !numbers_conflict(known[0], patient);
    if (is_corrected) memos.put(own, {patient}, age_class);
    return;
  }
  // A merge of the surviving number stands, unless this message undoes it.
  if (last == own || last == merge_key(message, prior)) memos.put(own, {patient}, age_class);
  patient.former = prior_number_field(message);
  patient.identity.visit = message.visit;
  memos.put(merge_key(message, prior), {patient}, age_class);
}

std::optional<Successor> successor_of(const MemoSet& memos, const hl7::Order& order,
                                      std::string_view federation) {
  const MemoKey key = merge_key(order, order.patient_number);
  const auto merged = memos.payloads(key);
  if (merged.empty() || !is_among(order, hl7::patient_numbers(merged[0].former))) return {};
  const MemoKey last = last_merge(memos, key);
  hl7::Sealed now = memos.payloads(last).front();
  now.former.clear();
  now.identity.visit.clear();
  return Successor{.key = patient_key(federation, order.request.key.legal_entity, now.identity.ipp),
                   .age_class = static_cast<AgeClass>(memos.text(last)[0] - '0'),
                   .record = hl7::seal_or(now, {}),
                   .visit = merged[0].identity.visit};
}

void MergedPatients::recall(const std::vector<MemoKey>& keys, std::vector<Memo>& found) const {
  for (const MemoKey& key : keys) {
    if (key.kind != MemoKind::merge || std::ranges::count(found, key, &Memo::key) > 0) continue;
    const auto at = std::ranges::find(memos_, key, &Memo::key);
    if (at != memos_.end()) found.push_back(*at);
  }
}

void MergedPatients::remember(const std::vector<hl7::Order>& message,
                              const std::vector<Memo>& found) {
  MemoSet memos(found);
  for (const hl7::Order& order : message) remember_merge(memos, order);
  for (Remember& changed : memos.changes()) {
    std::erase_if(memos_, [&](const Memo& memo) { return memo.key == changed.key; });
    memos_.push_back({changed.key, std::move(changed.payloads), std::move(changed.text)});
    if (memos_.size() > memos_max) memos_.pop_front();
  }
}

}  // namespace vigie::hospital
