#include "nodes/hospital/plan/unapplied_orders.hpp"

#include <string>
#include <utility>

#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/provenance.hpp"
#include "nodes/hospital/payload_edits.hpp"

namespace vigie::hospital {
namespace {

bool is_meant_by_another_order(const OrderMatches& orders, const Exam& exam) {
  for (std::size_t i = 0; i < orders.size(); ++i) {
    if (orders.exam(i) && orders.exam(i)->id == exam.id) return true;
  }
  return false;
}

}  // namespace

std::variant<Plan, hl7::Refusal> plan_refusal(const OrderMatches& orders, hl7::Refusal refusal) {
  const Surroundings& around = orders.around();
  const bool may_lag = refusal.code == hl7::ErrorCode::unknown_key && !around.is_sure;
  if (may_lag || around.source != OrderSource::feed) return refusal;
  ExamChanges changes(around, orders.order(0).message_id);
  for (std::size_t i = 0; i < orders.size(); ++i) {
    const hl7::Match& found = orders.match(i);
    if (found.exam) changes.report_refused(orders.order(i), *found.exam);
    for (const Exam* exam : found.exam ? found.parts : found.candidates)
      changes.report_refused(orders.order(i), *exam);
  }
  Plan notes = changes.take();
  if (notes.steps.empty()) return refusal;
  notes.final_refusal = std::move(refusal);
  return notes;
}

bool may_mean_candidates(const hl7::Order& order) {
  const Modality modality = order.request.modality;
  return order.states_order || modality == Modality::ct || modality == Modality::mr;
}

void warn_bypassed_exams(const OrderMatches& orders, std::size_t i, ExamChanges& changes) {
  const hl7::Order& order = orders.order(i);
  const hl7::Match& found = orders.match(i);
  const Request& incoming = order.request;
  if (found.exam || order.action == hl7::Action::submit || order.action == hl7::Action::cancel)
    return;
  if (found.another && found.candidates.empty() &&
      found.another->request.establishment == incoming.establishment) {
    changes.set_aside(order, *found.another, Concerns::of(Concern::patient),
                      hl7::remark_item(hl7::Remark::number_of_other));
  }
  if (!may_mean_candidates(order)) return;
  for (const Exam* exam : found.candidates) {
    if (!is_open(*exam) || is_meant_by_another_order(orders, *exam)) continue;
    changes.set_aside(
        order, *exam,
        hl7::procedure_differences(with_version(exam->request), hl7::unsealed(incoming.sealed),
                                   nullptr),
        hl7::remark_item(hl7::Remark::other_exam, hl7::procedure_words(incoming.procedure)));
  }
}

bool was_not_to_be_done(const Exam& exam) {
  return is_cancelled_by_hospital(exam) ||
         (exam.state == ExamState::cancelled && exam.cancel_asked_at) ||
         (exam.state == ExamState::refused && exam.request.modality != Modality::us);
}

void warn_of_ended_exam(const hl7::Order& order, const Exam& ended, Request& request) {
  const auto warn = [&](Concern concern, hl7::Remark remark) {
    request.sealed = set_aside(request.sealed, concern, hl7::remark_item(remark));
  };
  if (order.action == hl7::Action::submit || has(ended.flags, ExamFlag::announced)) return;
  if (order.action == hl7::Action::acquisition_complete) {
    warn(Concern::status, hl7::Remark::done_anyway);
  } else if (is_cancelled_by_hospital(ended) &&
             !hl7::is_last_sender(order, hl7::unsealed(ended.request.sealed))) {
    warn(Concern::cancellation, hl7::Remark::revived);
  }
}

}  // namespace vigie::hospital
