#include "messages/hl7/engines/engine_result.hpp"

#include <algorithm>

#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/orders/identity.hpp"
#include "messages/hl7/orders/map.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::size_t engine_results_max = 64;

/// One group for each OBR, with the segments that follow it and the ORC before it.
std::vector<Group> result_groups(const Message& message, const Feed& feed) {
  std::vector<Group> out;
  const Segment* orc = nullptr;
  for (const Segment& segment : message.segments()) {
    if (segment.name == "ORC") orc = &segment;
    if (segment.name == "OBR") {
      Group& group = out.emplace_back();
      group.message = &message;
      group.feed = &feed;
      group.pid = message.find("PID");
      group.pv1 = message.find("PV1");
      group.orc = orc;
      group.obr = &segment;
    }
    if (!out.empty()) out.back().own.push_back(&segment);
  }
  return out;
}

/// An engine names the hospital as the receiver, as the sender, or as the issuer of a number.
Checked<EstablishmentId> hospital_of_result(const Group& group) {
  const auto& hospitals = group.feed->establishments;
  if (hospitals.size() == 1 && group.feed->takes_any_name) return hospitals.front().id;
  std::vector<Found> claims = hospital_claims(group);
  claims.push_back(group.at(&group.message->msh(), 6));
  claims.push_back(group.at(group.pid, 3, 4));
  std::vector<EstablishmentId> named;
  for (const FeedEstablishment& hospital : hospitals) {
    const auto names_it = [&](const Found& claim) {
      return claim && answers_to(hospital, claim.value);
    };
    if (std::ranges::any_of(claims, names_it)) named.push_back(hospital.id);
  }
  if (named.size() == 1) return named.front();
  if (named.empty()) return unknown_hospital({"MSH", 1, 6}, group.text(&group.message->msh(), 6));
  return Refusal{
      ErrorCode::unknown_key, {"MSH", 1, 6}, "Le message nomme plusieurs établissements"};
}

/// The patient's numbers, names and birth date, and the order's numbers; not the rest of the PID.
Checked<std::string> patient_of_result(const Group& group) {
  Sealed patient;
  patient.identity = identity_of(group);
  if (patient.identity.ipp.empty() && group.text(group.pid, 3).empty()) {
    return Refusal{ErrorCode::required_field, {"PID", 1, 3}, "Identifiant patient (IPP) absent"};
  }
  patient.obr2 = escape(first_of({group.at(group.obr, 2), group.at(group.orc, 2)}).value, {});
  patient.obr3 = escape(first_of({group.at(group.obr, 3), group.at(group.orc, 3)}).value, {});
  patient.pid = "PID|1";
  for (const int field : {2, 3, 4}) {
    patient.pid += "|" + standard(group.pid->field(field), group.message->separators());
  }
  auto bytes = seal(std::move(patient));
  if (bytes && bytes->size() <= limits::identity_bytes) return std::move(bytes).value();
  return Refusal{ErrorCode::data_type, {"PID", 1}, "Identité trop longue"};
}

/// Everything but the result itself.
Checked<NoteFinding> subject_of_result(const Group& group) {
  const auto hospital = hospital_of_result(group);
  if (!hospital) return hospital.refusal();
  const auto patient = patient_of_result(group);
  if (!patient) return patient.refusal();
  const auto accessions = accessions_of(group), studies = studies_of(group);
  NoteFinding out;
  out.establishment = *hospital;
  out.sealed = *patient;
  out.accession = accessions.empty() ? first_of({group.at(group.obr, 2), group.at(group.obr, 3),
                                                 group.at(group.orc, 2), group.at(group.orc, 3)})
                                           .value
                                     : accessions.front().value;
  if (!studies.empty()) out.study = studies.front().value;
  const Place place{"OBR", group.obr->occurrence, 2};
  if (out.accession.empty() && out.study.empty()) {
    return Refusal{ErrorCode::required_field, place,
                   "Ni numéro d'accession ni identifiant d'étude"};
  }
  if (out.accession.size() > limits::name_bytes) {
    return Refusal{ErrorCode::data_type, place, "Numéro d'accession trop long"};
  }
  out.engine = group.feed->engine->name;
  const std::string version = group.message->get("SFT", 2);
  out.version =
      version.empty() ? group.feed->engine->version : hl7::shortened(version, limits::name_bytes);
  return out;
}

bool lists_text(const std::vector<std::string>& texts, std::string_view wanted) {
  return std::ranges::any_of(texts,
                             [&](const std::string& text) { return same_text(text, wanted); });
}

Verdict verdict_by(const FindingRule& rule, std::string_view value) {
  return lists_text(rule.positive, value)   ? Verdict::positive
         : lists_text(rule.doubt, value)    ? Verdict::doubt
         : lists_text(rule.negative, value) ? Verdict::negative
                                            : Verdict::unknown;
}

/// OBX-11 and OBR-25 do not say that the value is missing, pending, wrong or deleted.
bool has_usable_status(const Group& group, const Segment* obx) {
  const std::string status = group.text(obx, 11);
  return (status.empty() || is_one_of(status, "F C P R U")) &&
         !is_one_of(group.text(group.obr, 25), "X I O S Y Z");
}

class ResultList {
 public:
  void add_observation(const Group& group, const Segment* obx, const NoteFinding& subject) {
    const std::string code = group.text(obx, 3);
    if (code == "113014" || lists_text(group.feed->engine->ignored_codes, code)) return;
    std::vector<std::string_view> values = group.message->repetitions(obx, 5);
    if (values.empty()) values.emplace_back();
    const bool is_coded = is_one_of(group.text(obx, 2), "CE CWE CNE");
    for (const std::string_view raw : values) {
      const std::string value = is_coded ? group.message->part(raw, 1) : group.message->plain(raw);
      add_value(*group.feed->engine, code, value, has_usable_status(group, obx), subject);
    }
  }

  std::vector<NoteFinding> take() {
    std::vector<NoteFinding> out;
    for (const Verdict verdict :
         {Verdict::positive, Verdict::doubt, Verdict::unknown, Verdict::negative}) {
      for (const NoteFinding& result : results_) {
        if (result.verdict == verdict) out.push_back(result);
      }
    }
    return out;
  }
  std::size_t size() const { return results_.size(); }

 private:
  void add_value(const FeedEngine& engine, const std::string& code, const std::string& value,
                 bool is_usable, NoteFinding result) {
    std::string shown = code + "=" + value + (is_usable ? "" : " (statut non exploitable)");
    std::ranges::replace(shown, '\n', ' ');
    result.value = hl7::shortened(shown, limits::name_bytes);
    std::vector<const FindingRule*> rules;
    for (const FindingRule& rule : engine.findings) {
      if (same_text(rule.code, code)) rules.push_back(&rule);
    }
    bool is_known = false;
    for (const FindingRule* rule : rules) {
      result.finding = rule->finding;
      result.verdict = is_usable ? verdict_by(*rule, value) : Verdict::unknown;
      if (result.verdict == Verdict::unknown) continue;
      add(result);
      is_known = true;
    }
    if (is_known) return;
    if (rules.size() != 1) result.finding.clear();
    result.verdict = Verdict::unknown;
    add(result);
  }

  /// Of several unlisted codes the first is kept: it already sends the reader to the engine.
  void add(const NoteFinding& result) {
    const auto is_same = [&](const NoteFinding& known) {
      return known.accession == result.accession && known.study == result.study &&
             known.sealed == result.sealed && known.finding == result.finding &&
             known.verdict == result.verdict;
    };
    if (results_.size() <= engine_results_max && std::ranges::none_of(results_, is_same)) {
      results_.push_back(result);
    }
  }

  std::vector<NoteFinding> results_;
};

std::optional<Refusal> check_result_structure(const Message& message) {
  if (message.get("MSH", 9) != "ORU") {
    return Refusal{
        ErrorCode::message_type, {"MSH", 1, 9}, "Ce flux ne reçoit que des résultats d'IA (ORU)"};
  }
  if (message.find("PID") == nullptr || message.find("PID", 2) != nullptr) {
    return Refusal{
        ErrorCode::segment_sequence, {"PID", 1}, "Un segment PID, et un seul, est attendu"};
  }
  const Segment *obr = message.find("OBR"), *obx = message.find("OBX");
  if (obr == nullptr || (obx != nullptr && obx < obr)) {
    return Refusal{ErrorCode::segment_sequence, {"OBR", 1}, "Segment OBR absent avant les OBX"};
  }
  if (message.find("OBR", limits::orders_per_message + 1) != nullptr) {
    return Refusal{ErrorCode::segment_sequence, {"OBR", 1}, "Trop d'examens dans un message"};
  }
  return std::nullopt;
}

}  // namespace

Checked<std::vector<NoteFinding>> map_engine_result(const Message& message, const Feed& feed) {
  if (auto refusal = check_header(message, feed)) return *std::move(refusal);
  if (auto refusal = check_result_structure(message)) return *std::move(refusal);
  ResultList results;
  for (const Group& group : result_groups(message, feed)) {
    const auto subject = subject_of_result(group);
    if (!subject) return subject.refusal();
    for (const Segment* obx : group.all("OBX")) results.add_observation(group, obx, *subject);
  }
  if (results.size() == 0) {
    return Refusal{ErrorCode::required_field, {"OBX", 1, 5}, "Aucun résultat dans le message"};
  }
  if (results.size() > engine_results_max) {
    return Refusal{ErrorCode::segment_sequence, {"OBX", 1}, "Trop de résultats dans un message"};
  }
  return results.take();
}

}  // namespace vigie::hl7
