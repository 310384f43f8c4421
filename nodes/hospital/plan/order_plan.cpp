// A plan is made from a copy of the room that may be outdated, and the room replaces an exam's
// whole payload without reading it. Each command therefore names what it was planned from
// (Submit::seen, Amend::seen). If that has changed, the room refuses the command and the caller
// plans again, so a race cannot erase an allergy.
//
// New requests are planned first, because other orders of the message may refer to them.
#include "nodes/hospital/plan/order_plan.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "messages/hl7/orders/provenance.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/node/sealed_marks.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/assess.hpp"
#include "nodes/hospital/plan/closed_exams.hpp"
#include "nodes/hospital/plan/exam_changes.hpp"
#include "nodes/hospital/plan/order_matches.hpp"
#include "nodes/hospital/plan/order_notices.hpp"
#include "nodes/hospital/plan/order_requests.hpp"
#include "nodes/hospital/plan/patient_updates.hpp"
#include "nodes/hospital/plan/unapplied_orders.hpp"
#include "nodes/hospital/refusals.hpp"

namespace vigie::hospital {
namespace {

bool is_newer_version(const hl7::Order& order, const Exam& exam, const Surroundings& around) {
  const hl7::Sealed known = hl7::unsealed(exam.request.sealed);
  return order.message_id != exam.message_id &&
         (!hl7::is_last_sender(order, known) ||
          hl7::is_older(known.order_time, order.time, around.time));
}

void assess_requests(const OrderMatches& orders, Submit& submit) {
  const Directory& directory = orders.around().directory;
  for (const Request& request : submit.requests) {
    const Exam* known = nullptr;
    for (const OrderCandidates& one : orders.all()) {
      for (const Exam& exam : one.exams) {
        if (!hl7::is_over(exam.state) && !exam.parent && exam.request.key == request.key)
          known = &exam;
      }
    }
    submit.assessments.push_back(known ? assess(*known, request, directory)
                                       : assess_new(request, directory));
  }
}

/// One function for each kind of order. Orders are named by their position in the message.
class Planner {
 public:
  explicit Planner(const OrderMatches& orders);
  std::variant<Plan, hl7::Refusal> run();

 private:
  Refused plan_order(std::size_t i);
  bool creates_request(std::size_t i) const;
  void submit(std::size_t i, ExamFlag mark);
  Refused submit_for_client(std::size_t i);
  Refused amend(std::size_t i);
  Refused update_patient(std::size_t i);

  const Surroundings& around_;
  const OrderMatches& orders_;
  OrderRequests requests_;
  ExamChanges changes_;
  OrderNotices notices_{orders_, requests_, changes_};
};

Planner::Planner(const OrderMatches& orders)
    : around_(orders.around()),
      orders_(orders),
      requests_(orders_),
      changes_(around_, orders.order(0).message_id) {}

std::variant<Plan, hl7::Refusal> Planner::run() {
  for (std::size_t i = 0; i < orders_.size(); ++i) {
    if (orders_.order(i).action != hl7::Action::submit) continue;
    if (around_.source == OrderSource::feed) {
      orders_.is_known_message(i) ? changes_.leave(orders_.exam(i)->id) : submit(i, {});
    } else if (Refused refusal = submit_for_client(i)) {
      return *std::move(refusal);
    }
  }
  // Other orders of the message may refer to the requests that these create.
  for (const bool creates : {true, false}) {
    for (std::size_t i = 0; i < orders_.size(); ++i) {
      if (creates_request(i) != creates) continue;
      if (Refused refusal = plan_order(i)) return *std::move(refusal);
    }
  }
  for (std::size_t i = 0; i < orders_.size(); ++i) warn_bypassed_exams(orders_, i, changes_);
  const Submit& all_new = requests_.submit();
  std::size_t sealed_bytes = 0;
  for (const Request& request : all_new.requests) sealed_bytes += request.sealed.size();
  if (sealed_bytes > limits::submit_sealed_bytes) return refusal_of(Errc::too_large);
  Plan result = changes_.take();
  if (!all_new.requests.empty()) {
    result.steps.insert(result.steps.begin(), Step{all_new, &requests_.first_submitted()});
  }
  result.final_refusal = notices_.final_refusal();
  return result;
}

/// A change or release of an unknown order counts as that order.
bool Planner::creates_request(std::size_t i) const {
  const hl7::Action action = orders_.order(i).action;
  return (action == hl7::Action::amend && (!orders_.exam(i) || orders_.is_ordered_again(i))) ||
         (action == hl7::Action::release && !orders_.exam(i));
}

Refused Planner::plan_order(std::size_t i) {
  if (plan_closed_exam(orders_, i, requests_, changes_)) return {};
  switch (orders_.order(i).action) {
    case hl7::Action::amend_identity:
    case hl7::Action::update_context:
      return update_patient(i);
    case hl7::Action::amend:
    case hl7::Action::release:
      return amend(i);
    case hl7::Action::cancel:
      return notices_.cancel(i);
    case hl7::Action::acquisition_started:
    case hl7::Action::acquisition_complete:
      return notices_.acquisition(i);
    case hl7::Action::hold:
    case hl7::Action::status:
      return notices_.status(i);
    case hl7::Action::submit:
      if (orders_.order(i).is_complete) notices_.complete_new_order(i);
      break;
    case hl7::Action::nothing:
      break;
  }
  return {};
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
    if (!around_.is_news || drops_side || request.patient_key != order.request.patient_key ||
        !changes_.has_news(*exam, request)) {
      changes_.change(order, *exam, std::move(request));
      return changes_.restore_leading_zeros(order, *exam);
    }
  }
  if (exam && !is_open) warn_of_ended_exam(order, *exam, request);
  requests_.add_to_submit(i, std::move(request));
}

/// A client's order is merged at once, because a user may be changing it back to its first version,
/// which the room would take for a duplicate.
Refused Planner::submit_for_client(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  Request request = order.request;
  if (const Exam* exam = orders_.exam(i)) {
    const Request& known = exam->request;
    if (compare_names(patient_of(known), patient_of(request)) == identity::Names::conflicting) {
      hl7::Refusal refusal = refusal_of(Errc::other_patient);
      refusal.received = request.key.number;
      return refusal;
    }
    Request merged = changes_.merged(*exam, order, request);
    if (merged.callback_phone.empty()) merged.callback_phone = known.callback_phone;
    if (changes_.has_news(*exam, merged)) {
      changes_.amend(order, *exam, std::move(merged));
      return {};
    }
    if (around_.is_news) {
      changes_.leave(exam->id);
      return {};
    }
    // The node that replied may lag and the exam be cancelled by now, so the room decides.
    if (without_trailer(request.sealed) != without_trailer(known.sealed))
      request = std::move(merged);
  }
  requests_.add_to_submit(i, std::move(request));
  return {};
}

Refused Planner::amend(std::size_t i) {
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
  } else if (has_left(*exam)) {
    return notices_.announce(i);
  } else if (exam->state == ExamState::closed) {
    return refusal_of(Errc::wrong_state);
  } else if (order.action == hl7::Action::release && !has(exam->flags, ExamFlag::announced)) {
    notices_.merge_notice(i, order.request.sealed);
  } else {
    changes_.change(order, *exam, changes_.merged(*exam, order, requests_.request_of(i, {})));
    notices_.share_context(i);
  }
  return {};
}

Refused Planner::update_patient(std::size_t i) {
  const OrderCandidates& candidates = orders_.candidates(i);
  const hl7::Order& order = *candidates.order;
  const bool is_identity = order.action == hl7::Action::amend_identity;
  for (const auto* list : {&candidates.exams, &candidates.renumbered}) {
    const bool is_current = list == &candidates.exams;
    for (Exam exam : *list) {
      if (hl7::is_over(exam.state) || exam.parent) continue;
      if (!is_current && std::ranges::contains(candidates.exams, exam.id, &Exam::id)) continue;
      if (changes_.is_repeated(exam, order)) {
        changes_.leave(exam.id);
        continue;
      }
      exam.request = changes_.request_in(exam);
      const hl7::Order record = record_for(exam, forwarded_merge(order, candidates.successor));
      if (record.is_result && hl7::unsealed(record.request.sealed).context.empty()) continue;
      auto request = is_current ? patient_update(record, exam, candidates.exams, around_)
                                : context_update(record, exam, around_);
      if (request && (is_identity || changes_.has_news(exam, *request))) {
        const hl7::Sealed incoming = hl7::unsealed(order.request.sealed);
        changes_.change(order, exam, changes_.recorded(exam, order, incoming, *std::move(request)),
                        true);
      } else if (request && order.is_result) {
        changes_.leave(exam.id);
      }
    }
  }
  return {};
}

}  // namespace

std::variant<Plan, hl7::Refusal> plan(const std::vector<OrderCandidates>& orders,
                                      const Surroundings& around) {
  const OrderMatches matches(orders, around);
  auto planned = Planner(matches).run();
  if (auto* refusal = std::get_if<hl7::Refusal>(&planned))
    return plan_refusal(matches, std::move(*refusal));
  for (Step& step : std::get<Plan>(planned).steps) {
    if (auto* submit = std::get_if<Submit>(&step.command)) assess_requests(matches, *submit);
  }
  return planned;
}

}  // namespace vigie::hospital
