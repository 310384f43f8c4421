#include "nodes/hospital/plan/closed_exams.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "actors/core/room/levels.hpp"
#include "messages/clinical/difference.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/same_patient.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/unapplied_orders.hpp"

namespace vigie::hospital {
namespace {

struct ClosedComparison {
  Assessment assessment = {Impact::inform};
  std::string text = {};         ///< of a stop
  const Exam* record = nullptr;  ///< null: it is unavailable
};

ClosedComparison compare_without_record(const Request& said) {
  const auto hazards = std::ranges::count(hl7::facts_of(said).hazards, clinical::Presence::present,
                                          &clinical::Hazard::presence);
  if (said.side == Side::none && hazards == 0) return {};
  return {clinical::assess(clinical::Difference::unknown_procedure),
          "archive indisponible, comparer ce message au compte rendu"};
}

ClosedComparison compare_with_record(const hl7::Order& order, const Exam& record,
                                     const ExamChanges& changes) {
  if (has(record.flags, ExamFlag::announced)) return {};
  if (changes.is_repeated(record, order)) return {{Impact::quiet}};
  if (is_ended(record)) {
    const bool is_done = order.action == hl7::Action::acquisition_complete;
    if (!was_not_to_be_done(record) || (!is_done && !order.states_order)) return {};
    return {clinical::assess(clinical::Difference::contrary_status),
            std::string("annulé ou refusé, puis ") + (is_done ? "réalisé" : "modifié"), &record};
  }
  const Request merged = changes.merged(record, order, order.request);
  return {changes.assessment_of(record, merged), listed_differences(record.request, merged),
          &record};
}

ClosedComparison compare_with_match(const hl7::Order& order, const hl7::Match& found,
                                    const ExamChanges& changes) {
  if (found.exam) {
    const bool covers_both = order.request.side == Side::both && !found.parts.empty();
    return covers_both ? ClosedComparison{} : compare_with_record(order, *found.exam, changes);
  }
  if (!found.candidates.empty() && may_mean_candidates(order))
    return compare_with_record(order, *found.candidates.front(), changes);
  if (!found.another) return {};
  // The archive does not follow merges, so the patient may have another number by now.
  if (hl7::is_same_name(hl7::unsealed(found.another->request.sealed).identity,
                        hl7::unsealed(order.request.sealed).identity)) {
    return compare_with_record(order, *found.another, changes);
  }
  return {clinical::assess(clinical::Difference::other_patient),
          "il a ce numéro de demande, mais un autre patient", found.another};
}

/// As they were before they closed: hl7::match() knows a closed exam only by its key.
std::vector<Exam> records_to_match(const Surroundings& around) {
  std::vector<Exam> records(around.archived.begin(), around.archived.end());
  for (Exam& record : records) {
    if (record.state == ExamState::closed) record.state = ExamState::delivered;
  }
  return records;
}

Submit contradiction_entry(const OrderMatches& orders, std::size_t i, Request request,
                           const ClosedComparison& found) {
  const hl7::Order& order = orders.order(i);
  const Exam& closed = found.record ? *found.record : *orders.exam(i);
  if (hl7::names_nobody(order)) {
    request.sealed = of_patient(closed.request.sealed, request.sealed);
    request.patient_key = closed.request.patient_key;
  }
  const std::string text =
      "examen clos " + exam_number(orders.around().directory, closed.id) + " : " + found.text;
  for (const Concern concern : list_of(found.assessment.concerns))
    request.sealed = set_aside(request.sealed, concern, text);
  request.flags = request.flags | ExamFlag::announced;
  request.images_complete = order.action == hl7::Action::acquisition_complete;
  return {{std::move(request)}, order.message_id, {orders.exam(i)->id}};
}

}  // namespace

bool plan_closed_exam(const OrderMatches& orders, std::size_t i, const OrderRequests& requests,
                      ExamChanges& changes) {
  const hl7::Order& order = orders.order(i);
  const Surroundings& around = orders.around();
  const Exam* exam = orders.exam(i);
  if (!exam || !has_left(*exam) || !room::levels::assesses_changes(around.level)) return false;
  if (order.action == hl7::Action::submit || order.action == hl7::Action::cancel ||
      requests.submitted(i))
    return false;
  const std::vector<Exam> records = records_to_match(around);
  const ClosedComparison found =
      std::ranges::count(records, exam->id, &Exam::id) > 0
          ? compare_with_match(order, hl7::match(order, records, around.time), changes)
          : compare_without_record(order.request);
  if (found.assessment.impact == Impact::inform) return false;
  if (found.assessment.impact == Impact::stop) {
    changes.add(order, contradiction_entry(orders, i, requests.new_request(i, {}), found));
  } else {
    changes.leave(exam->id);
  }
  return true;
}

}  // namespace vigie::hospital
