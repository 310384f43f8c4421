#include "nodes/hospital/memory/order_lookups.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "actors/core/room/exam_lookup.hpp"
#include "messages/hl7/orders/same_patient.hpp"
#include "messages/types/limits.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/memory/early_cancellation.hpp"
#include "nodes/hospital/memory/merges.hpp"
#include "nodes/hospital/memory/patient_records.hpp"

namespace vigie::hospital {

OrderLookups::OrderLookups(const std::vector<hl7::Order>& orders, std::string federation,
                           OrderSource source)
    : orders_(orders), federation_(std::move(federation)) {
  if (source == OrderSource::feed) {
    queries_ = of_feed_.emplace(orders, federation_).all();
  } else {
    for (const hl7::Order& order : orders) queries_.push_back({{{}, order.request.key}, {}});
  }
  for (const hl7::Order& order : orders) {
    if (order.action == hl7::Action::nothing) continue;
    add_patient(order.request.establishment, hl7::unsealed(order.request.sealed));
    if (hl7::is_about_patient(order.action)) {
      hl7::Sealed before;
      before.identity.ipp = order.prior_patient_number;
      add_patient(order.request.establishment, before);
    } else {
      for (const MemoKey& key : cancellation_keys(order)) add_key(key);
    }
  }
}

void OrderLookups::add_query(const ExamQuery& query) {
  const bool is_new = std::ranges::count(queries_, query) == 0;
  if (is_new && queries_.size() < limits::batch_lookups_count) queries_.push_back(query);
}

void OrderLookups::add_key(const MemoKey& key) {
  const bool is_new = std::ranges::count(keys_, key) == 0;
  if (is_new && keys_.size() < limits::batch_lookups_count) keys_.push_back(key);
}

void OrderLookups::add_patient(EstablishmentId hospital, const hl7::Sealed& patient) {
  const auto order = std::ranges::find(
      orders_, hospital, [](const hl7::Order& one) { return one.request.establishment; });
  if (order == orders_.end()) return;
  for (const std::string& identifier : identifiers_of(patient)) {
    add_key(memo_key(hospital, MemoKind::patient, identifier));
    add_key(memo_key(hospital, MemoKind::alias, identifier));
  }
  if (const auto key = namesakes_key(hospital, patient.identity)) add_key(*key);
  const LegalEntityId entity = order->request.key.legal_entity;
  if (const std::string ins = hl7::ins_number(patient); !ins.empty()) {
    add_query({{{}, {entity, {}, {}}}, {}, false, ins});  // exams without a patient number
  }
  const std::string& number = patient.identity.ipp;
  if (number.empty()) return;
  add_key(memo_key(hospital, MemoKind::merge, number));
  for (const std::string_view form :
       {std::string_view(number), hl7::without_leading_zeros(number)}) {
    if (const PatientKey key = patient_key(federation_, entity, form)) add_query({{}, key});
  }
}

void OrderLookups::take_exams(std::vector<std::vector<Exam>> found) {
  found_ = std::move(found);
  for (const Exam* exam : exams()) {
    add_patient(exam->request.establishment, hl7::unsealed(exam->request.sealed));
  }
}

bool OrderLookups::take_memos(std::vector<Memo> found) {
  memos_ = std::move(found);
  const std::size_t recalled = keys_.size();
  const bool needs_namesakes = std::ranges::any_of(
      orders_, [](const hl7::Order& one) { return one.patient_number.empty(); });
  for (const Memo& memo : memos_) {
    for (const std::string& payload : memo.payloads) {
      const hl7::Sealed patient = hl7::unsealed(payload);
      if (needs_namesakes || memo.key != namesakes_key(memo.key.hospital, patient.identity))
        add_patient(memo.key.hospital, patient);
    }
  }
  return keys_.size() > recalled || queries_.size() > found_.size();
}

std::vector<const Exam*> OrderLookups::exams() const {
  std::vector<const Exam*> all;
  std::set<ExamId> seen;
  for (const std::vector<Exam>& list : found_) {
    for (const Exam& exam : list) {
      if (seen.insert(exam.id).second) all.push_back(&exam);
    }
  }
  return all;
}

std::vector<Looked> OrderLookups::by_order() const {
  std::vector<Looked> looked = of_feed_ ? of_feed_->by_order(found_) : std::vector<Looked>();
  for (std::size_t i = looked.size(); i < orders_.size(); ++i)
    looked.push_back({&orders_[i], found_[i]});
  const MemoSet memos(memos_);
  for (Looked& one : looked) {
    const hl7::Order& order = *one.order;
    if (auto successor = successor_of(memos, order, federation_)) {
      if (!one.successor) one.successor = successor;
      one.successor->visit = successor->visit;
    }
    if (!hl7::is_about_patient(order.action) || order.request.patient_key) continue;
    for (const Exam* exam : exams()) {  // an alias has led from the INS to these
      const bool is_new = std::ranges::count(one.exams, exam->id, &Exam::id) == 0;
      if (is_new && shares_ins(exam->request, order.request)) one.exams.push_back(*exam);
    }
  }
  return looked;
}

Batch OrderLookups::guard(std::size_t queries_count) const {
  Batch batch;
  std::vector<std::vector<Exam>> results;
  for (std::size_t i = 0; i < queries_count; ++i) {
    if (std::ranges::count(batch.lookups, queries_[i]) > 0) continue;
    batch.lookups.push_back(queries_[i]);
    results.push_back(found_[i]);
  }
  batch.found = room::fingerprint(results);
  for (const MemoKey& key : keys_) {
    const auto memo = std::ranges::find(memos_, key, &Memo::key);
    batch.memos.push_back({key, memo == memos_.end() ? LogIndex{} : memo->revision});
  }
  return batch;
}

}  // namespace vigie::hospital
