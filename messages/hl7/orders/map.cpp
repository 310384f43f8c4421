#include "messages/hl7/orders/map.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/hl7/orders/action.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/context.hpp"
#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/orders/identity.hpp"
#include "messages/hl7/orders/imaging_facts.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/orders/order_join.hpp"
#include "messages/hl7/orders/results.hpp"
#include "messages/hl7/orders/unapplied.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/group.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {
namespace {

// What an ADT message says beyond its PID: which event it is, the patient's prior numbers, the stay
// that moves, and its clinical context.

/// What every MRG has in `field`; else `fallback`.
std::vector<std::string> prior_numbers(const Group& group, int field, std::string fallback) {
  std::vector<std::string> out;
  for (const Segment* mrg : group.all("MRG")) {
    if (std::string number = group.text(mrg, field); !number.empty())
      out.push_back(std::move(number));
  }
  if (out.empty() && !fallback.empty()) out.push_back(std::move(fallback));
  return out;
}

/// The patient's record does not say what is to be examined: its reason for the admission, say,
/// stands beside the order's question and never in its place.
std::vector<ContextItem> context_of_record(const Group& group) {
  std::vector<ContextItem> out = context_of(group);
  for (ContextItem& item : out) {
    for (const std::string_view code :
         {"question", "urgency", "instruction", "region", "side", "procedure"}) {
      if (item.code != code) continue;
      item = labelled("other", std::string(label_of_code(code)) + " (dossier du patient)", item);
    }
  }
  sort_by_importance(out);
  return out;
}

/// MRG names another patient than PID: by their numbers if both have one, else by the INS.
bool names_prior_patient(const Group& group, const Sealed& prior, const Sealed& now) {
  if (!prior.identity.ipp.empty() && !now.identity.ipp.empty())
    return prior.identity.ipp != now.identity.ipp;
  if (!ins_number(prior).empty()) return ins_number(prior) != ins_number(now);
  return !prior.identity.ipp.empty() ||
         group.pid->field(3).find(group.text(group.mrg, 1)) == std::string_view::npos;
}

/// MRG-4, MRG-1 and MRG-2 are the former PID-2, PID-3 and PID-4.
Sealed prior_patient(const Group& group) {
  Sealed prior;
  if (group.mrg == nullptr) return prior;
  prior.pid = "PID|";
  for (const int field : {4, 1, 2})
    prior.pid += '|' + standard(group.mrg->field(field), group.message->separators());
  prior.identity.ipp = patient_number(group, group.mrg, 1).value;
  return prior;
}

/// Sets action, numbers and moved stay of `order`, whose patient number and time are set, and the
/// context and times of `sealed`, whose PID is set.
void read_patient_event(const Group& group, std::string_view trigger, Sealed& sealed,
                        Order& order) {
  const Sealed prior = prior_patient(group);
  const bool is_another = names_prior_patient(group, prior, sealed);
  if (is_move_event(trigger) && is_another) {
    order.moved = MovedStay{prior_numbers(group, 3, group.text(group.pid, 18)),
                            prior_numbers(group, 5, group.text(group.pv1, 19)),
                            trigger == "A42" || trigger == "A45" || trigger == "A50"};
  }
  const bool states_identity = order.moved || is_identity_event(trigger);
  order.action = states_identity ? Action::amend_identity : Action::update_context;
  order.numbers = patient_numbers(sealed);
  if (states_identity && group.mrg != nullptr) {
    const std::string& number = order.prior_patient_number = prior.identity.ipp;
    const bool differs = number != order.patient_number || ins_number(prior) != ins_number(sealed);
    if (is_another || (differs && !ins_number(prior).empty())) order.prior = prior;
    order.changes_only_ins = number.empty() ? is_another && (trigger == "A46" || trigger == "A47")
                                            : number == order.patient_number;
    const auto before = identity::patient_numbers(identity::number_field(prior.pid));
    order.numbers.insert(order.numbers.end(), before.begin(), before.end());
  }
  sealed.context = context_of_record(group);
  add_end_of_stay(group, trigger, sealed.context);
  sealed.attachments = attachments_of(group);
  if (states_identity) sealed.record_time = order.time;
  if (!sealed.context.empty()) sealed.facts_time = order.time;
}

bool is_version(std::string_view version) {
  return version.size() >= 3 && version.substr(0, 2) == "2." && version[2] >= '1' &&
         version[2] <= '9' && (version.size() == 3 || version[3] == '.');
}

/// What the message says itself: sent again, it is the same, whatever came meanwhile.
std::string_view charset_in(const Message& message) {
  if (message.is_beyond_ascii()) {
    return hl7::name_of(message.charset());
  }
  const auto said = charset_named(message.msh().field(18), message.separators().repetition);
  // Many systems say so whatever else they write.
  const bool tells = said && *said != Charset::utf8 && *said != Charset::ascii;
  return tells ? hl7::name_of(*said) : std::string_view();
}

void seal_header(const Message& message, const Feed& feed, Sealed& out) {
  const auto field = [&](int n) { return standard(message.msh().field(n), message.separators()); };
  out.sending_application = field(3);
  out.sending_facility = field(4);
  out.receiving_application = field(5);
  out.receiving_facility = field(6);
  out.processing_id = field(11);
  out.profile = field(21);
  out.charset = charset_in(message);
  if (out.charset.empty() && feed.written) out.feed_charset = hl7::name_of(*feed.written);
  out.repertoire = repertoire_stamp(out.charset, feed.charset, feed.repertoire_max);
}

/// @param segment ORC or EVN, with the `field` that says when the event took place.
MessageTime time_of(const Group& group, const Segment* segment, int field) {
  return {valid_timestamp(group.text(segment, field)),
          valid_timestamp(group.text(&group.message->msh(), 7))};
}

void seal_patient(const Group& group, Sealed& out) {
  const Separators& separators = group.message->separators();
  out.pid = group.pid == nullptr ? "" : standard(group.pid->raw, separators);
  out.pv1 = group.pv1 == nullptr ? "" : standard(group.pv1->raw, separators);
  out.identity = identity_of(group);
}

void seal_order(const Group& group, Sealed& out) {
  const auto field = [&](const Segment* segment, int n) {
    const bool is_empty = segment == nullptr || is_null(segment, n);
    return is_empty ? std::string{} : standard(segment->field(n), group.message->separators());
  };
  // Of a text that the reader has among the context there is room for one copy.
  const auto short_field = [&](const Segment* segment, int n) {
    std::string text = field(segment, n);
    return text.size() <= echo_bytes_max ? text : std::string{};
  };
  out.orc2 = field(group.orc, 2);
  out.orc3 = field(group.orc, 3);
  out.orc12 = field(group.orc, 12);
  out.orc17 = field(group.orc, 17);
  out.orc21 = field(group.orc, 21);
  out.obr2 = field(group.obr, 2);
  out.obr3 = field(group.obr, 3);
  // "Cancel" and "examination done" say what the message is, not what was asked.
  out.obr4 = by_procedure(group.text(group.obr, 4)) ? std::string{} : short_field(group.obr, 4);
  out.obr16 = field(group.obr, 16);
  out.obr18 = field(group.obr, 18);
  out.obr19 = field(group.obr, 19);
  out.obr24 = field(group.obr, 24);
  out.obr31 = short_field(group.obr, 31);
}

Bits128 content_hash(const Group& group, Action action) {
  std::vector<std::string_view> parts = {name_of(action)};
  for (const auto* list : {&group.shared, &group.own}) {
    for (const Segment* segment : *list) {
      parts.push_back(segment->raw);
    }
  }
  const std::string digest = sha256(parts);
  const auto word = [&digest](std::size_t from) {
    std::uint64_t out = 0;
    for (std::size_t i = from; i < from + 8; ++i) {
      out = (out << 8) | static_cast<unsigned char>(digest[i]);
    }
    return out;
  };
  return {word(0), word(8)};
}

std::vector<std::string> values_of(const std::vector<Found>& found) {
  std::vector<std::string> out;
  for (const Found& one : found) {
    out.push_back(one.value);
  }
  return out;
}

std::string bounded(std::string_view text) {
  return std::string(truncate(text, limits::name_bytes));
}

/// The rows about the patient, shared by orders and ADT.
void fill_patient(const Group& group, Day today, const Identity& identity, Order& out) {
  out.patient_number = identity.ipp;
  out.ins = identity.ins;
  out.visit = identity.visit;
  out.age_years = age_years(identity.birth_date, today);
  out.request.age_class = age_class(out.age_years);
  if (!identity.validated) {
    out.request.flags = out.request.flags | ExamFlag::identity_provisional;
  }
  if (group.message->bad_charset()) {
    out.request.flags = out.request.flags | ExamFlag::bad_charset;
  }
}

void fill_exam(const Group& group, Order& out) {
  Request& request = out.request;
  const FoundRegion region = region_of_order(group);
  const AskedUrgency urgency = urgency_of_code(priority_of(group).value, group.text(group.pv1, 2));
  request.modality = modality_of_exam(group).modality;
  request.region = region.region;
  request.side = region.side;
  request.asked = urgency.urgency;
  request.procedure = shortened(procedure_of(group).value, limits::name_bytes);
  request.accessions = values_of(accessions_of(group));
  request.studies = values_of(studies_of(group));
  const Found phone = callback_phone(group);
  request.callback_phone = bounded(phone.value);
  out.says_phone = phone.source != "feed" || empties_phone(group);
  if (urgency.rings_as_p0) request.flags = request.flags | ExamFlag::asked_stat;
  if (urgency.mapped) request.flags = request.flags | ExamFlag::urgency_mapped;
  out.ultrasound = request.modality == Modality::us;
  if (request.modality == Modality::unknown) {
    request.flags = request.flags | ExamFlag::modality_unknown;
  }
  std::string source;
  out.requester = requester_of(group, source);
  out.reason = shortened(reason_of(group).value, limits::name_bytes);
  out.exam_time = bounded(exam_time_of(group).value);
  const ProcedureRule* rule = rule_of(group);
  out.pathway = rule == nullptr ? std::string{} : rule->pathway;
}

/// Key and establishment. @return a refusal, or nullopt when they are set.
std::optional<Refusal> fill_key(const Group& group, Order& out) {
  auto claimed = establishment_of(group);
  if (!claimed) {
    return claimed.refusal();
  }
  out.new_name = claimed->is_new_name ? bounded(claimed->claim.value) : std::string{};
  out.request.establishment = claimed->establishment->id;
  out.request.key.legal_entity = claimed->establishment->legal_entity;
  if (group.orc == nullptr) {
    return std::nullopt;  // ADT: about a patient, not about an order
  }
  const Found number = order_number(group);
  const Found authority = order_authority(group, number);
  if (!number) {
    return refuse(ErrorCode::required_field, orc_place(group, 2), "Numéro de demande absent");
  }
  if (number.value.size() > limits::name_bytes || authority.value.size() > limits::name_bytes) {
    return refuse(ErrorCode::data_type, orc_place(group, 2), "Numéro de demande trop long");
  }
  out.request.key.authority = authority.value;
  out.request.key.number = number.value;
  if (const Found filler = filler_number(group)) {
    out.filler = {out.request.key.legal_entity, bounded(order_authority(group, filler).value),
                  bounded(filler.value)};
    out.keyed_by_filler = number.source == filler.source;
  }
  return std::nullopt;
}

std::optional<Refusal> require_segments(const Group& group, Action action) {
  if (action == Action::submit && group.pid == nullptr) {
    return refuse(ErrorCode::segment_sequence, {"PID", 1}, "Segment PID absent");
  }
  if (action == Action::submit && group.obr == nullptr) {
    return refuse(ErrorCode::segment_sequence, {"OBR", group.orc->occurrence},
                  "Segment OBR absent");
  }
  return std::nullopt;
}

/// `sealed` into the order. @return a refusal when the identity is longer than can be kept.
std::optional<Refusal> put_seal(Sealed sealed, Order& out) {
  note_cut_text(sealed, sealed);
  auto bytes = seal(std::move(sealed));
  if (!bytes) {
    return refuse(ErrorCode::data_type, {"PID", 1}, "Identité trop longue");
  }
  out.request.sealed = std::move(bytes).value();
  return std::nullopt;
}

/// What stands beside the patient and the echo fields.
void seal_rest(const Group& group, const Order& order, Control control, Sealed& out) {
  out.requester = order.requester;
  out.callback_phone = order.request.callback_phone;
  out.procedure = order.request.procedure;
  // Before, TQ1-7 is when somebody wants it.
  out.exam_time = order.action == Action::acquisition_complete ? order.exam_time : std::string{};
  out.context = context_of(group);
  const Laterality laterality = laterality_of(group);
  if (control.is_held || control.goes_on) {
    out.context.push_back(remark_item(control.is_held ? Remark::held : Remark::released));
  }
  add_result_status(group, order.action, out.context);
  show_side(laterality, out.context);
  out.version = {laterality.side, laterality.origin, modality_of_order(group).modality,
                 order.request.region};
  if (order.states_order) out.order_time = order.time;
  // A release outdates an earlier hold that arrives late, but no version of the order.
  if (order.action == Action::release) out.facts_time = order.time;
  if (order.action == Action::submit) {  // there is nothing yet that could be emptied
    std::erase_if(out.context, is_emptied);
  }
  out.attachments = attachments_of(group);
  out.imaging = imaging_facts_of(group, order.action);
}

Checked<Order> map_group(const Group& group, const Kind& kind, Day today) {
  Order out;
  const auto action = action_of(group, kind);
  if (!action) {
    return action.refusal();
  }
  out.action = *action;
  const Control control = control_of(group, out.action);
  out.states_order = control.states_order;
  out.is_replaced = control.is_replaced;
  out.is_replacement = control.is_replacement;
  out.is_complete = control.is_complete;
  out.time = time_of(group, group.orc, 9);
  out.can_be_request = group.pid != nullptr && group.obr != nullptr;
  out.message_id = group.message->text(&group.message->msh(), 10, 0);
  out.sender = group.text(&group.message->msh(), 3);
  if (auto refusal = fill_key(group, out)) {
    return *std::move(refusal);
  }
  if (auto refusal = require_segments(group, out.action)) {
    return *std::move(refusal);
  }
  Sealed sealed;
  seal_header(*group.message, *group.feed, sealed);
  seal_patient(group, sealed);
  seal_order(group, sealed);
  fill_patient(group, today, sealed.identity, out);
  fill_exam(group, out);
  seal_rest(group, out, control, sealed);
  out.content_hash = content_hash(group, out.action);
  if (auto refusal = put_seal(std::move(sealed), out)) {
    return *std::move(refusal);
  }
  return out;
}

Checked<Order> map_patient(const Group& group, const Kind& kind, Day today) {
  Order out;
  out.time = time_of(group, group.message->find("EVN"), 2);
  out.message_id = group.message->text(&group.message->msh(), 10, 0);
  out.sender = group.text(&group.message->msh(), 3);
  if (auto refusal = fill_key(group, out)) {
    return *std::move(refusal);
  }
  Sealed sealed;
  seal_patient(group, sealed);
  fill_patient(group, today, sealed.identity, out);
  if (out.patient_number.empty() && ins_number(sealed).empty()) {
    return refuse(ErrorCode::required_field, {"PID", group.pid->occurrence, 3},
                  "Identifiant patient (IPP) absent");
  }
  if (is_result_type(kind.type)) {
    out.action = Action::update_context;
    out.is_result = true;
    out.numbers = patient_numbers(sealed);
    sealed.context = context_of_result(group);
    sealed.attachments = documents_of_result(group);
    sealed.facts_time = out.time;
  } else {
    read_patient_event(group, kind.trigger, sealed, out);
  }
  out.content_hash = content_hash(group, out.action);
  if (auto refusal = put_seal(std::move(sealed), out)) {
    return *std::move(refusal);
  }
  return out;
}

Checked<std::vector<Order>> nothing_of(const Message& message, const Feed& feed) {
  Order out;
  out.action = Action::nothing;
  out.message_id = message.text(&message.msh(), 10, 0);
  Sealed sealed;
  seal_header(message, feed, sealed);
  if (auto refusal = put_seal(std::move(sealed), out)) {
    return *std::move(refusal);
  }
  return std::vector<Order>{std::move(out)};
}

/// Of the ADT events that are not about identity, only a move between patients can be refused:
/// hospitals send all of theirs, and most concern no exam.
Checked<std::vector<Order>> map_other_event(const Message& message, const Feed& feed,
                                            const Kind& kind, Day today) {
  std::vector<Order> out;
  for (const Group& group : patient_groups(message, feed)) {
    if (auto order = map_patient(group, kind, today)) {
      out.push_back(*std::move(order));
    } else if (is_move_event(kind.trigger) &&
               group.pid->field(3).find(group.text(group.mrg, 1)) == std::string_view::npos &&
               establishment_of(group)) {
      return order.refusal();
    }
  }
  if (!out.empty()) {
    return out;
  }
  return nothing_of(message, feed);
}

/// A message without hazards is accepted: a sender that retries it would hold back the next one.
/// @param unsupported The answer for an unknown type, which may be meant as an order.
Checked<std::vector<Order>> map_result(const Message& message, const Feed& feed, Day today,
                                       Refusal unsupported) {
  const Kind kind{message.text(&message.msh(), 9, 1), {}};
  if (!is_result_type(kind.type)) return unsupported;
  if (!message.find("PID") && (message.find("OBX") || message.find("AL1"))) {
    return refuse(ErrorCode::segment_sequence, {"MSH", 1}, "Segment PID absent");
  }
  std::vector<Order> out;
  for (const Group& group : patient_groups(message, feed)) {
    const ContextItems context = context_of_result(group);
    if (context.empty() && documents_of_result(group).empty()) continue;
    auto order = map_patient(group, kind, today);
    if (!order && std::ranges::any_of(context, is_hazard_of_result)) return order.refusal();
    if (order) out.push_back(*std::move(order));
  }
  if (out.empty()) return nothing_of(message, feed);
  return out;
}

}  // namespace

std::optional<Refusal> check_header(const Message& message, const Feed& feed) {
  const Segment* msh = &message.msh();
  const std::string id = message.text(msh, 10, 0);
  if (id.empty()) {
    return refuse(ErrorCode::required_field, {"MSH", 1, 10}, "Identifiant de message absent");
  }
  if (id.size() > limits::name_bytes) {
    return refuse(ErrorCode::data_type, {"MSH", 1, 10}, "Identifiant de message trop long");
  }
  const std::string processing = message.text(msh, 11);
  const bool training = feed.federation == FederationMode::training;
  const bool drill = processing == "T" || processing == "D";
  if (!processing.empty() && processing != "P" && !(training && drill)) {
    return refuse(ErrorCode::processing_id, {"MSH", 1, 11},
                  drill ? "Message de test refusé : cette fédération est en production"
                        : "Mode de traitement inconnu (MSH-11)");
  }
  const std::string version = message.text(msh, 12);
  if (!version.empty() && !is_version(version)) {
    return refuse(ErrorCode::version_id, {"MSH", 1, 12}, "Version HL7 non prise en charge");
  }
  return std::nullopt;
}

std::string hospital_named_in(const Message& message) {
  const Feed any;
  const auto kind = kind_of(message);
  const auto groups =
      kind && kind->type == "ADT" ? patient_groups(message, any) : order_groups(message, any);
  if (groups.empty()) return message.text(&message.msh(), 4);
  for (const Found& claim : hospital_claims(groups.front())) {
    if (claim) return claim.value;
  }
  return {};
}

Checked<std::vector<Order>> map_message(const Message& message, const Feed& feed, Day today) {
  if (auto refusal = check_header(message, feed)) {
    return *std::move(refusal);
  }
  const auto kind = kind_of(message);
  if (!kind) {
    return map_result(message, feed, today, kind.refusal());
  }
  const bool adt = kind->type == "ADT";
  if (adt && !is_identity_event(kind->trigger)) {
    return map_other_event(message, feed, *kind, today);
  }
  const auto groups = adt ? patient_groups(message, feed) : order_groups(message, feed);
  if (groups.empty() || groups.size() > limits::orders_per_message) {
    const std::string_view name = adt ? "PID" : "ORC";
    return refuse(ErrorCode::segment_sequence, {std::string(name), 1},
                  groups.empty() ? "Segment " + std::string(name) + " absent"
                                 : "Trop de demandes dans un message");
  }
  std::vector<Order> out;
  for (const Group& group : groups) {
    auto order = adt ? map_patient(group, *kind, today) : map_group(group, *kind, today);
    if (!order) {
      return order.refusal();
    }
    if (adt) {
      out.push_back(*std::move(order));
    } else {
      add_order(out, *std::move(order));
    }
  }
  pair_replacements(out);
  return out;
}

}  // namespace vigie::hl7
