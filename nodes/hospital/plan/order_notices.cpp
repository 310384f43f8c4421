#include "nodes/hospital/plan/order_notices.hpp"

#include <algorithm>
#include <utility>

#include "messages/hl7/orders/context_items.hpp"
#include "messages/hl7/orders/unapplied.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/unapplied_orders.hpp"
#include "nodes/hospital/refusals.hpp"

namespace vigie::hospital {
namespace {

/// The message names only some of the exam's accession numbers: the others are still wanted.
bool names_a_part(const Request& incoming, const Request& known) {
  const auto count = std::ranges::count_if(known.accessions, [&](const std::string& accession) {
    return std::ranges::contains(incoming.accessions, accession);
  });
  return count > 0 && static_cast<std::size_t>(count) < known.accessions.size();
}

/// A regulator is already asked which of two patients' exams this cancellation means.
bool awaits_regulator(const hl7::Match& found) {
  if (!found.exam || !has(found.exam->flags, ExamFlag::announced) || !found.another) return false;
  return std::ranges::any_of(
      hl7::unsealed(found.exam->request.sealed).context,
      [](const hl7::ContextItem& item) { return item.remark == hl7::Remark::cancel_for_other; });
}

/// The replaced order never arrived here. Its replacement is wanted all the same.
bool replaces_unknown_order(const OrderMatches& orders, std::size_t i) {
  const hl7::Order& order = orders.order(i);
  const auto has_number = [&](const Exam& exam) {
    return !hl7::is_over(exam.state) && hl7::has_number_of(exam.request.key, order.request.key);
  };
  return order.is_replaced && orders.around().is_sure &&
         std::ranges::none_of(orders.candidates(i).exams, has_number) &&
         std::ranges::any_of(orders.all(),
                             [](const OrderCandidates& one) { return one.order->is_replacement; });
}

bool is_closed_with_report(const Exam& exam, const Surroundings& around) {
  const auto record = std::ranges::find(around.archived, exam.id, &Exam::id);
  return record != around.archived.end() && !is_ended(*record) && !record->reports.empty();
}

}  // namespace

Refused OrderNotices::leave(ExamId exam) {
  changes_.leave(exam);
  return {};
}

ExamRef OrderNotices::exam_ref(std::size_t i) const {
  if (const Exam* exam = orders_.exam(i)) return {exam->id, exam->request.key, {}};
  return {{}, requests_.submitted(i)->key, {}};
}

/// A message that fits several procedures of its order brings its context to each.
void OrderNotices::share_context(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  for (const Exam* part : orders_.match(i).parts) {
    changes_.add_context(order, *part, context_only(order.request.sealed));
  }
}

// Cancellations.

Refused OrderNotices::cancel(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Exam* exam = orders_.exam(i);
  if (exam && (exam->state == ExamState::refused || awaits_regulator(orders_.match(i)))) {
    return leave(exam->id);
  }
  if (exam && !order.is_replaced && is_closed_with_report(*exam, around_)) {
    final_refusal_ = refusal_of(Errc::acquisition_begun);
    final_refusal_->text = "Examen déjà interprété et clos";
    final_refusal_->cause = hl7::RefusalCause::other;  // listed among the refused orders
    return {};
  }
  const Exam* halved = exam_without_side(order, orders_.candidates(i).exams);
  if (halved && (!exam || exam == halved)) return leave(halved->id);
  if (!exam && !requests_.submitted(i)) {
    if (orders_.match(i).another) return announce(i);
    if (replaces_unknown_order(orders_, i)) return {};
    return refusal_of(Errc::unknown_key_order);
  }
  if (exam && !hl7::is_over(exam->state) && outlives_cancel(i, *exam)) return leave(exam->id);
  if (exam && names_a_part(order.request, exam->request)) {
    return hl7::Refusal{hl7::ErrorCode::table_value,
                        {"OBR", 1, 18},
                        "La demande a d'autres numéros d'examen : les annuler tous, ou aucun"};
  }
  add_cancels(i);
  return {};
}

/// The cancellation is older than the order's last version, or ends only one of its two sides. The
/// exam goes on, and shows it.
bool OrderNotices::outlives_cancel(std::size_t i, const Exam& exam) {
  const hl7::Order& order = orders_.order(i);
  const Side side = order.request.side;
  if (orders_.is_overtaken(i, exam)) {
    hl7::Sealed incoming = hl7::unsealed(context_only(order.request.sealed));
    hl7::note_unapplied(
        incoming, Concerns::of(Concern::cancellation),
        hl7::outdated_item("Annulation", order.reason.empty() ? "sans motif" : order.reason));
    changes_.add_context(order, exam, hl7::seal_or(std::move(incoming), {}));
    return true;
  }
  const bool is_one_side = side == Side::left || side == Side::right;
  if (!is_one_side || changes_.request_in(exam).side != Side::both) return false;
  hl7::Order change = order;
  change.states_order = true;
  change.request = restated(exam, changes_.request_in(exam));
  change.request.sealed = one_side_left(order.request.sealed, side);
  changes_.change(order, exam, changes_.merged(exam, change, change.request));
  return true;
}

/// A cancellation that names no procedure ends every exam of its order number.
void OrderNotices::add_cancels(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const hl7::Match& found = orders_.match(i);
  const Exam* exam = found.exam;
  // A regulator has yet to say whether the order's first exam is this patient's. It may end, too.
  const bool is_identity_open = exam && !is_ended(*exam) && found.another &&
                                !has(exam->flags, ExamFlag::announced) &&
                                has(exam->flags, ExamFlag::other_patient);
  const bool is_active = exam && !hl7::is_over(exam->state);
  const bool goes_on = is_active && has_begun(*exam);
  if (goes_on) {
    const std::string& incoming = order.request.sealed;
    merge_notice(i, is_identity_open ? noted(incoming, requests_.two_patients_note(i)) : incoming);
    if (is_final(exam->state)) {
      changes_.set_aside(order, *exam, Concerns::of(Concern::cancellation),
                         hl7::remark_item(hl7::Remark::late_cancel));
    }
  } else if (is_active && order.time) {
    hl7::Sealed time;
    time.order_time = order.time;
    changes_.move_time(order, *exam,
                       changes_.with_payload(*exam, order, hl7::seal_or(time, {})).sealed);
  }
  changes_.add(order, Cancel{exam_ref(i), order.reason});
  for (const Exam* part : found.parts) {
    changes_.add(order, Cancel{{part->id, part->request.key, {}}, order.reason});
  }
  if (!is_identity_open || goes_on) return;
  if (auto question = requests_.announcement(i)) changes_.add(order, std::move(*question));
}

// Notices about an order's progress (on hold, scheduled, started, complete).

/// A notice about an order that the room does not have.
Refused OrderNotices::announce(std::size_t i) {
  if (orders_.match(i).another && hl7::lacks_patient_identity(orders_.order(i))) {
    return hl7::Refusal{hl7::ErrorCode::required_field,
                        {"PID", 1, 3},
                        "Plusieurs patients ont ce numéro de demande : dire lequel"};
  }
  if (!around_.is_sure) return refusal_of(Errc::unknown_key_order);
  if (auto listed = requests_.announcement(i)) {
    if (const Exam* exam = orders_.exam(i))
      warn_of_ended_exam(orders_.order(i), *exam, listed->requests.front());
    changes_.add(orders_.order(i), std::move(*listed));
    return {};
  }
  if (const ExamId sibling = orders_.sibling(i)) return leave(sibling);
  return refusal_of(Errc::unknown_key_order);
}

Refused OrderNotices::status(std::size_t i) {
  const Exam* exam = orders_.exam(i);
  if (!exam) return requests_.submitted(i) ? std::nullopt : announce(i);
  if (hl7::is_over(exam->state)) return leave(exam->id);
  merge_notice(i, orders_.order(i).request.sealed);
  return {};
}

Refused OrderNotices::acquisition(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Exam* exam = orders_.exam(i);
  const bool is_complete = order.action == hl7::Action::acquisition_complete;
  if (exam && is_complete && was_not_to_be_done(*exam)) {
    if (order.can_be_request) return announce(i);
    Submit listed = requests_.performed_anyway(i, *exam);
    warn_of_ended_exam(order, *exam, listed.requests.front());
    changes_.add(order, std::move(listed));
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

void OrderNotices::acquisition_started(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Exam* exam = orders_.exam(i);
  if (exam && is_unregulated(*exam)) {
    merge_notice(i, noted(order.request.sealed, hl7::remark_item(hl7::Remark::begun_early)));
  } else if (exam) {
    merge_notice(i, order.request.sealed);
  }
  changes_.add(order, AcquisitionStarted{exam_ref(i)});
  for (const Exam* part : orders_.match(i).parts) {
    changes_.add(order, AcquisitionStarted{{part->id, part->request.key, {}}});
  }
}

void OrderNotices::acquisition_complete(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Request& incoming = order.request;
  if (const Exam* exam = orders_.exam(i)) {
    const std::string sealed =
        is_early(*exam) ? noted(incoming.sealed, hl7::remark_item(hl7::Remark::done_early))
                        : incoming.sealed;
    merge_notice(i, sealed);
  }
  changes_.add(order,
               AcquisitionComplete{exam_ref(i), incoming.accessions, incoming.studies, 0, false});
  for (const Exam* part : orders_.match(i).parts) {
    changes_.add(order, AcquisitionComplete{{part->id, part->request.key, {}}, {}, {}, 0, false});
  }
}

void OrderNotices::complete_new_order(std::size_t i) {
  const Exam* exam = orders_.exam(i);
  const Request* request =
      exam && !hl7::is_over(exam->state) ? &exam->request : requests_.submitted(i);
  if (!request || around_.source != OrderSource::feed) return;
  changes_.add(orders_.order(i), AcquisitionComplete{{{}, request->key, {}}, {}, {}, 0, false},
               true);
}

void OrderNotices::merge_notice(std::size_t i, const std::string& sealed) {
  const hl7::Order& order = orders_.order(i);
  const Exam& exam = *orders_.exam(i);
  if (hl7::is_over(exam.state)) return;  // another exam may have its number by now
  Request request = requests_.request_of(i, {});
  const bool covers_both = order.request.side == Side::both && !orders_.match(i).parts.empty();
  request.sealed = covers_both ? context_only(sealed) : sealed;
  if (order.request.patient_key && request.patient_key != order.request.patient_key) {
    request.sealed = of_patient(exam.request.sealed, request.sealed);
  }
  // A further notice about an announced exam does not order it.
  if (has(exam.flags, ExamFlag::announced)) request.flags = request.flags | ExamFlag::announced;
  changes_.change(order, exam, changes_.merged(exam, order, std::move(request)));
  share_context(i);
}

}  // namespace vigie::hospital
