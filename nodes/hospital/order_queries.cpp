// Under which keys an order's exam may be, whoever else has its number.
#include <algorithm>
#include <utility>

#include "messages/hl7/orders/ins.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/order_plan.hpp"

namespace vigie::hospital {

std::vector<ExamQuery> queries_for(const hl7::Order& order, std::string_view federation) {
  if (order.action == hl7::Action::nothing) return {};
  const ExamQuery renumbered{
      {{}, {order.request.key.legal_entity, {}, {}}, {}}, {}, false, order.patient_number};
  ExamQuery by_ins = renumbered;
  by_ins.sealed_has = hl7::ins_number(hl7::unsealed(order.request.sealed));
  if (hl7::is_about_patient(order.action)) {
    if (!order.request.patient_key) return {by_ins};
    std::vector<ExamQuery> theirs = {{{}, order.request.patient_key}, renumbered};
    if (!by_ins.sealed_has.empty()) theirs.push_back(by_ins);
    const auto add = [&](const std::string& number) {
      const PatientKey key = patient_key(federation, order.request.key.legal_entity, number);
      const bool is_new = std::none_of(theirs.begin(), theirs.end(), [&](const ExamQuery& other) {
        return other.patient == key;
      });
      if (key && is_new) theirs.push_back({{}, key});
    };
    add(order.prior_patient_number);
    for (const hl7::PatientNumber& one : order.numbers) add(one.number);
    return theirs;
  }
  const auto by = [](OrderKey key) { return ExamQuery{{{}, std::move(key), {}}, {}}; };
  std::vector<ExamQuery> all;
  for (const OrderKey& key : {order.request.key, hl7::key_of_patient(order)}) {
    const OrderKey number = hl7::order_of_part(key);
    all.push_back(by(number));
    if (key != number) all.push_back(by(key));
    for (const OrderKey& part : hl7::keys_of_part(number, order.request)) all.push_back(by(part));
  }
  if (order.keyed_by_filler) all.push_back(by(order.filler));
  // A patient without a number has no other way to the further procedures under the order's.
  const PatientKey& patient = order.request.patient_key;
  all.push_back(patient ? ExamQuery{{}, patient}
                        : ExamQuery{{{}, order.request.key, {}}, {}, true});
  if (patient) all.push_back(renumbered);
  if (!by_ins.sealed_has.empty()) all.push_back(by_ins);
  return all;
}

}  // namespace vigie::hospital
