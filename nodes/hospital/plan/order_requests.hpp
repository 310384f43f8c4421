// Builds the Request for an order of a message: its key, its patient, and the context that it
// inherits from other exams. Collects the message's new requests in one Submit. A part of plan().
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "nodes/hospital/plan/order_matches.hpp"
#include "nodes/hospital/plan/order_plan.hpp"

namespace vigie::hospital {

class OrderRequests {
 public:
  explicit OrderRequests(const OrderMatches& orders) : orders_(orders) {}

  /// The order's request, under a key that no other patient's open exam has.
  /// @param mark Added to its flags if another patient's exam has the order's number.
  Request request_of(std::size_t i, ExamFlag mark) const;
  /// request_of(), with the context of the order that it replaces or revives.
  Request new_request(std::size_t i, ExamFlag mark) const;
  /// A note for the regulator that names both patients with the order's number.
  hl7::ContextItem two_patients_note(std::size_t i) const;

  /// Lists an exam that was reported but never ordered, for a regulator to take up. Nothing if the
  /// feed's settings do not allow that.
  std::optional<Submit> announcement(std::size_t i) const;
  /// Lists an exam that was performed although it was cancelled, from the data of the cancelled
  /// one.
  Submit performed_anyway(std::size_t i, const Exam& cancelled) const;

  void add_to_submit(std::size_t i, Request request);
  const Submit& submit() const { return submit_; }
  /// The first order that was added. Only if there is one.
  const hl7::Order& first_submitted() const { return *first_submitted_; }
  /// The request in submit() that the order refers to; nullptr: none.
  const Request* submitted(std::size_t i) const;

 private:
  OrderKey key_for(std::size_t i) const;
  const Exam* exam_with_name(std::size_t i) const;
  ExamId wanted_exam(std::size_t i, const OrderKey& key) const;

  const OrderMatches& orders_;
  Submit submit_;
  const hl7::Order* first_submitted_ = nullptr;
};

/// `sealed`, of a new request, with the hazards of its patient's other open exams. For a local
/// room, whose lookups do not find the shared exams.
/// @param own The exam that the order is about; may be null.
std::string with_known_hazards(std::string sealed, const OrderCandidates& candidates,
                               const Exam* own);

}  // namespace vigie::hospital
