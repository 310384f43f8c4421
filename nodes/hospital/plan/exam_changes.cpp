#include "nodes/hospital/plan/exam_changes.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/room/state/canonical.hpp"
#include "messages/clinical/difference.hpp"
#include "messages/hl7/orders/action.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/orders/provenance.hpp"
#include "messages/hl7/orders/unapplied.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/node/sealed_marks.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/assess.hpp"
#include "nodes/hospital/plan/order_plan.hpp"
#include "nodes/hospital/plan/patient_updates.hpp"

namespace vigie::hospital {
namespace {

/// `newer` changes something that the room holds beside the payload.
bool changes_attributes(const Request& known, const Request& newer) {
  const auto has_new = [](const auto& have, const auto& incoming) {
    return std::ranges::any_of(incoming,
                               [&](const auto& one) { return !std::ranges::contains(have, one); });
  };
  const auto differs = [](auto have, auto incoming) {
    return incoming != decltype(incoming){} && have != incoming;
  };
  if (newer.asked < known.asked) return true;  // a hospital can only raise the urgency
  if (newer.callback_phone != known.callback_phone || newer.side != known.side) return true;
  // A list only grows.
  for (const auto list : {&Request::accessions, &Request::studies, &Request::priors}) {
    if (has_new(known.*list, newer.*list)) return true;
  }
  // A value that the message leaves out stays as it is.
  if (differs(known.modality, newer.modality) || differs(known.region, newer.region)) return true;
  return differs(known.age_class, newer.age_class) || differs(known.patient_key, newer.patient_key);
}

/// A RIS also says "reported" of Vigie's own report. An acquisition ends an earlier "not done".
void update_status(const Exam& exam, const hl7::Order& order, const hl7::Sealed& known,
                   hl7::Sealed& incoming) {
  if (!exam.reports.empty()) std::erase(incoming.context, hl7::remark_item(hl7::Remark::reported));
  if (order.action == hl7::Action::acquisition_complete &&
      hl7::holds_item(known.context, hl7::remark_item(hl7::Remark::not_done))) {
    incoming.context.push_back({std::string(hl7::status_code)});
  }
}

}  // namespace

void keep_phone_and_urgency(Request& request, const hl7::Order& order, const Exam& exam) {
  const std::string& known = exam.request.callback_phone;
  if (!order.says_phone && !known.empty()) request.callback_phone = known;
  if (request.asked >= exam.request.asked) request.asked = Urgency::p3;
}

void ExamChanges::add(const hl7::Order& order, Command command, bool is_optional) {
  plan_.steps.push_back({std::move(command), &order, is_optional});
}

void ExamChanges::leave(ExamId exam) {
  if (!std::ranges::contains(plan_.unchanged, exam)) {
    plan_.unchanged.push_back(exam);
  }
}

const Request& ExamChanges::request_in(const Exam& exam) const {
  const auto at = changed_.find(exam.id);
  return at == changed_.end() ? exam.request : at->second;
}

Request ExamChanges::merged(const Exam& exam, const hl7::Order& order, Request incoming) const {
  Request known = request_in(exam);
  if (is_repeated(exam, order)) return restated(exam, std::move(known));
  // Reports go to the system that orders the exam, not to the one that announced it.
  const bool orders_it =
      has(exam.flags, ExamFlag::announced) && !has(incoming.flags, ExamFlag::announced);
  if (orders_it) known.sealed = without_sender(known.sealed);
  const Protocol* protocol = around_.directory.protocol(exam.protocol);
  const hl7::Sealed before = with_version(known);
  hl7::Lateness late = hl7::lateness_of(order, before, around_.time);
  late.facts = late.facts || (orders_it && order.action == hl7::Action::submit);
  const hl7::Sealed stated = hl7::unsealed(incoming.sealed);
  hl7::Sealed taken = stated;
  if (around_.source == OrderSource::feed) {  // what a person types is never an echo
    if (!order.says_phone && !known.callback_phone.empty()) taken.callback_phone.clear();
    hl7::drop_echoes(order, before, taken);
    if (taken.callback_phone != stated.callback_phone)
      incoming.callback_phone = known.callback_phone;
    if (!late.order) hl7::set_contradiction_aside(order, before, protocol, taken);
    update_status(exam, order, before, taken);
  }
  hl7::Sealed after = hl7::merge(before, std::move(taken), late, protocol);
  late.order ? hl7::note_undone_side(order, stated, after) : hl7::settle_side(order, stated, after);
  if (orders_it) hl7::note_earlier_notice(before, after);
  return recorded(exam, order, stated, with_merged(known, std::move(incoming), after, late));
}

bool ExamChanges::is_repeated(const Exam& exam, const hl7::Order& order) const {
  if (around_.source != OrderSource::feed) return false;
  const hl7::Sealed known = hl7::unsealed(exam.request.sealed);
  const bool is_first = order.states_order && order.message_id == exam.message_id;
  return hl7::is_merged_message(order, known) ||
         (is_first && hl7::is_superseded_version(order, known, around_.time));
}

Request ExamChanges::recorded(const Exam& exam, const hl7::Order& order,
                              const hl7::Sealed& incoming, Request request) const {
  auto after = hl7::unseal(request.sealed);
  if (!after) return request;
  const hl7::Sealed before = with_version(request_in(exam));
  hl7::record_message(order, before, incoming, hl7::lateness_of(order, before, around_.time),
                      *after);
  request.sealed = hl7::seal_or(*std::move(after), request.sealed);
  return request;
}

Assessment ExamChanges::assessment_of(Exam exam, const Request& request) const {
  const Urgency asked = exam.request.asked;
  exam.request = request_in(exam);
  exam.request.asked = std::min(asked, exam.request.asked);
  return assess(exam, request, around_.directory);
}

bool ExamChanges::has_news(const Exam& exam, const Request& request) const {
  const bool orders_it = has(exam.flags, ExamFlag::announced) &&
                         !has(request.flags, ExamFlag::announced) && exam.message_id != message_id_;
  const bool urges =
      has(request.flags, ExamFlag::asked_stat) && !has(exam.flags, ExamFlag::asked_stat);
  const Request& known = request_in(exam);
  return orders_it || urges || without_trailer(request.sealed) != without_trailer(known.sealed) ||
         changes_attributes(known, request);
}

void ExamChanges::amend(const hl7::Order& order, const Exam& exam, Request request,
                        AmendOptions options) {
  const std::uint64_t seen = room::hash_of(request_in(exam).sealed).low;
  const Assessment assessment = assessment_of(exam, request);
  if (!request.sealed.empty()) changed_[exam.id] = request;
  add(order, Amend{std::move(request), order.message_id, options.is_identity, seen, assessment},
      options.is_optional);
}

void ExamChanges::change(const hl7::Order& order, const Exam& exam, Request request,
                         bool is_identity) {
  keep_phone_and_urgency(request, order, exam);
  if (!has_news(exam, request)) {
    move_time(order, exam, request.sealed);
    return leave(exam.id);
  }
  follow_hold(order, exam, hl7::is_on_hold(hl7::unsealed(request.sealed)));
  amend(order, exam, std::move(request), {.is_identity = is_identity});
}

Request ExamChanges::with_payload(const Exam& exam, const hl7::Order& order,
                                  const std::string& sealed) const {
  Request request = restated(exam, request_in(exam));
  request.sealed = sealed;
  return merged(exam, order, std::move(request));
}

void ExamChanges::add_context(const hl7::Order& order, const Exam& exam,
                              const std::string& sealed) {
  if (hl7::is_over(exam.state)) return;
  Request request = with_payload(exam, order, sealed);
  if (has_news(exam, request)) change(order, exam, std::move(request));
}

void ExamChanges::add_hazards(const hl7::Order& order, const Exam& exam,
                              const std::string& hazards) {
  Request request = with_payload(exam, order, hazards);
  if (has_news(exam, request)) amend(order, exam, std::move(request), {.is_optional = true});
}

void ExamChanges::restore_leading_zeros(const hl7::Order& order, const Exam& exam) {
  Request request = restated(exam, request_in(exam));
  const std::string known = hl7::unsealed(request.sealed).identity.ipp,
                    &whole = order.patient_number;
  if (known.size() >= whole.size() ||
      whole != std::string(whole.size() - known.size(), '0') + known)
    return;
  request.sealed = of_patient(order.request.sealed, request.sealed);
  request.patient_key = order.request.patient_key;
  amend(order, exam, std::move(request), {.is_identity = true, .is_optional = true});
}

void ExamChanges::set_aside(const hl7::Order& order, const Exam& exam, Concerns concerns,
                            const hl7::ContextItem& remark) {
  if (hl7::is_over(exam.state) || has(exam.flags, ExamFlag::announced)) return;
  Request request = restated(exam, request_in(exam));
  for (const Concern concern : list_of(concerns)) {
    request.sealed = hospital::set_aside(request.sealed, concern, remark);
  }
  if (has_news(exam, request)) amend(order, exam, std::move(request), {.is_optional = true});
}

void ExamChanges::report_refused(const hl7::Order& order, const Exam& exam) {
  const bool is_cancel = order.action == hl7::Action::cancel;
  const Request& incoming = order.request;
  const Request request = is_cancel ? with_payload(exam, order, context_only(incoming.sealed))
                                    : merged(exam, order, incoming);
  Assessment assessment = assessment_of(exam, request);
  std::vector<std::string> lines;
  if (is_cancel) {
    assessment.add(clinical::assess(clinical::Difference::cancellation));
    lines = {"annulation", hl7::procedure_words(incoming.procedure),
             std::string(hl7::side_in_french(incoming.side)),
             support::join(incoming.accessions, " ")};
  }
  const bool has_text = assessment.has_new_text && stage_of(exam) < ExamState::ready;
  if (has_text && assessment.impact != Impact::stop) assessment.add(Impact::stop, Concern::other);
  if (assessment.impact != Impact::stop) return;
  if (assessment.concerns.contains(Concern::urgency)) lines.emplace_back("urgence relevée");
  hl7::ContextItems all = listed_differences(exam.request, request);
  if (has_text) {
    for (const std::string& text :
         hl7::new_texts(hl7::unsealed(exam.request.sealed), hl7::unsealed(request.sealed)))
      all.push_back(hl7::as_item(text));
  }
  std::erase(lines, "");
  for (std::size_t i = lines.size(); i-- > 0;) all.insert(all.begin(), hl7::as_item(lines[i]));
  set_aside(order, exam, assessment.concerns,
            hl7::remark_item(hl7::Remark::refused, hl7::remark_on(hl7::Remark::list, all)));
}

void ExamChanges::move_time(const hl7::Order& order, const Exam& exam, const std::string& sealed) {
  const hl7::Sealed known = hl7::unsealed(request_in(exam).sealed), now = hl7::unsealed(sealed);
  const hl7::Provenance before = hl7::provenance_of(known), after = hl7::provenance_of(now);
  const bool has_moved = before.senders != after.senders || before.former != after.former ||
                         known.imaging != now.imaging;
  if (!has_moved) return;
  Request request = restated(exam, request_in(exam));
  request.sealed = sealed;
  amend(order, exam, std::move(request), {.is_identity = true, .is_optional = true});
}

/// Both commands are optional: the room pauses no exam that has begun, and resumes none that a
/// person has paused.
void ExamChanges::follow_hold(const hl7::Order& order, const Exam& exam, bool is_held) {
  const bool was_held = hl7::is_on_hold(hl7::unsealed(request_in(exam).sealed));
  if (is_held == was_held) return;
  if (is_held && exam.state != ExamState::held && !has_begun(exam)) {
    const std::string reason = stored_text(hl7::remark_item(hl7::Remark::held)) +
                               (order.reason.empty() ? "" : " : " + order.reason);
    add(order, Hold{exam.id, std::string(hl7::truncate(reason, limits::name_bytes))}, true);
  } else if (!is_held && exam.state == ExamState::held && resumed_.insert(exam.id).second) {
    add(order, Resume{exam.id}, true);
  }
}

hl7::ContextItems listed_differences(const Request& known, const Request& merged) {
  const hl7::Sealed before = hl7::unsealed(known.sealed), after = hl7::unsealed(merged.sealed);
  hl7::ContextItems items;
  for (const hl7::ContextItem& item : after.context) {
    const bool is_difference =
        hl7::is_dispute(item) || hl7::has_code_in(item, {hl7::changed_code, hl7::outdated_code,
                                                         hl7::unapplied_code, hl7::status_code});
    if (is_difference && !hl7::holds_item(before.context, item)) items.push_back(item);
  }
  return items;
}

Assessment assess_merge(const hl7::Order& order, const Exam& exam, const Surroundings& around) {
  Request request =
      hl7::is_about_patient(order.action)
          ? patient_update(record_for(exam, order), exam, {}, around).value_or(exam.request)
          : ExamChanges(around, order.message_id).merged(exam, order, order.request);
  keep_phone_and_urgency(request, order, exam);
  return assess(exam, request, around.directory);
}

hl7::Order record_for(const Exam& exam, hl7::Order record) {
  const hl7::Sealed known = hl7::unsealed(exam.request.sealed);
  hl7::Sealed incoming = hl7::unsealed(record.request.sealed);
  hl7::drop_echoes(record, known, incoming);
  const bool is_other_stay = identity::is_other_stay(stay_of(known), stay_of(incoming));
  const bool is_settled = !is_open(exam) && !has(exam.flags, ExamFlag::critical);
  for (hl7::ContextItem& item : incoming.context) {
    if (item.code != hl7::stay_code || item.remark == hl7::Remark::died) continue;
    if (is_other_stay || is_settled)
      item = hl7::labelled("other", is_other_stay ? "Autre séjour" : "Séjour", item);
  }
  // A laboratory goes on reporting for the whole stay.
  std::erase_if(incoming.context, [&](const hl7::ContextItem& item) {
    const bool is_in_time =
        item.flag == hl7::ResultFlag::critical ? is_open(exam) : stage_of(exam) < ExamState::ready;
    return record.is_result && !hl7::is_safety(item.code) && !is_in_time;
  });
  std::erase_if(incoming.attachments, [&](const hl7::Attachment& one) {
    const bool is_in_time =
        hl7::is_routine(document_item(one)) ? stage_of(exam) < ExamState::ready : is_open(exam);
    return record.is_result && !is_in_time;
  });
  record.request.sealed = hl7::seal_or(std::move(incoming), record.request.sealed);
  return record;
}

const Exam* exam_without_side(const hl7::Order& cancel, const std::vector<Exam>& exams) {
  const Request& incoming = cancel.request;
  if (incoming.side != Side::left && incoming.side != Side::right) return nullptr;
  const auto patient = hl7::patient_of(hl7::unsealed(incoming.sealed), incoming.key.number);
  for (const Exam& exam : exams) {
    const hl7::Sealed known = hl7::unsealed(exam.request.sealed);
    const auto is_filler = [&](const std::string& field) {
      return cancel.keyed_by_filler && hl7::piece(field, '^', 1) == cancel.filler.number;
    };
    const bool has_number = exam.request.key.number == incoming.key.number ||
                            is_filler(known.orc3) || is_filler(known.obr3);
    if (has_number && exam.request.establishment == incoming.establishment &&
        hl7::holds_item(known.context, remaining_side_item(incoming.side)) &&
        hl7::may_change_order(hl7::patient_of(known, patient.order), patient)) {
      return &exam;
    }
  }
  return nullptr;
}

}  // namespace vigie::hospital
