// Everything that is looked up for one message. An exam names a patient who has memos, and a memo
// names another number that has exams, so the caller alternates until nothing is new:
//
//   do take_exams(find(queries())); while (take_memos(recall(keys())));
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "nodes/hospital/plan/order_matches.hpp"

namespace vigie::hospital {

class OrderLookups {
 public:
  /// @param orders Must outlive it and its results.
  OrderLookups(const std::vector<hl7::Order>& orders, std::string federation, OrderSource source);

  const std::vector<ExamQuery>& queries() const { return queries_; }
  void take_exams(std::vector<std::vector<Exam>> found);
  const std::vector<MemoKey>& keys() const { return keys_; }
  /// @return true: there is more to look up.
  bool take_memos(std::vector<Memo> found);

  std::vector<OrderCandidates> by_order() const;
  /// Each once.
  std::vector<const Exam*> exams() const;
  const std::vector<Memo>& memos() const { return memos_; }
  /// A batch without steps, which the room refuses if a memo has changed since, or the result of
  /// one of the first `queries_count` queries. A client's come first: one for each order's exam.
  Batch guard(std::size_t queries_count) const;

 private:
  void add_query(const ExamQuery& query);
  void add_key(const MemoKey& key);
  void add_patient(EstablishmentId hospital, const hl7::Sealed& patient);

  const std::vector<hl7::Order>& orders_;
  std::string federation_;
  bool seeks_numbered_ = false;    ///< also by name: for a hazard, a new identity, or no number
  bool may_bring_hazard_ = false;  ///< so the exams of namesakes are needed
  std::optional<OrderQueries> of_feed_;
  std::vector<ExamQuery> queries_;
  std::vector<MemoKey> keys_;
  std::vector<std::vector<Exam>> found_;
  std::vector<Memo> memos_;
};

}  // namespace vigie::hospital
