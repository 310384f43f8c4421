#include "nodes/hospital/memory/merges.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "messages/hl7/syntax/message.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/memory/patient_records.hpp"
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
    const MemoKey next = memo_key(key.hospital, key.kind, chart_number(patient_of(merged.front())));
    if (next == key || memos.payloads(next).empty()) break;
    key = next;
  }
  return key;
}

}  // namespace

bool complete_prior(const MemoSet& memos, hl7::Order& message) {
  const identity::Patient prior = patient_of(message.prior);
  if (prior.who.ipp.empty() == prior.ins.empty() || message.changes_only_ins) return false;
  auto aliases = memos.payloads(memo_key(message.request.establishment, MemoKind::alias,
                                         identifiers_of(message.prior).front()));
  std::erase_if(aliases, [&](const hl7::Sealed& alias) {
    const identity::Patient one = patient_of(alias);
    return one.who.ipp.empty() || one.ins.empty() || one.who.ipp == message.patient_number ||
           compare_numbers(one, prior) < identity::Numbers::ins;
  });
  if (aliases.size() != 1) return false;
  message.prior.former = hl7::ins_index_entry(hl7::ins_number(aliases[0]));
  if (!prior.who.ipp.empty()) return true;
  message.prior.pid = aliases[0].pid;
  message.prior_patient_number = message.prior.identity.ipp = aliases[0].identity.ipp;
  for (const auto& one : hl7::patient_numbers(message.prior)) message.numbers.push_back(one);
  return true;
}

void remember_merge(MemoSet& memos, const hl7::Order& message) {
  if (message.action != hl7::Action::amend_identity || message.moved) return;
  const identity::Patient now = patient_of(message.request);
  const std::string& next = chart_number(now);
  std::vector<std::string> priors = {message.prior_patient_number};
  // An INS that was deleted may be another person's.
  if (!message.changes_only_ins || !now.ins.empty())
    priors.push_back(hl7::ins_number(message.prior));
  std::erase_if(priors,
                [&](const auto& one) { return one.empty() || one == next || one == now.ins; });
  const MemoKey own = merge_key(message, next), last = last_merge(memos, own);
  const std::string age_class(1,
                              static_cast<char>('0' + static_cast<int>(message.request.age_class)));
  hl7::Sealed patient = hl7::unsealed(identity_only(message.request.sealed));
  if (priors.empty()) {
    const auto known = memos.payloads(own);
    const bool is_corrected =
        !known.empty() && chart_number(patient_of(known[0])) == next &&
        known[0].identity != patient.identity && hl7::has_name(patient.identity) &&
        compare_numbers(patient_of(known[0]), patient_of(patient)) >= identity::Numbers::ins;
    if (is_corrected) memos.put(own, {patient}, age_class);
    return;
  }
  // A merge of the surviving number stands, unless this message undoes it.
  if (last == own || last == merge_key(message, priors[0])) memos.put(own, {patient}, age_class);
  patient.former = identity::number_field(message.prior.pid);
  set_stay(patient, stay_of(hl7::unsealed(message.request.sealed)));
  for (const std::string& prior : priors)
    memos.put(merge_key(message, prior), {patient}, age_class);
}

std::optional<Successor> successor_of(const MemoSet& memos, const hl7::Order& order,
                                      std::string_view federation) {
  const MemoKey key = merge_key(order, chart_number(patient_of(order.request)));
  const auto merged = memos.payloads(key);
  if (merged.empty() || merged[0].former.empty()) return {};
  if (!order.patient_number.empty() && !is_among(order, hl7::patient_numbers(merged[0].former)))
    return {};
  const MemoKey last = last_merge(memos, key);
  hl7::Sealed now = memos.payloads(last).front();
  now.former.clear();
  now.identity.visit.clear();
  return Successor{.key = patient_key(federation, order.request.key.legal_entity, now.identity.ipp),
                   .age_class = static_cast<AgeClass>(memos.text(last)[0] - '0'),
                   .record = hl7::seal_or(now, {}),
                   .stay = stay_of(merged[0])};
}

}  // namespace vigie::hospital
