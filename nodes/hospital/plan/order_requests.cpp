#include "nodes/hospital/plan/order_requests.hpp"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/order_plan.hpp"
#include "nodes/hospital/plan/patient_match.hpp"
#include "nodes/hospital/plan/patient_updates.hpp"

namespace vigie::hospital {
namespace {

bool is_hazard(const hl7::ContextItem& item) {
  const bool has_code =
      item.code == "allergy" || item.code == "implant" || item.code == "precaution";
  return has_code && !hl7::is_emptied(item) && !is_side_warning(item);
}

/// A payload with only the allergies, implants and precautions of `sealed`; empty if it has none.
std::string patient_hazards(const std::string& sealed) {
  hl7::Sealed out;
  out.context = hl7::unsealed(sealed).context;
  std::erase_if(out.context, [](const hl7::ContextItem& item) { return !is_hazard(item); });
  if (out.context.empty()) return {};
  return hl7::seal_or(std::move(out), std::string());
}

/// Not about the procedure, nor a remark on what became of the order.
bool outlives_order(const hl7::ContextItem& item) {
  constexpr std::string_view own[] = {"region",    "side",      "procedure", "identity",  "begun",
                                      "performed", "cancelled", "cut",       "document",  "viewer",
                                      "changed",   "outdated",  "hold",      "incomplete"};
  return std::find(std::begin(own), std::end(own), item.code) == std::end(own) &&
         item.label != hl7::replacement_label;
}

hl7::ContextItem with_origin(const hl7::ContextItem& item, std::string_view origin) {
  if (item.label.ends_with(origin)) return item;
  hl7::ContextItem out = hl7::labelled("other", item);
  if (out.is(hl7::ItemStatus::named_by_field)) out.label += " (" + out.field + ')';
  out.clear(hl7::ItemStatus::named_by_field);
  out.label.append(" ").append(origin);
  return out;
}

/// `newer` with all that the order before it said of the patient: safety items as they are, the
/// others under a label that ends in `origin`.
std::string with_context_of(const std::string& before, const std::string& newer,
                            std::string_view origin) {
  auto out = hl7::unseal(with_safety_of(before, newer));
  if (!out) return newer;
  const hl7::Sealed old = hl7::unsealed(before);
  const auto lacks = [](const auto& all, const auto& one) {
    return !std::ranges::contains(all, one);
  };
  for (const hl7::ContextItem& item : old.context) {
    if (hl7::is_safety(item.code) || !outlives_order(item) || !lacks(out->context, item)) continue;
    hl7::ContextItem marked = with_origin(item, origin);
    if (lacks(out->context, marked)) out->context.push_back(std::move(marked));
  }
  for (const hl7::Attachment& attachment : old.attachments) {
    if (lacks(out->attachments, attachment)) out->attachments.push_back(attachment);
  }
  out->cut = out->cut || old.cut;
  hl7::sort_by_importance(out->context);
  return hl7::seal_or(*std::move(out), newer);
}

}  // namespace

/// The key of the order's exam, also of an ended one if it is still free; else an unused key.
OrderKey OrderRequests::key_for(std::size_t i) const {
  const hl7::Match& found = orders_.match(i);
  if (found.exam && !is_ended(*found.exam)) return found.exam->request.key;
  std::vector<const Request*> others;
  for (const Exam& exam : orders_.candidates(i).exams) {
    if (!is_ended(exam)) others.push_back(&exam.request);
  }
  for (const Request& request : submit_.requests) others.push_back(&request);
  const auto is_free = [&](const OrderKey& key) {
    return std::ranges::none_of(others, [&](const Request* other) { return other->key == key; });
  };
  const hl7::Order& order = orders_.order(i);
  if (found.exam && is_free(found.exam->request.key) &&
      hl7::has_number_of(found.exam->request.key, order.request.key)) {
    return found.exam->request.key;
  }
  const OrderKey own = found.another ? hl7::key_of_patient(order) : order.request.key;
  return is_free(own) ? own : hl7::key_beside(others, own, order.request);
}

/// For an order with a placeholder name: another exam of that patient that has the real name.
const Exam* OrderRequests::exam_with_name(std::size_t i) const {
  const Request& request = orders_.order(i).request;
  const hl7::Sealed incoming = hl7::unsealed(request.sealed);
  if (!hl7::is_unnamed(incoming.identity)) return nullptr;
  for (const Exam& exam : orders_.candidates(i).exams) {
    const bool is_named = hl7::has_real_name(hl7::unsealed(exam.request.sealed).identity);
    if (is_named && compare_patients(exam.request, request) == identity::Match::same) return &exam;
  }
  return nullptr;
}

Request OrderRequests::request_of(std::size_t i, ExamFlag mark) const {
  const hl7::Order& order = orders_.order(i);
  const hl7::Match& found = orders_.match(i);
  Request request = order.request;
  request.key = key_for(i);
  if (found.another && hl7::is_under(request.key, hl7::key_of_patient(order))) {
    request.sealed = noted(request.sealed, two_patients_note(i));
    request.flags = request.flags | ExamFlag::identity_provisional | mark | ExamFlag::reused_number;
  }
  if (!found.exam && orders_.candidates(i).successor) {
    const bool is_sure = follow_merge(*orders_.candidates(i).successor, request);
    if (!is_sure) request.flags = request.flags | ExamFlag::other_patient;
  } else if (const Exam* named = found.exam ? nullptr : exam_with_name(i)) {
    request.sealed = of_patient(named->request.sealed, request.sealed);
  }
  const PatientKey known = found.exam ? found.exam->request.patient_key : PatientKey{};
  const bool is_merged_into_ins =
      orders_.candidates(i).successor && !orders_.candidates(i).successor->key;
  if (found.exam && (known || is_merged_into_ins) && known != order.request.patient_key) {
    request.patient_key = known;
    // A message that lists the exam's patient number beside its own has the newer identity.
    const bool is_older = key_in_record(order, *found.exam, orders_.around().federation) != known;
    if (order.request.patient_key && is_older) {
      request.sealed = of_patient(found.exam->request.sealed, request.sealed);
    }
  }
  if (!request.patient_key) request.sealed = indexed_by_ins(request.sealed);
  return request;
}

hl7::ContextItem OrderRequests::two_patients_note(std::size_t i) const {
  const hl7::Order& order = orders_.order(i);
  const Exam& another = *orders_.match(i).another;
  return hl7::remark_item(order.action == hl7::Action::cancel ? hl7::Remark::cancel_for_other
                                                              : hl7::Remark::shared_number,
                          patient_in(order.request.sealed),
                          exam_number(orders_.around().directory, another.id),
                          patient_in(another.request.sealed));
}

Request OrderRequests::new_request(std::size_t i, ExamFlag mark) const {
  const hl7::Order& order = orders_.order(i);
  Request request = request_of(i, mark);
  request.sealed = without_nulls(request.sealed);
  for (std::size_t k = 0; k < orders_.size(); ++k) {
    const bool is_replaced = order.is_replacement && orders_.order(k).is_replaced;
    const bool is_revived = k == i && order.action == hl7::Action::amend;
    if (orders_.exam(k) && (is_replaced || is_revived)) {
      request.sealed = with_context_of(orders_.exam(k)->request.sealed, request.sealed,
                                       is_replaced ? "(demande remplacée)" : "(demande annulée)");
    }
  }
  return request;
}

/// For Submit::seen: the exam that the lookup found under `key`, unless it ended unread.
ExamId OrderRequests::wanted_exam(std::size_t i, const OrderKey& key) const {
  for (const Exam& exam : orders_.candidates(i).exams) {
    if (!is_ended(exam) && exam.request.key == key) return exam.id;
  }
  return {};
}

std::optional<Submit> OrderRequests::announcement(std::size_t i) const {
  using Unknown = settings::FeedUnknownStatus;
  const hl7::Order& order = orders_.order(i);
  const Surroundings& around = orders_.around();
  const bool is_cancel = order.action == hl7::Action::cancel;
  if ((!is_cancel && !order.can_be_request) || around.unknown_status == Unknown::refuse) return {};
  const bool is_request =
      around.unknown_status == Unknown::request && !orders_.exam(i) && !is_cancel;
  Request request = new_request(i, ExamFlag::other_patient);
  request.images_complete = order.action == hl7::Action::acquisition_complete;
  if (!is_request) request.flags = request.flags | ExamFlag::announced;
  const ExamId seen = wanted_exam(i, request.key);
  return Submit{{std::move(request)}, order.message_id, {seen}};
}

Submit OrderRequests::performed_anyway(std::size_t i, const Exam& cancelled) const {
  const hl7::Order& order = orders_.order(i);
  Request request = cancelled.request;
  request.key = key_for(i);
  request.sealed = hl7::merged(cancelled.request.sealed, order.request.sealed);
  request.flags = request.flags | ExamFlag::announced;
  request.images_complete = true;
  const ExamId seen = wanted_exam(i, request.key);
  return Submit{{std::move(request)}, order.message_id, {seen}};
}

void OrderRequests::add_to_submit(std::size_t i, Request request) {
  if (!first_submitted_) first_submitted_ = &orders_.order(i);
  submit_.message_id = orders_.order(i).message_id;
  submit_.seen.push_back(orders_.around().is_news ? wanted_exam(i, request.key) : ExamId{});
  submit_.requests.push_back(std::move(request));
}

const Request* OrderRequests::submitted(std::size_t i) const {
  std::vector<Exam> exams(submit_.requests.size());
  for (std::size_t k = 0; k < exams.size(); ++k) {
    exams[k].state = ExamState::requested;
    exams[k].request = submit_.requests[k];
  }
  const Exam* meant = hl7::match(orders_.order(i), exams).exam;
  if (!meant || hl7::are_two(meant->request, orders_.order(i).request)) return nullptr;
  return &submit_.requests[static_cast<std::size_t>(meant - exams.data())];
}

std::string with_known_hazards(std::string sealed, const OrderCandidates& candidates,
                               const Exam* own) {
  const Request& incoming = candidates.order->request;
  const bool is_own_patient = own && !hl7::has_name(hl7::unsealed(incoming.sealed).identity);
  const Request& patient = is_own_patient ? own->request : incoming;
  for (const Exam& exam : candidates.exams) {
    const bool is_apart = hl7::is_over(exam.state) || exam.parent || (own && exam.id == own->id) ||
                          has(exam.flags, ExamFlag::other_patient);
    if (is_apart || compare_patients(patient, exam.request) != identity::Match::same) continue;
    const std::string hazards = patient_hazards(exam.request.sealed);
    if (!hazards.empty()) sealed = with_safety_of(hazards, sealed);
  }
  return sealed;
}

}  // namespace vigie::hospital
