#include "nodes/hospital/plan/merged_patients.hpp"

#include <algorithm>
#include <utility>

#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/orders/same_patient.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "nodes/hospital/payload_edits.hpp"

namespace vigie::hospital {
namespace {

Successor successor_from(const Request& request) {
  return {request.patient_key, request.age_class, identity_only(request.sealed)};
}

/// The order's own patient number is among `numbers`, and no other authority has given it.
bool is_among(const hl7::Order& order, const std::vector<hl7::PatientNumber>& numbers) {
  auto own = hl7::patient_numbers(hl7::unsealed(order.request.sealed));
  std::erase_if(own, [&](const auto& one) { return one.number != order.patient_number; });
  return hl7::may_share_number(own, numbers);
}

bool is_other_sex(const hl7::Identity& one, const hl7::Identity& other) {
  return (one.sex == "M" && other.sex == "F") || (one.sex == "F" && other.sex == "M");
}

}  // namespace

void MergedPatients::remember(const hl7::Order& order) {
  const std::string &prior = order.prior_patient_number, &next = order.patient_number;
  if (order.action != hl7::Action::amend_identity || order.moved) return;
  const EstablishmentId here = order.request.establishment;
  const bool renumbers = !prior.empty() && prior != next;
  if (renumbers) {
    std::erase_if(merges_, [&](const Merge& merge) {  // undone, or said again
      return merge.establishment == here && (merge.prior == next || merge.prior == prior);
    });
  }
  for (Merge& merge : merges_) {
    if (merge.establishment != here || (merge.next != next && merge.next != prior)) continue;
    merge.next = next;
    merge.successor = successor_from(order.request);
  }
  if (!renumbers) return;
  merges_.push_back({here, prior, next, order.numbers, successor_from(order.request)});
  if (merges_.size() > merges_max) merges_.pop_front();
}

std::optional<Successor> MergedPatients::successor_of(const hl7::Order& order) const {
  for (const Merge& merge : merges_) {
    if (merge.establishment == order.request.establishment && merge.prior == order.patient_number &&
        is_among(order, merge.prior_numbers)) {
      return merge.successor;
    }
  }
  return std::nullopt;
}

bool had_number_of(const Exam& exam, const hl7::Order& order) {
  const Request& known = exam.request;
  return !exam.parent && known.establishment == order.request.establishment &&
         known.patient_key != order.request.patient_key &&
         is_among(order, hl7::patient_numbers(hl7::unsealed(known.sealed).former));
}

std::optional<Successor> successor_in(const std::vector<Exam>& renumbered,
                                      const hl7::Order& order) {
  if (renumbered.empty()) return std::nullopt;
  const Exam& newest =
      *std::max_element(renumbered.begin(), renumbered.end(),
                        [](const Exam& a, const Exam& b) { return a.received_at < b.received_at; });
  Successor out = successor_from(newest.request);
  out.has_order = std::any_of(renumbered.begin(), renumbered.end(), [&](const Exam& exam) {
    return hl7::has_number_of(exam.request.key, order.request.key);
  });
  return out;
}

bool follow_merge(const Successor& successor, Request& request) {
  const hl7::Identity said = hl7::unsealed(request.sealed).identity;
  const hl7::Identity now = hl7::unsealed(successor.record).identity;
  if (said.ipp == now.ipp) return true;
  const bool is_theirs =
      !hl7::are_two_people(said, now) && (successor.has_order || !is_other_sex(said, now));
  const std::string note =
      "demandé sous le numéro " + said.ipp + ", que l'hôpital a fusionné avec " + now.ipp + " (" +
      patient_in(successor.record) + ")" + (is_theirs ? "" : " : est-ce le même patient ?");
  if (is_theirs) {
    request.sealed = hl7::corrected(request.sealed, successor.record);
    request.patient_key = successor.key;
    if (successor.age_class != AgeClass::unknown) request.age_class = successor.age_class;
  }
  request.sealed = noted(request.sealed, {std::string(hl7::identity_note), note});
  request.flags = request.flags | ExamFlag::identity_provisional;
  return is_theirs;
}

}  // namespace vigie::hospital
