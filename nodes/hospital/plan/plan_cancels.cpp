// Planner: cancellations.
#include <algorithm>
#include <utility>

#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/exam_progress.hpp"
#include "nodes/hospital/plan/order_notices.hpp"
#include "nodes/hospital/plan/planner.hpp"
#include "nodes/hospital/refusals.hpp"

namespace vigie::hospital {
namespace {

/// The message names only some of the exam's accession numbers: the others are still wanted.
bool names_a_part(const Request& said, const Request& known) {
  const auto count = std::ranges::count_if(known.accessions, [&](const std::string& accession) {
    return std::ranges::find(said.accessions, accession) != said.accessions.end();
  });
  return count > 0 && static_cast<std::size_t>(count) < known.accessions.size();
}

/// A regulator is already asked which of two patients' exams this cancellation means.
bool awaits_regulator(const hl7::Match& found) {
  if (!found.exam || !has(found.exam->flags, ExamFlag::announced) || !found.another) return false;
  return std::ranges::any_of(
      hl7::unsealed(found.exam->request.sealed).context, [](const hl7::ContextItem& item) {
        return item.code == hl7::identity_note && item.text.starts_with(hl7::cancel_note);
      });
}

/// The replaced order never arrived here. Its replacement is wanted all the same.
bool replaces_unknown_order(const OrderMatches& orders, std::size_t i) {
  const hl7::Order& order = orders.order(i);
  const auto has_number = [&](const Exam& exam) {
    return !hl7::is_over(exam.state) && hl7::has_number_of(exam.request.key, order.request.key);
  };
  return order.is_replaced && orders.around().is_sure &&
         std::ranges::none_of(orders.looked(i).exams, has_number) &&
         std::ranges::any_of(orders.all(),
                             [](const Looked& one) { return one.order->is_replacement; });
}

}  // namespace

Planner::Refused Planner::cancel(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Exam* exam = orders_.exam(i);
  if (exam && (exam->state == ExamState::refused || awaits_regulator(orders_.match(i)))) {
    return leave(exam->id);
  }
  const Exam* halved = exam_without_side(order, orders_.looked(i).exams);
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
bool Planner::outlives_cancel(std::size_t i, const Exam& exam) {
  const hl7::Order& order = orders_.order(i);
  const Side side = order.request.side;
  if (orders_.is_overtaken(i, exam)) {
    const auto note =
        hl7::outdated_item("Annulation", order.reason.empty() ? "sans motif" : order.reason);
    changes_.add_context(order, exam, noted(context_only(order.request.sealed), note));
    return true;
  }
  const bool is_one_side = side == Side::left || side == Side::right;
  if (!is_one_side || changes_.request_in(exam).side != Side::both) return false;
  changes_.add_context(order, exam, one_side_left(order.request.sealed, side));
  return true;
}

/// A cancellation that names no procedure ends every exam of its order number.
void Planner::add_cancels(std::size_t i) {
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
    const std::string said = context_only(order.request.sealed);
    changes_.add_context(order, *exam,
                         is_identity_open ? noted(said, requests_.two_patients_note(i)) : said);
  } else if (is_active && order.time) {
    changes_.move_time(order, *exam,
                       with_order_time(changes_.request_in(*exam).sealed, order.time));
  }
  changes_.add(order, Cancel{exam_ref(i), order.reason});
  for (const Exam* part : found.parts) {
    changes_.add(order, Cancel{{part->id, part->request.key, {}}, order.reason});
  }
  if (!is_identity_open || goes_on) return;
  if (auto question = requests_.announcement(i)) changes_.add(order, std::move(*question));
}

}  // namespace vigie::hospital
