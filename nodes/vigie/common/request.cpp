#include "nodes/vigie/common/request.hpp"

#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/form_order.hpp"
#include "messages/hl7/orders/identity.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/workflow/birth_date.hpp"
#include "nodes/client/client.hpp"
#include "nodes/vigie/common/hours.hpp"

namespace vigie::cli {
namespace {

/// The entry node derives the patient key from the payload.
Result<void> name_patient(const RequestFlags& flags, Request& request, hl7::Sealed& payload) {
  if ((flags.patient + flags.name + flags.given + flags.born).empty()) return {};
  const auto born = presentation::read_birth_date(flags.born, utc_now(), flags.language);
  if (!born) return born.error();
  if (born->years) request.age_class = hl7::age_class(*born->years);
  hl7::OrderForm form;
  form.patient_number = flags.patient;
  form.name = flags.name;
  form.given = flags.given;
  form.birth_date = born->text;
  hl7::set_patient(form, payload);
  return {};
}

}  // namespace

Result<Request> request_of(const RequestFlags& flags, const Establishment& establishment) {
  Request r;
  r.establishment = establishment.id;
  const std::string feed =
      establishment.recipients.empty() ? establishment.name : establishment.recipients.front();
  r.key = {establishment.legal_entity, flags.authority.empty() ? feed : flags.authority,
           flags.order};
  if (flags.instead_of_ultrasound) r.flags = r.flags | ExamFlag::instead_of_ultrasound;
  if (flags.phoned) {
    // No order yet: `relier`, at a regulator's desk, gives it its own.
    r.flags = r.flags | ExamFlag::phoned;
    r.key.authority = phone_authority;
    if (flags.order.empty()) r.key.number = to_hex({0, client::draw_id()}).substr(16);
  }
  r.modality = hl7::modality_of_code(flags.modality);
  if (r.modality == Modality::unknown && !flags.modality.empty()) {
    return bad_value("--modality " + flags.modality +
                     ": expected a DICOM modality code such as CT, MR, CR or DX");
  }
  r.region = region_of(flags.region);
  if (r.region == Region::unknown && !flags.region.empty() && flags.region != "unknown") {
    return bad_value("--region " + flags.region +
                     ": expected head, neck, chest, abdomen_pelvis, spine, limb, "
                     "whole_body");
  }
  if (!urgency_of(flags.urgency, r.asked)) {
    return Error{Errc::bad_value, "--urgency " + flags.urgency + ": expected p0, p1, p2 or p3"};
  }
  r.age_class = flags.age == "child"    ? AgeClass::child
                : flags.age == "infant" ? AgeClass::infant
                                        : AgeClass::adult;
  if (flags.age.empty()) r.age_class = AgeClass::unknown;
  const bool is_coded = flags.accepts_code && hl7::is_coded_procedure(flags.procedure);
  r.procedure = is_coded ? flags.procedure : hl7::free_text_procedure(flags.procedure);
  r.accessions = flags.accessions;
  r.studies = flags.studies;
  r.priors = flags.priors;
  r.callback_phone = flags.phone.empty() ? establishment.phone : flags.phone;
  r.protocol = flags.protocol;
  r.images_complete = flags.images_complete;
  r.images = flags.images;
  hl7::Sealed sealed;
  sealed.sending_application = "VIGIE";
  sealed.sending_facility = establishment.name;
  sealed.orc2 = hl7::escape(flags.order, {});
  sealed.procedure = r.procedure;
  sealed.callback_phone = r.callback_phone;
  if (const auto named = name_patient(flags, r, sealed); !named) return named.error();
  if (flags.phoned) {  // a call has only this text, and hazards are read from the context
    sealed.context = {{"question", flags.procedure}};
    if (hl7::hazards_of(sealed).empty()) sealed.context.clear();
  }
  auto bytes = hl7::seal(std::move(sealed));
  if (!bytes) return bytes.error();
  r.sealed = std::move(*bytes);
  return r;
}

}  // namespace vigie::cli
