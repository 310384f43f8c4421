// Decides which known exam each order of a message refers to. The first stage of plan().
#pragma once

#include <cstddef>
#include <map>
#include <string_view>
#include <vector>

#include "messages/hl7/orders/match.hpp"
#include "nodes/hospital/plan/order_plan.hpp"

namespace vigie::hospital {

/// The lookups for the orders of one message, and their results grouped by order.
class OrderQueries {
 public:
  /// @param orders Must outlive it and its results.
  OrderQueries(const std::vector<hl7::Order>& orders, std::string_view federation);

  const std::vector<ExamQuery>& all() const { return queries_; }
  /// @param found One list for each of all().
  std::vector<OrderCandidates> by_order(const std::vector<std::vector<Exam>>& found) const;

 private:
  const std::vector<hl7::Order>& orders_;
  std::vector<ExamQuery> queries_;
  std::vector<std::size_t> order_of_query_;
};

/// Orders are named by their position in the message. Both arguments must outlive it.
class OrderMatches {
 public:
  OrderMatches(const std::vector<OrderCandidates>& orders, const Surroundings& around);

  std::size_t size() const { return orders_.size(); }
  const std::vector<OrderCandidates>& all() const { return orders_; }
  const Surroundings& around() const { return around_; }
  const OrderCandidates& candidates(std::size_t i) const { return orders_[i]; }
  const hl7::Order& order(std::size_t i) const { return *orders_[i].order; }
  const hl7::Match& match(std::size_t i) const { return matches_[i]; }
  /// nullptr: the order refers to no known exam.
  const Exam* exam(std::size_t i) const { return matches_[i].exam; }
  /// The exam that has the order's number but belongs to another procedure of the message; 0: none.
  ExamId sibling(std::size_t i) const;

  /// The message that created the exam, sent again after the patient's record was corrected or the
  /// exam was cancelled. The room might not recognise it, and its patient data is outdated.
  bool is_known_message(std::size_t i) const;
  /// The order is older than the last message from the same system. Two systems' clocks are never
  /// compared.
  bool is_overtaken(std::size_t i, const Exam& exam) const;
  /// A change that orders an ended exam again: the hospital had cancelled it, or it is now another
  /// procedure (a CT instead of an ultrasound), or the message adds something ("annulé par
  /// erreur").
  bool is_ordered_again(std::size_t i) const;

 private:
  /// The order differs from its exam by more than wording.
  bool differs(std::size_t i) const;
  bool has_better_claim(std::size_t other, std::size_t i) const;

  const std::vector<OrderCandidates>& orders_;
  const Surroundings& around_;
  std::vector<hl7::Match> matches_;
  std::map<std::size_t, ExamId> siblings_;
};

}  // namespace vigie::hospital
