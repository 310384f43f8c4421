#include "nodes/vigie/admin/repeated_order.hpp"

#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "messages/hl7/orders/same_patient.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/node/sealed_marks.hpp"
#include "nodes/hospital/revision.hpp"

namespace vigie::cli {
namespace {

bool is_open_exam_of(const Request& request, const Json& stored, const Establishment& hospital) {
  const std::string state = stored.value("state", "");
  return stored.value("establishment", "") == hospital.name &&
         stored.value("order_authority", "") == request.key.authority &&
         stored.value("placer_order", "") == request.key.number &&
         state != name_of(ExamState::refused) && state != name_of(ExamState::cancelled);
}

}  // namespace

Request merged_into_stored(Request request, const Json& stored, const Establishment& hospital,
                           UtcTime now) {
  Request known;
  known.sealed = stored.value("sealed", "");
  if (!is_open_exam_of(request, stored, hospital) || known.sealed.empty()) return request;
  const hl7::Sealed before = hl7::unsealed(known.sealed), said = hl7::unsealed(request.sealed);
  const bool is_same_text = without_trailer(known.sealed) == without_trailer(request.sealed);
  if (is_same_text || hl7::are_two_people(before.identity, said.identity)) return request;
  known.side = side_of(stored.value("side", ""));
  known.modality = modality_of(stored.value("modality", ""));
  known.region = region_of(stored.value("region", ""));
  known.procedure = stored.value("procedure", "");
  known.callback_phone = stored.value("callback_phone", "");
  const hl7::TimeReference time{{}, now};
  const bool is_late = hl7::is_older(said.order_time, before.order_time, time);
  const bool has_late_facts = is_late || hl7::is_older(said.order_time, before.facts_time, time);
  return hospital::revised(known, std::move(request), {is_late, has_late_facts});
}

}  // namespace vigie::cli
