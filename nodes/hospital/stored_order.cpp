#include "nodes/hospital/stored_order.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/hospital/feed_map.hpp"

namespace vigie::hospital {
namespace {

using ReplyJson = nlohmann::ordered_json;

/// Null if `object` is no object or lacks the key.
const ReplyJson& member_of(const ReplyJson& object, const char* key) {
  static const ReplyJson missing;
  const auto at = object.find(key);
  return at == object.end() ? missing : *at;
}

std::string text_member(const ReplyJson& object, const char* key) {
  const ReplyJson& value = member_of(object, key);
  return value.is_string() ? value.get<std::string>() : std::string();
}

std::vector<std::string> texts_member(const ReplyJson& object, const char* key) {
  std::vector<std::string> texts;
  for (const ReplyJson& value : member_of(object, key)) {
    if (value.is_string()) texts.push_back(value.get<std::string>());
  }
  return texts;
}

/// The hospitals of one legal entity share their order numbers.
bool is_open_exam_of(const ReplyJson& row, const OrderKey& key, const Directory& directory) {
  const Establishment* hospital = directory.establishment_named(text_member(row, "establishment"));
  const std::string state = text_member(row, "state");
  return hospital && hospital->legal_entity == key.legal_entity &&
         text_member(row, "order_authority") == key.authority &&
         text_member(row, "placer_order") == key.number && state != name_of(ExamState::refused) &&
         state != name_of(ExamState::cancelled) && state != name_of(ExamState::closed);
}

Request request_in_detail(const ReplyJson& detail, const OrderKey& key,
                          std::string_view federation) {
  Request request;
  request.key = key;
  request.sealed = text_member(detail, "sealed");
  request.side = side_of(text_member(detail, "side"));
  request.modality = modality_of(text_member(detail, "modality"));
  request.region = region_of(text_member(detail, "region"));
  request.procedure = text_member(detail, "procedure");
  request.callback_phone = text_member(detail, "callback_phone");
  request.accessions = texts_member(detail, "accessions");
  request.studies = texts_member(detail, "studies");
  request.priors = texts_member(detail, "priors");
  urgency_of(text_member(detail, "asked_urgency"), request.asked);
  for (const AgeClass age : {AgeClass::adult, AgeClass::child, AgeClass::infant}) {
    if (text_member(detail, "age_class") == name_of(age)) request.age_class = age;
  }
  request.patient_key =
      patient_key(federation, key.legal_entity, hl7::unsealed(request.sealed).identity.ipp);
  return request;
}

}  // namespace

std::optional<Exam> open_exam_in_detail(std::string_view json, const OrderKey& key,
                                        const Directory& directory) {
  const ReplyJson detail = ReplyJson::parse(json, nullptr, false);
  const bool shows_patient = detail.contains("sealed") && !detail.contains("withheld");
  if (!is_open_exam_of(detail, key, directory) || !shows_patient) return std::nullopt;
  Exam exam;
  if (const auto id = parse_exam_number(directory, text_member(detail, "id"))) exam.id = *id;
  exam.request = request_in_detail(detail, key, directory.federation);
  for (const std::string& flag : texts_member(detail, "flags")) {
    if (flag == "announced") exam.flags = exam.flags | ExamFlag::announced;
    if (flag == "asked_stat") exam.flags = exam.flags | ExamFlag::asked_stat;
  }
  for (const ReplyJson& item : member_of(detail, "timeline")) {
    const ReplyJson& index = member_of(item, "index");
    if (index.is_number_unsigned())
      exam.timeline.emplace_back().index = {index.get<std::uint64_t>()};
  }
  return exam;
}

std::string open_exam_in_list(std::string_view json, const OrderKey& key,
                              const Directory& directory) {
  const ReplyJson list = ReplyJson::parse(json, nullptr, false);
  for (const ReplyJson& row : member_of(list, "exams")) {
    if (is_open_exam_of(row, key, directory)) return text_member(row, "exam");
  }
  return {};
}

}  // namespace vigie::hospital
