#include "actors/core/room/rules/local_orders.hpp"

#include <algorithm>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/order_changes.hpp"

namespace vigie::room {
namespace {

bool has_had_other_patient(const Exam& exam) { return exam.stops.all.contains(Concern::patient); }

/// `one` has left a patient whom `other` has, or has had.
bool has_left_patient_of(const Exam& one, const Exam& other) {
  const PatientKey current = current_order(one).patient, others = current_order(other).patient;
  return std::ranges::any_of(one.orders, [&](const OrderRevision& former) {
    const PatientKey& patient = former.order.patient;
    const auto names_patient = [&](const OrderRevision& any) {
      return any.order.patient == patient;
    };
    return patient && patient != current &&
           (patient == others || std::ranges::any_of(other.orders, names_patient));
  });
}

bool is_same_person(const State& state, const Exam& local, const Exam& shared) {
  if (person_hash(local.request) == person_hash(shared.request)) return true;
  // A copy starts with its original's name for the patient, so a difference is a real one.
  if (local.local.shared || has_had_other_patient(local) || has_had_other_patient(shared))
    return false;
  return !are_two_patients(state, local.request, shared.request);
}

/// The local room's current order, under the shared room's names for what the two have in common.
OrderBasis in_shared_names(const State& state, const Exam& local, const Exam& shared) {
  OrderBasis order = current_order(local);
  const OrderBasis theirs = current_order(shared);
  const Request &one = local.request, &other = shared.request;
  if (replay::is_same_order_at_level_12(state, shared, local)) return theirs;
  if (is_same_person(state, local, shared)) order.patient = theirs.patient;
  if (one.side == other.side) order.side = theirs.side;
  const bool is_unstated =
      !local.local.shared && (one.procedure.empty() || other.procedure.empty());
  if (one.procedure == other.procedure || is_unstated) order.procedure = theirs.procedure;
  return order;
}

}  // namespace

bool is_same_patients_order(const State& state, const Exam& local, const Exam& shared) {
  return !are_two_patients(state, shared.request, local.request) ||
         has_left_patient_of(local, shared) || has_left_patient_of(shared, local);
}

Concerns differences_from_local(const State& state, const Exam& exam, const Exam& local) {
  return outdated_by(in_shared_names(state, local, exam), exam);
}

bool differs_from_local(const State& state, const Exam& exam, const Exam& local) {
  if (!levels::binds_texts(state.scalars().level)) return replay::is_other_exam(state, exam, local);
  return !differences_from_local(state, exam, local).empty();
}

void translate_bases(const State& state, Exam& arriving, const Exam& local, const Exam& shared) {
  if (!levels::binds_texts(state.scalars().level)) return;
  // Below level 13, a signed child exam missed the merges and new codes of its parent.
  const bool has_own_names = arriving.orders.empty() && local.orders.empty();
  const OrderBasis from = current_order(has_own_names ? arriving : local),
                   to = in_shared_names(state, local, shared);
  if (from == to) return;
  const auto translate = [&](OrderBasis& order) {
    if (order.patient == from.patient) order.patient = to.patient;
    if (order.side == from.side) order.side = to.side;
    if (order.procedure == from.procedure) order.procedure = to.procedure;
  };
  if (arriving.orders.empty()) arriving.orders.push_back({1, current_order(arriving)});
  for (OrderRevision& one : arriving.orders) translate(one.order);
  for (ShownOrder& one : arriving.shown) translate(one.order);
  for_each_text(arriving, [&](Report& text) { translate(text.basis.order); });
  if (arriving.unlisted_result.is_set) translate(arriving.unlisted_result.order);
}

}  // namespace vigie::room
