#include "nodes/board/exams/form.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "messages/hl7/orders/context_items.hpp"
#include "messages/hl7/orders/form_order.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/workflow/birth_date.hpp"
#include "nodes/board/store/vault.hpp"
#include "nodes/hospital/feed_map.hpp"

namespace vigie::board {
namespace {

std::string in_language(Language language, const char* english, const char* french) {
  return language == Language::french ? french : english;
}

/// Empty: `value` is of the type that `key` takes.
std::string type_fault(std::string_view key, const Json& value, Language language) {
  if (value.is_null()) return {};
  if (key == "patient") {
    return value.is_object() ? "" : in_language(language, "expected an object", "objet attendu");
  }
  if (key == "phoned" || key == "create_only" || key == "instead_of_ultrasound") {
    return value.is_boolean() ? "" : "true, false";
  }
  return value.is_structured() ? in_language(language, "expected text", "texte attendu") : "";
}

Result<void> check_object(const Json& object, const std::string& prefix, Language language) {
  for (const auto& [key, value] : object.items()) {
    const std::string fault = type_fault(key, value, language);
    if (!fault.empty()) return field_error(prefix + key, fault);
  }
  return {};
}

/// Null counts as not given. The keys were checked against the API description (ApiDescription).
Result<void> check_types(const Json& form, Language language) {
  if (!form.is_object()) return bad_value("the form must be a JSON object");
  if (const auto checked = check_object(form, "", language); !checked) return checked;
  const auto patient = form.find("patient");
  if (patient == form.end() || patient->is_null()) return {};
  return check_object(*patient, "patient.", language);
}

std::string text_of(const Json& form, const char* key) {
  const auto at = form.find(key);
  if (at == form.end() || at->is_null()) return {};
  return at->is_string() ? at->get<std::string>() : at->dump();
}

Result<hl7::OrderForm> read_form(const Json& form, UtcTime now, Language language) {
  if (const auto checked = check_types(form, language); !checked) return checked.error();
  const Json patient = form.value("patient", Json());
  const auto born = presentation::read_birth_date(text_of(patient, "birth_date"), now, language);
  if (!born) return field_error("patient.birth_date", born.error().what);
  return hl7::OrderForm{.number = order_number_in(form),
                        .patient_number = text_of(patient, "number"),
                        .name = text_of(patient, "name"),
                        .given = text_of(patient, "given"),
                        .sex = text_of(patient, "sex"),
                        .birth_date = born->text,
                        .requester = text_of(form, "requester"),
                        .phone = text_of(form, "phone"),
                        .procedure = text_of(form, "procedure"),
                        .question = text_of(form, "question"),
                        .history = text_of(form, "history"),
                        .weight = text_of(form, "weight"),
                        .allergy = text_of(form, "allergy"),
                        .pregnancy = text_of(form, "pregnancy"),
                        .implant = text_of(form, "implant"),
                        .precaution = text_of(form, "precaution"),
                        .creatinine = text_of(form, "creatinine"),
                        .creatinine_unit = text_of(form, "creatinine_unit"),
                        .side = side_of(text_of(form, "side"))};
}

Result<void> set_codes(const Json& form, Request& request) {
  const std::string modality = text_of(form, "modality"), region = text_of(form, "region"),
                    urgency = text_of(form, "urgency"), side = text_of(form, "side");
  request.modality = hl7::modality_of_code(modality);
  if (request.modality == Modality::unknown) {
    return field_error("modality", modality + ": CT, MR, CR, US...");
  }
  if (!region.empty() && region_of(region) == Region::unknown) {
    return field_error("region",
                       region + ": head, neck, chest, abdomen_pelvis, spine, limb, whole_body");
  }
  request.region = region_of(region);
  if (!side.empty() && side_of(side) == Side::none) {
    return field_error("side", side + ": left, right, both");
  }
  if (!urgency.empty() && !urgency_of(urgency, request.asked)) {
    return field_error("urgency", urgency + ": p0, p1, p2 or p3");
  }
  return {};
}

void set_origin(const Json& form, const Establishment& hospital, Request& request) {
  const bool is_phoned = text_of(form, "phoned") == "true";
  request.establishment = hospital.id;
  request.key.legal_entity = hospital.legal_entity;
  request.key.authority = hospital.recipients.empty() ? hospital.name : hospital.recipients.front();
  if (text_of(form, "order").empty()) request.key.authority = is_phoned ? "phone" : "board";
  if (is_phoned) request.flags = request.flags | ExamFlag::phoned;
}

/// A merge replaces a question or history that the new version does not repeat.
void repeat_texts(const hl7::Sealed& known, hl7::Sealed& added) {
  hl7::ContextItems repeated;
  for (const hl7::ContextItem& item : known.context) {
    const bool is_added_to =
        std::ranges::contains(added.context, item.code, &hl7::ContextItem::code);
    if (is_added_to && hl7::has_code_in(item, {"question", "history"}) &&
        !hl7::holds_item(added.context, item))
      repeated.push_back(item);
  }
  added.context.insert(added.context.begin(), repeated.begin(), repeated.end());
}

}  // namespace

std::string order_number_in(const Json& form) {
  const std::string id = text_of(form, "id"), order = text_of(form, "order");
  return !order.empty() ? order : hash_name(id.empty() ? generate_token() : id);
}

Error field_error(const std::string& field, const std::string& cause) {
  return {Errc::bad_value, field + ": " + cause, {Why::none, {field}}};
}

Result<Submit> request_in(const Json& form, const Directory& directory, UtcTime now,
                          Language language) {
  const auto entered = read_form(form, now, language);
  if (!entered) return entered.error();
  const std::string name = text_of(form, "establishment");
  const Establishment* establishment = directory.establishment_named(name);
  if (!establishment) return Error{Errc::unknown_establishment, "establishment: " + name};
  auto order = hl7::order_of(*entered, hospital::french_day(now));
  if (!order) return order.error();
  Request& request = order->request;
  if (const auto set = set_codes(form, request); !set) return set.error();
  set_origin(form, *establishment, request);
  if (text_of(form, "instead_of_ultrasound") == "true") {
    request.flags = request.flags | ExamFlag::instead_of_ultrasound;
  }
  hospital::complete(*order, directory.federation);
  return Submit{{std::move(request)}, order->message_id};
}

Result<Submit> addition_in(Json form, const replies::ExamDetail& exam, const Directory& directory,
                           UtcTime now, Language language) {
  const hl7::Sealed known = hl7::unsealed(exam.sealed);
  for (const char* key : {"patient", "requester"}) {
    if (known.sending_application == "VIGIE" || text_of(form, key).empty()) continue;
    return field_error(key, in_language(language, "correct it in the hospital's system",
                                        "à corriger dans le logiciel de l'hôpital"));
  }
  const bool keeps_modality = text_of(form, "modality").empty();
  if (keeps_modality) form["modality"] = "CT";                   // a new request needs one
  if (text_of(form, "urgency").empty()) form["urgency"] = "p3";  // it can only rise
  form["establishment"] = exam.establishment;
  auto submit = request_in(form, directory, now, language);
  if (!submit) return submit;
  Request& request = submit->requests.front();
  request.key.authority = exam.order_authority;
  request.key.number = exam.placer_order;
  request.flags = exam.has(ExamFlag::announced) ? ExamFlag::announced : ExamFlag::none;
  if (keeps_modality) request.modality = Modality::unknown;
  hl7::Sealed added = hl7::unsealed(request.sealed);
  added.pv1 = added.orc2 = added.obr2 = "";  // the report must echo the hospital's
  if (text_of(form, "patient").empty()) added.pid.clear();
  repeat_texts(known, added);
  request.sealed = hl7::seal_or(std::move(added), request.sealed);
  return submit;
}

}  // namespace vigie::board
