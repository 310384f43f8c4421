#include "nodes/hospital/memory/order_lookups.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "actors/core/room/exam_lookup.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/node/sealed_marks.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/memory/early_cancellation.hpp"
#include "nodes/hospital/memory/merges.hpp"
#include "nodes/hospital/memory/patient_records.hpp"

namespace vigie::hospital {
namespace {

bool is_numbered_apart(const hl7::Order& order, std::string_view payload) {
  const auto incoming = identity::patient_of({}, order.request.sealed),
             known = identity::patient_of({}, payload);
  return compare_numbers(incoming, known) == identity::Numbers::different &&
         identity::compare_for_hazards(incoming, known) == identity::Match::other;
}

}  // namespace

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
    const hl7::Sealed incoming = hl7::unsealed(order.request.sealed);
    const bool brings_hazard = has_hazard(facts_in(incoming), incoming);
    seeks_numbered_ = seeks_numbered_ || brings_hazard || order.patient_number.empty();
    seeks_numbered_ |= order.action == hl7::Action::amend_identity;
    may_bring_hazard_ = may_bring_hazard_ || hl7::is_about_patient(order.action) || brings_hazard;
    add_key(lost_history_key(order.request.establishment));
    add_patient(order.request.establishment, incoming);
    if (hl7::is_about_patient(order.action)) {
      add_patient(order.request.establishment, order.prior);
    } else {
      for (const MemoKey& key : cancellation_keys(order)) add_key(key);
    }
  }
}

void OrderLookups::add_query(const ExamQuery& query) {
  const bool is_new = !std::ranges::contains(queries_, query);
  if (is_new && queries_.size() < limits::batch_lookups_count) queries_.push_back(query);
}

void OrderLookups::add_key(const MemoKey& key) {
  const bool is_new = !std::ranges::contains(keys_, key);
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
  const LegalEntityId entity = order->request.key.legal_entity;
  for (const MemoKey& key : name_keys(hospital, patient)) {
    add_key(key);
    add_key({hospital, MemoKind::patient, key.subject});
    const std::string born =
        std::string(birth_date_mark) + patient.identity.birth_date.substr(0, 8);
    if (may_bring_hazard_) add_query({{{}, {entity, {}, {}}}, {}, seeks_numbered_, born});
  }
  if (const std::string ins = hl7::ins_number(patient); !ins.empty()) {
    add_query({{{}, {entity, {}, {}}}, {}, false, ins});  // exams without a patient number
    add_key(memo_key(hospital, MemoKind::merge, ins));
  }
  const std::string& number = patient.identity.ipp;
  if (number.empty()) return;
  add_key(memo_key(hospital, MemoKind::merge, number));
  add_key(retired_key(hospital, number));
  for (const std::string_view form :
       {std::string_view(number), identity::without_leading_zeros(number)}) {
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
  for (const Memo& memo : memos_) {
    for (const std::string& payload : memo.payloads) {
      const hl7::Sealed patient = hl7::unsealed(payload);
      const auto may_be_theirs = [&](const hl7::Order& order) {
        return match_prior(order, patient) != identity::Match::other ||
               !is_numbered_apart(order, payload);
      };
      if (std::ranges::any_of(orders_, may_be_theirs) ||
          !std::ranges::contains(name_keys(memo.key.hospital, patient), memo.key))
        add_patient(memo.key.hospital, patient);
    }
  }
  return keys_.size() > recalled || queries_.size() > found_.size();
}

std::vector<const Exam*> OrderLookups::exams() const {
  std::vector<const Exam*> all;
  std::set<ExamId> seen;
  const auto has_wanted_name = [&](const Request& request) {
    // Hundreds of patients can share a family name and a default birth date.
    const auto excludes_it = [&](const hl7::Order& order) {
      return order.prior.pid.empty() && is_numbered_apart(order, request.sealed);
    };
    if (std::ranges::all_of(orders_, excludes_it)) return false;
    const auto keys = name_keys(request.establishment, hl7::unsealed(request.sealed));
    return std::ranges::find_first_of(keys, keys_) != keys.end();
  };
  for (std::size_t i = 0; i < found_.size(); ++i) {
    for (const Exam& exam : found_[i]) {
      if (queries_[i].sealed_has.starts_with(birth_date_mark) && !has_wanted_name(exam.request))
        continue;
      if (seen.insert(exam.id).second) all.push_back(&exam);
    }
  }
  return all;
}

std::vector<OrderCandidates> OrderLookups::by_order() const {
  std::vector<OrderCandidates> candidates =
      of_feed_ ? of_feed_->by_order(found_) : std::vector<OrderCandidates>();
  for (std::size_t i = candidates.size(); i < orders_.size(); ++i)
    candidates.push_back({&orders_[i], found_[i]});
  const MemoSet memos(memos_);
  for (OrderCandidates& one : candidates) {
    const hl7::Order& order = *one.order;
    if (auto successor = successor_of(memos, order, federation_)) {
      if (!one.successor) one.successor = successor;
      one.successor->stay = successor->stay;
    }
    if (!hl7::is_about_patient(order.action)) continue;
    for (const Exam* exam : exams()) {  // an alias or a name has led to these
      const bool is_new = !std::ranges::contains(one.exams, exam->id, &Exam::id);
      const bool is_prior = match_prior(order, *exam) != identity::Match::other;
      if (is_new && (is_prior || (!order.request.patient_key && is_found_by_ins(*exam, order))))
        one.exams.push_back(*exam);
    }
  }
  return candidates;
}

Batch OrderLookups::guard(std::size_t queries_count) const {
  Batch batch;
  std::vector<std::vector<Exam>> results;
  for (std::size_t i = 0; i < queries_count; ++i) {
    if (std::ranges::contains(batch.lookups, queries_[i])) continue;
    batch.lookups.push_back(queries_[i]);
    results.push_back(found_[i]);
  }
  batch.found = room::fingerprint(results);
  for (const MemoKey& key : keys_) {
    if (key.kind == MemoKind::lost_history) continue;  // it changes with every eviction
    const auto memo = std::ranges::find(memos_, key, &Memo::key);
    batch.memos.push_back({key, memo == memos_.end() ? LogIndex{} : memo->revision});
  }
  return batch;
}

}  // namespace vigie::hospital
