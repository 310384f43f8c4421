// Plans the messages that say what became of an order: cancelled, on hold, scheduled, started or
// complete. A part of plan().
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "nodes/hospital/plan/exam_changes.hpp"
#include "nodes/hospital/plan/order_matches.hpp"
#include "nodes/hospital/plan/order_requests.hpp"

namespace vigie::hospital {

/// Set if the whole message is refused.
using Refused = std::optional<hl7::Refusal>;

/// Orders are named by their position in the message. The arguments must outlive it.
class OrderNotices {
 public:
  OrderNotices(const OrderMatches& orders, const OrderRequests& requests, ExamChanges& changes)
      : around_(orders.around()), orders_(orders), requests_(requests), changes_(changes) {}

  Refused cancel(std::size_t i);
  Refused status(std::size_t i);
  Refused acquisition(std::size_t i);
  Refused announce(std::size_t i);
  void complete_new_order(std::size_t i);
  /// Merges what a notice adds to its exam, and shares its context with the order's other exams.
  void merge_notice(std::size_t i, const std::string& sealed);
  void share_context(std::size_t i);
  /// As Plan::final_refusal.
  const Refused& final_refusal() const { return final_refusal_; }

 private:
  ExamRef exam_ref(std::size_t i) const;
  /// Leaves the exam as it is. @return no refusal.
  Refused leave(ExamId exam);
  void add_cancels(std::size_t i);
  bool outlives_cancel(std::size_t i, const Exam& exam);
  void acquisition_started(std::size_t i);
  void acquisition_complete(std::size_t i);

  const Surroundings& around_;
  const OrderMatches& orders_;
  const OrderRequests& requests_;
  ExamChanges& changes_;
  Refused final_refusal_;
};

}  // namespace vigie::hospital
