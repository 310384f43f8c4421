#include "nodes/hospital/plan/order_queries.hpp"

#include <algorithm>
#include <utility>

#include "messages/hl7/orders/ins.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/plan/patient_match.hpp"

namespace vigie::hospital {
namespace {

void add_exam_once(std::vector<Exam>& list, const Exam& exam) {
  if (std::ranges::find(list, exam.id, &Exam::id) == list.end()) list.push_back(exam);
}

/// Every key under which the order's exam may be stored, also if other patients have its number.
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

}  // namespace

OrderQueries::OrderQueries(const std::vector<hl7::Order>& orders, std::string_view federation)
    : orders_(orders) {
  for (std::size_t i = 0; i < orders.size(); ++i) {
    for (ExamQuery& query : queries_for(orders[i], federation)) {
      queries_.push_back(std::move(query));
      order_of_query_.push_back(i);
    }
  }
}

std::vector<Looked> OrderQueries::by_order(const std::vector<std::vector<Exam>>& found,
                                           const MergedPatients* merges) const {
  std::vector<Looked> looked;
  for (const hl7::Order& order : orders_) looked.push_back({&order, {}});
  for (std::size_t i = 0; i < queries_.size(); ++i) {
    Looked& one = looked[order_of_query_[i]];
    const bool is_text_search = !queries_[i].sealed_has.empty();
    for (const Exam& exam : found[i]) {
      if (is_text_search && had_number_of(exam, *one.order)) {
        add_exam_once(one.renumbered, exam);
        if (!hl7::is_about_patient(one.order->action)) add_exam_once(one.exams, exam);
      } else if (!is_text_search || shares_ins(exam.request, one.order->request)) {
        add_exam_once(one.exams, exam);
      }
    }
  }
  for (Looked& one : looked) {
    one.successor = successor_in(one.renumbered, *one.order);
    if (!one.successor && merges) one.successor = merges->successor_of(*one.order);
  }
  return looked;
}

}  // namespace vigie::hospital
