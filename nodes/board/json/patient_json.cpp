#include "nodes/board/json/patient_json.hpp"

#include <nlohmann/json.hpp>
#include <utility>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/support/text.hpp"

namespace vigie::board {

std::string clean(const std::string& text) {
  const std::string dumped = Json(text).dump(-1, ' ', false, Json::error_handler_t::replace);
  return Json::parse(dumped).get<std::string>();
}

Json payload_json(std::string_view sealed) {
  const hl7::Sealed opened = hl7::unsealed(sealed);
  const hl7::Identity& who = opened.identity;
  Json out = Json::object();
  const auto set_if_present = [](Json& row, const char* key, const std::string& text) {
    if (!text.empty()) row[key] = clean(text);
  };
  Json patient = Json::object();
  set_if_present(patient, "usual_name", who.usual_name);
  set_if_present(patient, "birth_name", who.birth_name);
  set_if_present(patient, "given", who.given);
  set_if_present(patient, "birth_date", who.birth_date);
  set_if_present(patient, "sex", who.sex);
  set_if_present(patient, "number", who.ipp);
  set_if_present(patient, "ins", who.ins);
  set_if_present(patient, "status", who.status);
  set_if_present(patient, "visit", who.visit);
  for (const std::string& repetition : support::split(opened.former, "~")) {  // of a PID-3
    const std::string number = repetition.substr(0, repetition.find('^'));
    if (!number.empty()) patient["former_numbers"].push_back(clean(number));
  }
  if (!patient.empty()) patient["validated"] = who.validated;
  if (!patient.empty()) out["patient"] = std::move(patient);
  Json requester = Json::object();
  set_if_present(requester, "name", opened.requester.family);
  set_if_present(requester, "given", opened.requester.given);
  set_if_present(requester, "rpps", opened.requester.rpps);
  if (!requester.empty()) out["requester"] = std::move(requester);
  set_if_present(out, "callback_phone", opened.callback_phone);
  set_if_present(out, "procedure", opened.procedure);
  set_if_present(out, "exam_time", opened.exam_time);
  Json context = Json::array();
  for (const hl7::ContextItem& item : opened.context) {
    if (!hl7::is_emptied(item))
      context.push_back({{"code", item.code}, {"text", clean(stored_text(item))}});
  }
  if (!context.empty()) out["context"] = std::move(context);
  Json documents = Json::array();
  for (const hl7::Attachment& one : opened.attachments) {
    documents.push_back(
        {{"label", clean(one.label)}, {"type", clean(one.type)}, {"size_bytes", one.size_bytes}});
  }
  if (!documents.empty()) out["documents"] = std::move(documents);
  if (opened.cut) out["cut"] = true;
  return out;
}

void open_payloads(Json& reply) {
  if (!reply.is_structured()) return;
  for (Json& child : reply) open_payloads(child);
  const auto sealed = reply.find("sealed");
  if (sealed != reply.end() && sealed->is_string())
    *sealed = payload_json(sealed->get_ref<const std::string&>());
}

}  // namespace vigie::board
