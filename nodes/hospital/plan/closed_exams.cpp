#include "nodes/hospital/plan/closed_exams.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "messages/clinical/difference.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/patient_match.hpp"
#include "nodes/hospital/plan/patient_updates.hpp"
#include "nodes/hospital/plan/unapplied_orders.hpp"

namespace vigie::hospital {
namespace {

struct ClosedComparison {
  Assessment assessment = {Impact::inform};
  hl7::ContextItem reason = {};  ///< of a stop
  const Exam* record = nullptr;  ///< null: it is unavailable
};

ClosedComparison compare_without_record(const Request& incoming) {
  const auto hazards = std::ranges::count(hl7::facts_of(incoming).hazards,
                                          clinical::Presence::present, &clinical::Hazard::presence);
  if (incoming.side == Side::none && hazards == 0) return {};
  return {clinical::assess(clinical::Difference::unknown_procedure),
          hl7::remark_item(hl7::Remark::no_archive)};
}

ClosedComparison compare_with_record(const hl7::Order& order, const Exam& record,
                                     const ExamChanges& changes) {
  if (has(record.flags, ExamFlag::announced)) return {};
  if (changes.is_repeated(record, order)) return {{Impact::quiet}};
  if (is_ended(record)) {
    const bool is_done = order.action == hl7::Action::acquisition_complete;
    if (!was_not_to_be_done(record) || (!is_done && !order.states_order)) return {};
    return {
        clinical::assess(clinical::Difference::contrary_status),
        hl7::remark_item(is_done ? hl7::Remark::ended_then_done : hl7::Remark::ended_then_changed),
        &record};
  }
  const Request merged = changes.merged(record, order, order.request);
  return {changes.assessment_of(record, merged),
          hl7::remark_on(hl7::Remark::list, listed_differences(record.request, merged)), &record};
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
  // A record from below level 11 has missed later merges, so the patient may have another number.
  if (is_name_unchanged(hl7::unsealed(found.another->request.sealed).identity,
                        hl7::unsealed(order.request.sealed).identity)) {
    return compare_with_record(order, *found.another, changes);
  }
  return {clinical::assess(clinical::Difference::other_patient),
          hl7::remark_item(hl7::Remark::has_other_patient), found.another};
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
  if (hl7::lacks_patient_identity(order)) {
    request.sealed = of_patient(closed.request.sealed, request.sealed);
    request.patient_key = closed.request.patient_key;
  }
  const auto remark = hl7::remark_item(
      hl7::Remark::closed_exam, exam_number(orders.around().directory, closed.id), found.reason);
  for (const Concern concern : list_of(found.assessment.concerns))
    request.sealed = set_aside(request.sealed, concern, remark);
  request.flags = request.flags | ExamFlag::announced;
  request.images_complete = order.action == hl7::Action::acquisition_complete;
  return {{std::move(request)}, order.message_id, {orders.exam(i)->id}};
}

/// Whether a merge or move may be about the patient of this closed exam.
bool names_former_patient(const hl7::Order& order, const Exam& exam, std::string_view federation) {
  if (order.prior.pid.empty()) return false;  // neither a merge nor a move
  if (match_prior(order, exam) != identity::Match::other) return true;
  if (exam.request.patient_key) {
    FormerPatients former;
    add_former_patients(order, federation, former);
    return std::ranges::contains(former.keys, exam.request.patient_key);
  }
  // An exam without a patient number is known only by its INS or its stay.
  if (order.changes_only_ins) return false;
  return is_found_by_ins(exam, order) || is_known_by_stay(exam, order);
}

/// Whether `updated` is worth reopening a closed exam for.
bool needs_refiling(const hl7::Order& order, const Exam& exam, const Request& updated,
                    const Surroundings& around) {
  constexpr Millis recent_max = 24_h * 30;
  // Another number or INS is another chart.
  if (updated.patient_key != exam.request.patient_key) return true;
  if (patient_of(updated).ins != patient_of(exam.request).ins) return true;
  if (!has(updated.flags, ExamFlag::other_patient)) return false;
  // The identity is only in doubt. A person checks that for every recent exam.
  if (around.time.now.value < (exam.received_at + recent_max).value) return true;
  // A move that names no stay of this exam must not put the patient's whole history in doubt.
  if (order.moved) return false;
  return match_prior(order, exam) == identity::Match::possibly;
}

}  // namespace

bool plan_closed_exam(const OrderMatches& orders, std::size_t i, const OrderRequests& requests,
                      ExamChanges& changes) {
  const hl7::Order& order = orders.order(i);
  const Surroundings& around = orders.around();
  const Exam* exam = orders.exam(i);
  if (!exam || !has_left(*exam)) return false;
  if (order.action == hl7::Action::submit || order.action == hl7::Action::cancel ||
      requests.submitted(i))
    return false;
  const std::vector<Exam> records = records_to_match(around);
  const ClosedComparison found =
      std::ranges::contains(records, exam->id, &Exam::id)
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

void add_former_patients(const hl7::Order& order, std::string_view federation,
                         FormerPatients& out) {
  if (order.prior.pid.empty()) return;
  auto numbers = order.numbers;
  numbers.push_back({order.prior_patient_number, {}, {}});
  for (const hl7::PatientNumber& one : numbers) {
    if (!one.number.empty() && one.number != order.patient_number && !order.changes_only_ins)
      out.keys.push_back(patient_key(federation, order.request.key.legal_entity, one.number));
  }
  const identity::Patient incoming = patient_of(order.request);
  auto& others = out.other_numbers;
  others.insert(others.end(), {hl7::ins_number(order.prior), incoming.ins});
  if (order.moved || order.prior_patient_number.empty())
    std::ranges::copy(stays_named_in(order), std::back_inserter(others));
  if (has_real_name(incoming.who) && incoming.who.birth_date > "1902")  // else it is a placeholder
    others.push_back(incoming.who.birth_date.substr(0, 8));
  std::erase(others, "");
}

std::optional<AmendClosed> plan_refiling(hl7::Order order, const room::ClosedExams::One& closed,
                                         const Surroundings& around) {
  Exam exam = closed.exam;
  exam.state = ExamState::delivered;
  ExamChanges changes(around, order.message_id);
  if (exam.parent) return {};  // it follows its parent
  if (!names_former_patient(order, exam, around.federation)) return {};
  if (changes.is_repeated(exam, order)) return {};
  hl7::Sealed incoming = hl7::unsealed(order.request.sealed);
  incoming.context.clear();  // today's allergies and age do not bear on an old exam
  order.request.sealed = hl7::seal_or(incoming, order.request.sealed);
  if (!order.moved && exam.request.age_class != AgeClass::unknown)
    order.request.age_class = exam.request.age_class;
  const auto request = patient_update(order, exam, {}, around);
  if (!request || !needs_refiling(order, exam, *request, around)) return {};
  changes.amend(order, exam, changes.recorded(exam, order, incoming, *request),
                {.is_identity = true});
  return AmendClosed{exam.id, std::get<Amend>(changes.take().steps.front().command), closed.record,
                     closed.archived_at};
}

}  // namespace vigie::hospital
