#include "nodes/hospital/plan/order_matches.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/room/rules/context.hpp"
#include "messages/hl7/orders/provenance.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/assess.hpp"
#include "nodes/hospital/plan/order_plan.hpp"
#include "nodes/hospital/plan/patient_match.hpp"

namespace vigie::hospital {
namespace {

void add_exam_once(std::vector<Exam>& list, const Exam& exam) {
  if (!std::ranges::contains(list, exam.id, &Exam::id)) list.push_back(exam);
}

/// Every key under which the order's exam may be stored, also if other patients have its number.
std::vector<ExamQuery> queries_for(const hl7::Order& order, std::string_view federation) {
  if (order.action == hl7::Action::nothing) return {};
  const ExamQuery renumbered{
      {{}, {order.request.key.legal_entity, {}, {}}, {}}, {}, false, order.patient_number};
  ExamQuery by_ins = renumbered;
  by_ins.sealed_has = hl7::ins_number(hl7::unsealed(order.request.sealed));
  if (hl7::is_about_patient(order.action)) {
    if (!order.request.patient_key && order.prior.pid.empty()) return {by_ins};
    std::vector<ExamQuery> theirs;
    if (order.request.patient_key) theirs = {{{}, order.request.patient_key}, renumbered};
    const bool lacks_prior_number =
        !order.prior.pid.empty() && order.prior_patient_number.empty() && !order.changes_only_ins;
    if (const std::string ins = hl7::ins_number(order.prior); !ins.empty())
      theirs.push_back({renumbered.ref, {}, lacks_prior_number || !order.request.patient_key, ins});
    if (!by_ins.sealed_has.empty()) theirs.push_back(by_ins);
    const auto add = [&](const std::string& number) {
      const PatientKey key = patient_key(federation, order.request.key.legal_entity, number);
      const bool is_new = std::none_of(theirs.begin(), theirs.end(), [&](const ExamQuery& other) {
        return other.patient == key;
      });
      if (key && is_new) theirs.push_back({{}, key});
    };
    for (const std::string& stay : stays_named_in(order)) {  // finds orders that have only an INS
      theirs.push_back(
          {renumbered.ref, {}, lacks_prior_number, lacks_prior_number ? '|' + stay : stay});
    }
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

std::vector<OrderCandidates> OrderQueries::by_order(
    const std::vector<std::vector<Exam>>& found) const {
  std::vector<OrderCandidates> candidates;
  for (const hl7::Order& order : orders_) candidates.push_back({&order, {}});
  for (std::size_t i = 0; i < queries_.size(); ++i) {
    OrderCandidates& one = candidates[order_of_query_[i]];
    const bool is_text_search = !queries_[i].sealed_has.empty();
    for (const Exam& exam : found[i]) {
      if (is_text_search && had_number_of(exam, *one.order)) {
        add_exam_once(one.renumbered, exam);
        if (!hl7::is_about_patient(one.order->action)) add_exam_once(one.exams, exam);
      } else if (!is_text_search || is_found_by_ins(exam, *one.order) ||
                 is_known_by_stay(exam, *one.order) ||
                 match_prior(*one.order, exam) != identity::Match::other) {
        add_exam_once(one.exams, exam);
      }
    }
  }
  for (OrderCandidates& one : candidates) {
    one.successor = successor_in(one.renumbered, *one.order);
  }
  return candidates;
}

OrderMatches::OrderMatches(const std::vector<OrderCandidates>& orders, const Surroundings& around)
    : orders_(orders), around_(around) {
  for (const OrderCandidates& one : orders_) {
    hl7::Match& found = matches_.emplace_back();
    if (around_.source == OrderSource::feed) {
      found = hl7::match(*one.order, one.exams, around_.time);
    } else if (!one.exams.empty()) {
      found.exam = &one.exams.front();
    }
  }
  // Two procedures under one number do not become one exam: it stays with the one that it names.
  for (std::size_t i = 0; i < size(); ++i) {
    if (order(i).request.procedure.empty() && order(i).action != hl7::Action::submit) continue;
    for (std::size_t other = 0; exam(i) && other < size(); ++other) {
      if (has_better_claim(other, i)) siblings_[i] = std::exchange(matches_[i].exam, nullptr)->id;
    }
  }
}

bool OrderMatches::has_better_claim(std::size_t other, std::size_t i) const {
  if (other == i || !exam(other) || exam(other)->id != exam(i)->id) return false;
  const int own = match(i).nearness, theirs = match(other).nearness;
  const hl7::Order &later = order(i), &before = order(other);
  const bool are_two = hl7::is_under(later.request.key, before.request.key) ||
                       hl7::are_two(later.request, before.request);
  const bool is_second =
      other < i && later.states_order && later.action == before.action && are_two;
  return theirs > own || (theirs == own && is_second);
}

ExamId OrderMatches::sibling(std::size_t i) const {
  const auto at = siblings_.find(i);
  return at == siblings_.end() ? ExamId{} : at->second;
}

bool OrderMatches::is_known_message(std::size_t i) const {
  const hl7::Order& sent = order(i);
  const Exam* known = exam(i);
  if (!known || sent.message_id.empty() || known->message_id != sent.message_id) return false;
  return room::is_another(known->request.patient_key, sent.request.patient_key) ||
         (known->state == ExamState::cancelled && !differs(i));
}

bool OrderMatches::differs(std::size_t i) const {
  const Request merged = revised(exam(i)->request, order(i).request, {});
  const Assessment change = assess(*exam(i), merged, around_.directory);
  return change.impact > Impact::quiet || change.has_new_text;
}

bool OrderMatches::is_overtaken(std::size_t i, const Exam& known) const {
  return lateness_of(order(i), known.request, around_.time).order;
}

bool OrderMatches::is_ordered_again(std::size_t i) const {
  const hl7::Order& sent = order(i);
  const Exam* known = exam(i);
  if (!known || !is_ended(*known) || !sent.can_be_request) return false;
  const bool was_cancelled = is_cancelled_by_hospital(*known);
  if (sent.action == hl7::Action::release || (was_cancelled && is_overtaken(i, *known))) {
    return false;
  }
  return !hl7::is_merged_message(sent, hl7::unsealed(known->request.sealed)) &&
         (was_cancelled || differs(i));
}

}  // namespace vigie::hospital
