#include "nodes/hospital/plan/order_plan.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/room/levels.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/limits.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/exam_progress.hpp"
#include "nodes/hospital/plan/patient_updates.hpp"
#include "nodes/hospital/plan/planner.hpp"
#include "nodes/hospital/plan/shared_context.hpp"
#include "nodes/hospital/refusals.hpp"
#include "nodes/hospital/revision.hpp"

namespace vigie::hospital {
namespace {

bool is_newer_version(const hl7::Order& order, const Exam& exam, const Surroundings& around) {
  return room::levels::ignores_sealed_trailer(around.level) &&
         order.message_id != exam.message_id &&
         hl7::is_older(hl7::unsealed(exam.request.sealed).order_time, order.time, around.time);
}

}  // namespace

std::variant<Plan, hl7::Refusal> plan(const std::vector<Looked>& orders,
                                      const Surroundings& around) {
  return Planner{orders, around}.run();
}

Planner::Planner(const std::vector<Looked>& orders, const Surroundings& around)
    : around_(around),
      orders_(orders, around),
      requests_(orders_),
      changes_(around, orders.front().order->message_id) {}

std::variant<Plan, hl7::Refusal> Planner::run() {
  for (std::size_t i = 0; i < orders_.size(); ++i) {
    if (orders_.order(i).action != hl7::Action::submit) continue;
    orders_.is_known_message(i) ? changes_.leave(orders_.exam(i)->id) : submit(i, {});
  }
  // Other orders of the message may refer to the requests that these create.
  for (const bool creates : {true, false}) {
    for (std::size_t i = 0; i < orders_.size(); ++i) {
      if (creates_request(i) != creates) continue;
      if (Refused refusal = plan_order(i)) return *std::move(refusal);
    }
  }
  for (std::size_t i = 0; i < orders_.size(); ++i) share_hazards(i);
  const Submit& all_new = requests_.submit();
  std::size_t sealed_bytes = 0;
  for (const Request& request : all_new.requests) sealed_bytes += request.sealed.size();
  if (sealed_bytes > limits::submit_sealed_bytes) return refusal_of(Errc::too_large);
  Plan result = changes_.take();
  if (!all_new.requests.empty()) {
    result.steps.insert(result.steps.begin(), Step{all_new, &requests_.first_submitted()});
  }
  result.final_refusal = std::move(final_refusal_);
  return result;
}

/// A change or release of an unknown order counts as that order.
bool Planner::creates_request(std::size_t i) const {
  const hl7::Action action = orders_.order(i).action;
  return (action == hl7::Action::amend && (!orders_.exam(i) || orders_.is_ordered_again(i))) ||
         (action == hl7::Action::release && !orders_.exam(i));
}

Planner::Refused Planner::plan_order(std::size_t i) {
  switch (orders_.order(i).action) {
    case hl7::Action::amend_identity:
    case hl7::Action::update_context:
      return update_patient(i);
    case hl7::Action::amend:
    case hl7::Action::release:
      return amend(i);
    case hl7::Action::hold:
      return hold(i);
    case hl7::Action::cancel:
      return cancel(i);
    case hl7::Action::acquisition_started:
    case hl7::Action::acquisition_complete:
      return acquisition(i);
    case hl7::Action::status:
      return status(i);
    case hl7::Action::submit:
    case hl7::Action::nothing:
      break;
  }
  return {};
}

Planner::Refused Planner::leave(ExamId exam) {
  changes_.leave(exam);
  return {};
}

ExamRef Planner::exam_ref(std::size_t i) const {
  if (const Exam* exam = orders_.exam(i)) return {exam->id, exam->request.key, {}};
  return {{}, requests_.submitted(i)->key, {}};
}

/// The request is first sent unmerged, so that the room can recognise a message that it already
/// has. It is merged into its exam once the room has called it news, or if it is a newer version.
void Planner::submit(std::size_t i, ExamFlag mark) {
  const hl7::Order& order = orders_.order(i);
  Request request = requests_.new_request(i, mark);
  const Exam* exam = orders_.exam(i);
  const bool is_open = exam && !hl7::is_over(exam->state);
  if (is_open && (around_.is_news || is_newer_version(order, *exam, around_))) {
    request = changes_.merged(*exam, order, std::move(request));
    keep_phone_and_urgency(request, order, *exam);
    const bool drops_side = request.side == Side::none && exam->request.side != Side::none;
    if (!around_.is_news || drops_side || !changes_.has_news(*exam, request)) {
      return changes_.change(order, *exam, std::move(request));
    }
  }
  requests_.add_to_submit(i, std::move(request));
}

Planner::Refused Planner::amend(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Exam* exam = orders_.exam(i);
  if (orders_.is_ordered_again(i)) {
    submit(i, {});
  } else if (!exam) {
    if (const Request* in_message = requests_.submitted(i)) {
      Request request = requests_.request_of(i, {});
      request.key = in_message->key;
      changes_.add(order, Amend{revised(*in_message, std::move(request), {}), order.message_id});
      return {};
    }
    if (!order.can_be_request || !around_.is_sure) return refusal_of(Errc::unknown_key_order);
    submit(i, ExamFlag::other_patient);
  } else if (is_ended(*exam)) {
    changes_.leave(exam->id);
  } else if (has_left(*exam) && room::levels::knows_announced(around_.level)) {
    return announce(i);
  } else if (exam->state == ExamState::closed) {
    return refusal_of(Errc::wrong_state);
  } else if (order.action == hl7::Action::release && !has(exam->flags, ExamFlag::announced)) {
    merge_notice(i, order.request.sealed);
  } else {
    changes_.change(order, *exam, changes_.merged(*exam, order, requests_.request_of(i, {})));
    share_context(i);
  }
  return {};
}

Planner::Refused Planner::update_patient(std::size_t i) {
  const Looked& looked = orders_.looked(i);
  const hl7::Order& order = *looked.order;
  const bool is_identity = order.action == hl7::Action::amend_identity;
  if (is_identity && !order.request.patient_key && looked.exams.empty()) {  // its INS found nothing
    return hl7::Refusal{
        hl7::ErrorCode::required_field, {"PID", 1, 3}, "Identifiant patient (IPP) absent"};
  }
  for (const auto* list : {&looked.exams, &looked.renumbered}) {
    const bool is_current = list == &looked.exams;
    for (Exam exam : *list) {
      if (hl7::is_over(exam.state) || exam.parent) continue;
      if (!is_current && std::ranges::count(looked.exams, exam.id, &Exam::id) > 0) continue;
      exam.request = changes_.request_in(exam);
      auto request = is_current ? patient_update(order, exam, looked.exams, around_)
                                : context_update(order, exam, around_);
      if (request && (is_identity || changes_.has_news(exam, *request))) {
        changes_.change(order, exam, *std::move(request), true);
      }
    }
  }
  return {};
}

/// A message that fits several procedures of its order brings its context to each.
void Planner::share_context(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  for (const Exam* part : orders_.match(i).parts) {
    changes_.add_context(order, *part, context_only(order.request.sealed));
  }
}

/// Allergies, implants and precautions are the patient's, whichever order brings them.
void Planner::share_hazards(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const std::string hazards = patient_hazards(order.request.sealed);
  if (hazards.empty() || hl7::is_about_patient(order.action)) return;
  for (const Exam* exam : other_open_exams(orders_.looked(i), orders_.exam(i))) {
    const auto& submitted = requests_.submit().requests;
    if (std::ranges::count(submitted, exam->request.key, &Request::key) > 0) continue;
    changes_.add_hazards(order, *exam, hazards);
  }
}

}  // namespace vigie::hospital
