// The implementation of plan(): one function for each kind of order. order_plan.cpp has new orders,
// changes and patient updates; plan_cancels.cpp and plan_statuses.cpp have the rest.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "nodes/hospital/plan/exam_changes.hpp"
#include "nodes/hospital/plan/order_matches.hpp"
#include "nodes/hospital/plan/order_requests.hpp"

namespace vigie::hospital {

class Planner {
 public:
  Planner(const std::vector<Looked>& orders, const Surroundings& around);
  std::variant<Plan, hl7::Refusal> run();

 private:
  /// Set if the whole message is refused.
  using Refused = std::optional<hl7::Refusal>;

  // order_plan.cpp
  Refused plan_order(std::size_t i);
  bool creates_request(std::size_t i) const;
  void submit(std::size_t i, ExamFlag mark);
  Refused amend(std::size_t i);
  Refused update_patient(std::size_t i);
  void share_context(std::size_t i);
  void share_hazards(std::size_t i);
  ExamRef exam_ref(std::size_t i) const;
  /// Leaves the exam as it is. @return no refusal.
  Refused leave(ExamId exam);

  // plan_cancels.cpp
  Refused cancel(std::size_t i);
  void add_cancels(std::size_t i);
  bool outlives_cancel(std::size_t i, const Exam& exam);

  // plan_statuses.cpp
  Refused hold(std::size_t i);
  Refused status(std::size_t i);
  Refused acquisition(std::size_t i);
  void acquisition_started(std::size_t i);
  void acquisition_complete(std::size_t i);
  Refused announce(std::size_t i);
  /// Merges what a notice adds to its exam, and shares its context with the order's other exams.
  void merge_notice(std::size_t i, const std::string& sealed);
  void merge_notice_into_own(std::size_t i, const std::string& sealed);
  bool adds_to_exam(std::size_t i) const;

  const Surroundings& around_;
  OrderMatches orders_;
  OrderRequests requests_;
  ExamChanges changes_;
  Refused final_refusal_;
};

}  // namespace vigie::hospital
