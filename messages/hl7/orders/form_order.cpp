#include "messages/hl7/orders/form_order.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/encoding/encoding.hpp"
#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/orders/identity.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/orders/unapplied.hpp"
#include "messages/hl7/terms/field_labels.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {
namespace {

/// Without control characters, and trimmed: a merge reads "LABEL : " as a withdrawal. Two quotes
/// alone are HL7's null, which the hospital would read as empty in an echoed field.
std::string entered_text(std::string_view typed, char line_break = '\n') {
  std::string text;
  for (; !typed.empty(); typed.remove_prefix(typed.starts_with("\r\n") ? 2 : 1)) {
    const char c = typed.front();
    if (c == '\r' || c == '\n') text += line_break;
    if (c == '\t') text += ' ';
    if (static_cast<unsigned char>(c) >= ' ' && c != 0x7F) text += c;
  }
  const std::string_view trimmed = support::trim(text);
  return trimmed == "\"\"" ? std::string() : std::string(trimmed);
}

bool needs_utf8(const OrderForm& form) {
  const std::string text =
      support::join({form.number, form.patient_number, form.name, form.given, form.sex,
                     form.birth_date, form.requester, form.phone, form.procedure, form.question,
                     form.history, form.weight, form.allergy, form.pregnancy, form.creatinine,
                     form.creatinine.empty() ? "" : form.creatinine_unit},
                    "");
  return !encoding::is_ascii(text);
}

std::string echoed_text(const std::string& text) { return escape(text, {}, "\\.br\\"); }

void set_echo_fields(const OrderForm& form, Sealed& payload) {
  payload.sending_application = payload.receiving_application = "VIGIE";
  payload.sending_facility = "BOARD";
  payload.receiving_facility = "GUARD";
  payload.processing_id = "P";
  if (needs_utf8(form)) payload.charset = hl7::name_of(Charset::utf8);
  payload.pv1 = "PV1||E";
  payload.orc2 = payload.obr2 = escape(form.number, {});
  payload.orc12 = '^' + echoed_text(form.requester);
  payload.obr4 = fmt::format("^{}^L", echoed_text(form.procedure));
  if (payload.obr4.size() > echo_bytes_max) payload.obr4.clear();
}

std::vector<ContextItem> clinical_items(const OrderForm& form) {
  ContextItem creatinine{"creatinine", entered_text(form.creatinine)};
  if (has_value(creatinine)) append_unit(creatinine, entered_text(form.creatinine_unit));
  return {{"allergy", entered_text(form.allergy)}, {"question", entered_text(form.question)},
          {"history", entered_text(form.history)}, creatinine,
          {"weight", entered_text(form.weight)},   {"pregnancy", entered_text(form.pregnancy)}};
}

/// Shows a text that its own field cannot hold.
ContextItem other_item(std::string_view segment, int field, const std::string& text) {
  return field_item("other", field_label(segment, field), place_name(segment, field), text);
}

void set_phone(const std::string& phone, Sealed& payload) {
  if (!is_no_phone(phone)) payload.callback_phone = truncate(phone, limits::name_bytes);
  if (payload.callback_phone != phone) payload.context.push_back(other_item("ORC", 14, phone));
}

void set_procedure(const std::string& words, Side side, Sealed& payload) {
  const std::string coded = words.empty() ? "" : fmt::format("^{}^L", words);
  payload.procedure = hl7::shortened(coded, limits::name_bytes);
  if (payload.procedure != coded) {
    payload.context.push_back({"procedure", coded});
  } else if (piece(coded, '^', 2) != words) {
    payload.context.push_back(other_item("OBR", 4, words));
  }
  const Laterality laterality = laterality_of(side, words);
  payload.version.side = laterality.side;
  payload.version.side_origin = laterality.origin;
  show_side(laterality, payload.context);
}

Sealed payload_of(const OrderForm& form) {
  Sealed payload;
  set_echo_fields(form, payload);
  set_patient(form, payload);
  payload.requester.family = entered_text(form.requester);
  payload.context = clinical_items(form);
  set_phone(entered_text(form.phone), payload);
  set_procedure(entered_text(form.procedure), form.side, payload);
  payload.context.insert(payload.context.begin(), {{"implant", entered_text(form.implant)},
                                                   {"precaution", entered_text(form.precaution)}});
  std::erase_if(payload.context, is_emptied);
  for (ContextItem& item : payload.context) item = with_typed_label(std::move(item));
  note_cut_text(payload, payload);
  return payload;
}

}  // namespace

void set_patient(const OrderForm& form, Sealed& payload) {
  const std::string ipp = echoed_text(form.patient_number);
  payload.pid = fmt::format("PID|||{}||{}^{}^^^^^L||{}|{}", ipp.empty() ? "" : ipp + "^^^^PI",
                            echoed_text(form.name), echoed_text(form.given),
                            escape(form.birth_date, {}), echoed_text(form.sex));
  payload.identity.ipp = entered_text(form.patient_number);
  payload.identity.birth_name = entered_text(form.name);
  payload.identity.given = entered_text(form.given);
  payload.identity.sex = entered_text(form.sex);
  payload.identity.birth_date = entered_text(form.birth_date, ' ');
}

Result<Order> order_of(const OrderForm& form, Day today) {
  Order order;
  Request& request = order.request;
  request.key.number = entered_text(form.number, ' ');
  if (request.key.number.empty()) return Error{Errc::bad_value, "Identifiant de message absent"};
  if (request.key.number.size() > limits::name_bytes) {
    return Error{Errc::bad_value, "Identifiant de message trop long"};
  }
  const Sealed payload = payload_of(form);
  auto bytes = seal(payload);
  if (!bytes) return Error{Errc::bad_value, "Identité trop longue"};
  order.message_id = form.number;
  order.patient_number = payload.identity.ipp;
  request.sealed = std::move(*bytes);
  request.side = payload.version.side;
  request.procedure = payload.procedure;
  request.callback_phone = payload.callback_phone;
  request.age_class = age_class(age_years(payload.identity.birth_date, today));
  request.flags = ExamFlag::identity_provisional;
  return order;
}

}  // namespace vigie::hl7
