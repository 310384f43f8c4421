// Planner: notices about an order's progress (on hold, scheduled, started, complete).
#include <utility>

#include "actors/core/room/levels.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/exam_progress.hpp"
#include "nodes/hospital/plan/order_notices.hpp"
#include "nodes/hospital/plan/planner.hpp"
#include "nodes/hospital/refusals.hpp"

namespace vigie::hospital {

/// A notice about an order that the room does not have.
Planner::Refused Planner::announce(std::size_t i) {
  if (orders_.match(i).another && hl7::names_nobody(orders_.order(i))) {
    return hl7::Refusal{hl7::ErrorCode::required_field,
                        {"PID", 1, 3},
                        "Plusieurs patients ont ce numéro de demande : dire lequel"};
  }
  if (!around_.is_sure) return refusal_of(Errc::unknown_key_order);
  if (auto listed = requests_.announcement(i)) {
    changes_.add(orders_.order(i), std::move(*listed));
    return {};
  }
  if (const ExamId sibling = orders_.sibling(i)) return leave(sibling);
  return refusal_of(Errc::unknown_key_order);
}

Planner::Refused Planner::hold(std::size_t i) {
  const Exam* exam = orders_.exam(i);
  if (!exam) return requests_.submitted(i) ? std::nullopt : announce(i);
  if (hl7::is_over(exam->state)) return leave(exam->id);
  merge_notice(i, orders_.order(i).request.sealed);
  return {};
}

/// A status brings the numbers that an exam gets once it is scheduled, which its report must name.
Planner::Refused Planner::status(std::size_t i) {
  const Exam* exam = orders_.exam(i);
  if (!exam) return requests_.submitted(i) ? std::nullopt : announce(i);
  if (adds_to_exam(i)) {
    merge_notice_into_own(i, orders_.order(i).request.sealed);
  } else {
    changes_.leave(exam->id);
  }
  share_context(i);
  return {};
}

Planner::Refused Planner::acquisition(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Exam* exam = orders_.exam(i);
  const bool is_complete = order.action == hl7::Action::acquisition_complete;
  if (exam && is_complete && is_cancelled_by_hospital(*exam) &&
      room::levels::knows_announced(around_.level)) {
    if (order.can_be_request) return announce(i);
    changes_.add(order, requests_.performed_anyway(i, *exam));
    return {};
  }
  if (exam && (has_left(*exam) || is_ended(*exam))) return leave(exam->id);
  if (!exam && !requests_.submitted(i)) {
    Refused refusal = announce(i);
    const bool is_alone = orders_.size() == 1 || orders_.match(i).another;
    if (!refusal || is_alone || !around_.is_sure) return refusal;
    final_refusal_ = std::move(refusal);  // the message's other exams must not wait for this one
    return {};
  }
  if (exam) changes_.follow_hold(order, *exam, false);
  is_complete ? acquisition_complete(i) : acquisition_started(i);
  return {};
}

void Planner::acquisition_started(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Exam* exam = orders_.exam(i);
  if (exam && is_unregulated(*exam)) {
    return merge_notice(
        i, noted(order.request.sealed, {"begun", "examen commencé avant la régulation"}));
  }
  if (exam && adds_to_exam(i)) merge_notice_into_own(i, order.request.sealed);
  if (exam) share_context(i);
  changes_.add(order, AcquisitionStarted{exam_ref(i)});
  for (const Exam* part : orders_.match(i).parts) {
    changes_.add(order, AcquisitionStarted{{part->id, part->request.key, {}}});
  }
}

void Planner::acquisition_complete(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Request& said = order.request;
  if (const Exam* exam = orders_.exam(i)) {
    const std::string sealed =
        is_early(*exam) ? noted(said.sealed, {"begun", "examen réalisé avant la régulation"})
                        : said.sealed;
    if (hl7::are_two(exam->request, said) ||
        tells_more(changes_.request_in(*exam).sealed, sealed)) {
      merge_notice_into_own(i, sealed);
    }
  }
  share_context(i);
  changes_.add(order, AcquisitionComplete{exam_ref(i), said.accessions, said.studies, 0, false});
  for (const Exam* part : orders_.match(i).parts) {
    changes_.add(order, AcquisitionComplete{{part->id, part->request.key, {}}, {}, {}, 0, false});
  }
}

bool Planner::adds_to_exam(std::size_t i) const {
  const Exam& exam = *orders_.exam(i);
  return !hl7::is_over(exam.state) &&
         tells_more(changes_.request_in(exam).sealed, orders_.order(i).request.sealed);
}

void Planner::merge_notice(std::size_t i, const std::string& sealed) {
  merge_notice_into_own(i, sealed);
  share_context(i);
}

void Planner::merge_notice_into_own(std::size_t i, const std::string& sealed) {
  const hl7::Order& order = orders_.order(i);
  const Exam& exam = *orders_.exam(i);
  if (hl7::is_over(exam.state)) return;  // another exam may have its number by now
  const Request& known = changes_.request_in(exam);
  Request request = requests_.request_of(i, {});
  const bool is_other = !order.states_order && contradicts_order(order, known, request);
  request.sealed = is_other ? without_procedure(sealed, known.side) : sealed;
  // A further notice about an announced exam does not order it.
  if (has(exam.flags, ExamFlag::announced)) request.flags = request.flags | ExamFlag::announced;
  changes_.change(order, exam, changes_.merged(exam, order, std::move(request)));
}

}  // namespace vigie::hospital
