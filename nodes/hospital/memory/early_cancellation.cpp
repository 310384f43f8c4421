#include "nodes/hospital/memory/early_cancellation.hpp"

#include <algorithm>
#include <type_traits>
#include <utility>

#include "messages/hl7/orders/match.hpp"
#include "nodes/hospital/memory/patient_records.hpp"

namespace vigie::hospital {
namespace {

EarlyCancellation effect_of(const hl7::Sealed& cancellation, const hl7::Order& order,
                            const hl7::TimeReference& time) {
  const hl7::Sealed ordered = hl7::unsealed(order.request.sealed);
  const std::string& number = order.request.key.number;
  if (!hl7::may_change_order(patient_of(cancellation, number), patient_of(ordered, number))) {
    return EarlyCancellation::none;
  }
  const bool is_same_sender = cancellation.sending_application == ordered.sending_application &&
                              cancellation.sending_facility == ordered.sending_facility;
  if (!is_same_sender) return EarlyCancellation::doubtful;
  if (hl7::is_older(cancellation.order_time, order.time, time)) return EarlyCancellation::none;
  const auto fits = [](const auto& incoming, const auto& known) {
    return incoming == std::remove_cvref_t<decltype(incoming)>{} || incoming == known;
  };
  const bool is_same_order = fits(cancellation.orc2, ordered.orc2) &&
                             fits(cancellation.obr18, ordered.obr18) &&
                             fits(cancellation.procedure, ordered.procedure) &&
                             fits(cancellation.version.side, ordered.version.side);
  const bool is_certain = is_same_order && order.states_order && !order.request.images_complete &&
                          hl7::is_older(order.time, cancellation.order_time, time);
  return is_certain ? EarlyCancellation::certain : EarlyCancellation::doubtful;
}

}  // namespace

std::vector<MemoKey> cancellation_keys(const hl7::Order& order) {
  std::vector<MemoKey> keys;
  const auto add = [&](const std::string& number) {
    keys.push_back(memo_key(order.request.establishment, MemoKind::cancellation, number));
  };
  if (!order.keyed_by_filler) add("placer\n" + order.request.key.number);
  if (order.keyed_by_filler || !order.filler.number.empty()) add("filler\n" + order.filler.number);
  return keys;
}

void remember_cancellation(MemoSet& memos, const hl7::Order& cancellation) {
  const hl7::Sealed incoming = hl7::unsealed(cancellation.request.sealed);
  hl7::Sealed record = identity_record(incoming);
  using hl7::Sealed;
  for (const auto part : {&Sealed::sending_application, &Sealed::sending_facility, &Sealed::orc2,
                          &Sealed::obr18, &Sealed::procedure}) {
    record.*part = incoming.*part;
  }
  record.version = incoming.version;
  record.order_time = cancellation.time;
  const MemoKey key = cancellation_keys(cancellation).front();
  std::vector<hl7::Sealed> all = memos.payloads(key);
  all.push_back(std::move(record));
  memos.put(key, all);
}

EarlyCancellation early_cancellation_of(const MemoSet& memos, const hl7::Order& order,
                                        const hl7::TimeReference& time) {
  EarlyCancellation effect = EarlyCancellation::none;
  for (const MemoKey& key : cancellation_keys(order)) {
    for (const hl7::Sealed& one : memos.payloads(key)) {
      effect = std::max(effect, effect_of(one, order, time));
    }
  }
  return effect;
}

}  // namespace vigie::hospital
