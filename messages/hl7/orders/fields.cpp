#include "messages/hl7/orders/fields.hpp"

#include <algorithm>

#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {
namespace {

using Candidates = std::vector<const FeedEstablishment*>;

/// 9 digits; 2A and 2B begin Corsica's.
bool is_finess(std::string_view text) {
  const bool is_corsican = text.starts_with("2A") || text.starts_with("2B");
  return text.size() == 9 &&
         text.find_first_not_of("0123456789", is_corsican ? 2 : 0) == std::string_view::npos;
}

/// 9 digits, or Struct_IdNat: 1 and 9 digits.
std::string_view finess_of(std::string_view text) {
  return text.size() == 10 && text[0] == '1' && is_finess(text.substr(1)) ? text.substr(1) : text;
}

/// ORC-21.10 counts only as an identifier of a structure.
Found structure_claim(const Group& group) {
  const std::string type = group.text(group.orc, 21, 7);
  Found found = group.at(group.orc, 21, 10);
  const bool national = type == "FINEG" || type == "FINEJ" || type == "IDNST";
  return national || (type.empty() && is_finess(finess_of(found.value))) ? found : Found{};
}

/// ORC-17 of profile tlr names a kind of organisation, not one.
Found department_claim(const Group& group) {
  return group.text(group.orc, 17, 3) == "TLR_TYPE_ORGANISATION" ? Found{}
                                                                 : group.at(group.orc, 17);
}

Place place_of(const Group& group, const Found& claim) {
  const std::size_t dash = claim.source.find('-');
  const std::string segment = claim.source.substr(0, dash);
  const bool own = segment == "ORC" && group.orc != nullptr;
  const int field =
      segment == "ORC" ? (claim.source[dash + 1] == '2' ? 21 : 17) : (segment == "MSH" ? 4 : 3);
  return {segment, own ? group.orc->occurrence : 1, field};
}

bool is_uid(std::string_view text) {
  return !text.empty() && text.size() <= 64 && text.find('.') != std::string_view::npos &&
         text.find_first_not_of("0123456789.") == std::string_view::npos;
}

void add_distinct(std::vector<Found>& out, Found found, std::size_t count_max) {
  found.value = truncate(found.value, limits::name_bytes);
  const bool known = std::any_of(out.begin(), out.end(),
                                 [&](const Found& other) { return other.value == found.value; });
  if (found && !known && out.size() < count_max) {
    out.push_back(std::move(found));
  }
}

bool is_tlr_procedure(const Group& group) {
  const std::string code = group.text(group.obr, 4);
  return group.text(group.obr, 4, 3) == procedure_scheme || code == cancel_code ||
         code == done_code || code == answer_code;
}

/// code^text^scheme.
std::string text_of(const Coded& value) {
  const bool only_code = value.text.empty() && value.scheme.empty();
  return value.code + (only_code ? "" : "^" + value.text) +
         (value.scheme.empty() ? "" : "^" + value.scheme);
}

Found coded(const Group& group, const Segment* segment, int field) {
  if (segment == nullptr) {
    return {};
  }
  const Coded value = procedure_value(*group.message, segment->field(field));
  const std::string source = std::string(segment->name) + "-" + std::to_string(field);
  return value.meaning().empty() ? Found{} : Found{text_of(value), source};
}

/// What a person reads of a coded value.
Found coded_text(const Group& group, const Segment* segment, int field) {
  Found found = group.at(segment, field, 0);
  if (segment != nullptr) {
    found.value = coded_value(*group.message, segment->field(field)).meaning();
  }
  return found;
}

/// 1.1 -> region, 1.2 -> side; without a number the code itself says which.
bool is_row(std::string_view sub_id, char kind) {
  const std::size_t dot = sub_id.find('.');
  return dot == std::string_view::npos || sub_id.substr(dot + 1) == std::string_view(&kind, 1);
}

bool is_snomed(std::string_view scheme) {
  return scheme.empty() || scheme == "SCT" || scheme == "SNT";
}

/// The ORC's, which names its authority better, but for a further OBR that has another.
Found number_in(const Group& group, int field) {
  const Found of_order = group.at(group.orc, field), of_procedure = group.at(group.obr, field);
  const bool has_own = group.is_further && of_procedure.value != of_order.value;
  return has_own ? first_of({of_procedure, of_order}) : first_of({of_order, of_procedure});
}

}  // namespace

bool answers_to(const FeedEstablishment& establishment, std::string_view claim) {
  const std::string_view finess = finess_of(claim);
  const auto is = [&](std::string_view own) {
    return same_text(own, claim) || same_text(finess_of(own), finess);
  };
  return std::any_of(establishment.finess.begin(), establishment.finess.end(), is) ||
         std::any_of(establishment.aliases.begin(), establishment.aliases.end(), is);
}

std::vector<Found> hospital_claims(const Group& group) {
  return {structure_claim(group), group.at(&group.message->msh(), 4), group.at(group.pv1, 3, 4),
          department_claim(group)};
}

Checked<Claimed> establishment_of(const Group& group) {
  const auto& all = group.feed->establishments;
  const std::vector<Found> claims = hospital_claims(group);
  Candidates left;
  for (const FeedEstablishment& establishment : all) {
    left.push_back(&establishment);
  }
  Found first;
  for (const Found& claim : claims) {
    if (claim && all.size() == 1 && group.feed->takes_any_name) {
      return Claimed{claim, &all.front(), !answers_to(all.front(), claim.value)};
    }
    if (!claim || (first && left.size() == 1)) {
      continue;
    }
    Candidates fitting;
    std::copy_if(left.begin(), left.end(), std::back_inserter(fitting),
                 [&](const FeedEstablishment* e) { return answers_to(*e, claim.value); });
    if (fitting.empty() && !first) {
      return unknown_hospital(place_of(group, claim), claim.value);
    }
    left = fitting.empty() ? left : fitting;
    first = first ? first : claim;
  }
  if (left.size() == 1) {
    return Claimed{first ? first : Found{group.feed->name, "feed"}, left.front()};
  }
  if (!first) {
    return Refusal{ErrorCode::required_field, {"MSH", 1, 4}, "Établissement absent"};
  }
  return Refusal{ErrorCode::unknown_key, place_of(group, first),
                 "Plusieurs établissements répondent à cet identifiant : " + shown(first.value),
                 first.value};
}

Found placer_number(const Group& group) { return number_in(group, 2); }

Found filler_number(const Group& group) { return number_in(group, 3); }

Found order_number(const Group& group) {
  Found found = first_of({placer_number(group), filler_number(group)});
  if (!found && group.feed->key == FeedKey::accession) {
    const auto accessions = accessions_of(group);
    found = accessions.empty() ? Found{} : accessions.front();
  }
  return found;
}

Found order_authority(const Group& group, const Found& number) {
  const Segment* segment = number.source.substr(0, 3) == "OBR" ? group.obr : group.orc;
  const int field = number.source.find("-3") != std::string::npos ? 3 : 2;
  const bool placed = number.source.substr(0, 3) != "IPC" && number.source != "OBR-18.1";
  const Found own =
      placed ? first_of({group.at(segment, field, 3), group.at(segment, field, 2)}) : Found{};
  return own ? own : Found{group.feed->authority, "feed"};
}

std::vector<Found> accessions_of(const Group& group) {
  std::vector<Found> out;
  for (const Segment* ipc : group.all("IPC")) {
    add_distinct(out, group.at(ipc, 1), limits::accessions_count);
  }
  if (out.empty()) {
    add_distinct(out, group.at(group.obr, 18), limits::accessions_count);
  }
  if (out.empty() && group.feed->accession_in_obr3) {
    add_distinct(out, group.at(group.obr, 3), limits::accessions_count);
  }
  return out;
}

std::vector<Found> studies_of(const Group& group) {
  std::vector<Found> out;
  const auto add = [&](Found found) {
    if (is_uid(found.value)) {
      add_distinct(out, std::move(found), limits::studies_count);
    }
  };
  for (const Segment* ipc : group.all("IPC")) {
    add(group.at(ipc, 3));
  }
  if (!out.empty()) {
    return out;
  }
  for (const Segment* zds : group.all("ZDS")) {
    add(group.at(zds, 1));
  }
  if (!out.empty()) {
    return out;
  }
  for (const Segment* obx : group.observations("113014")) {
    const std::string first = group.text(obx, 5, 1);
    add({is_uid(first) ? first : group.text(obx, 5, 2), "OBX(113014)-5"});
  }
  return out;
}

Found procedure_of(const Group& group) {
  Found found = coded(group, group.obr, 44);
  if (!found && !is_tlr_procedure(group)) {
    found = coded(group, group.obr, 4);
  }
  if (!found) {
    for (const Segment* obx : group.observations("CODE_ACTE_IMAGERIE")) {
      found = coded(group, obx, 5);
      found.source = "OBX(CODE_ACTE_IMAGERIE)-5";
      break;
    }
  }
  return found;
}

const ProcedureRule* rule_of(const Group& group) {
  const std::string codes[] = {group.text(group.obr, 44), group.text(group.obr, 44, 4),
                               group.text(group.obr, 4), group.text(group.obr, 4, 4),
                               group.observed("CODE_ACTE_IMAGERIE").value};
  for (const std::string& code : codes) {
    for (const ProcedureRule& rule : group.feed->procedures) {
      if (!code.empty() && rule.code == code) {
        return &rule;
      }
    }
  }
  return nullptr;
}

FoundModality modality_of_order(const Group& group) {
  std::vector<Found> places;
  // Code and text of both triplets: some systems have codes of their own, and the word beside them.
  const auto add = [&](const Segment* segment, int field, const std::string& source) {
    for (const int component : {1, 2, 4, 5}) {
      places.push_back(
          {group.text(segment, field, component), source + "." + std::to_string(component)});
    }
  };
  for (const Segment* ipc : group.all("IPC")) {
    add(ipc, 5, "IPC-5");
  }
  for (const Segment* obx : group.observations("MODALITE_IMAGERIE")) {
    add(obx, 5, "OBX(MODALITE_IMAGERIE)-5");
  }
  add(group.obr, 24, "OBR-24");
  for (const bool any : {false, true}) {  // "other" says less than any word beside it
    for (Found& found : places) {
      const Modality modality = modality_of_code(found.value);
      if (modality != Modality::unknown && (any || modality != Modality::other)) {
        return {modality, std::move(found)};
      }
    }
  }
  const ProcedureRule* rule = rule_of(group);
  if (rule != nullptr && rule->modality != Modality::unknown) {
    return {rule->modality, {std::string(name_of(rule->modality)), "feed"}};
  }
  return {};
}

FoundModality modality_of_exam(const Group& group) {
  FoundModality stated = modality_of_order(group);
  if (stated.modality != Modality::unknown) return stated;
  const Found procedure = procedure_of(group);
  const clinical::Procedure act = typed_procedure(procedure.value);
  // An ultrasound is refused, so a label must begin with it: not "Abdomen (écho non contributive)".
  const bool is_sure =
      act.modality != Modality::us ||
      clinical::completed({act.code, std::string(piece(act.wording, ' ', 1))}).modality ==
          Modality::us;
  return act.modality != Modality::unknown && is_sure ? FoundModality{act.modality, procedure}
                                                      : stated;
}

FoundRegion region_of_order(const Group& group) {
  FoundRegion out;
  for (const Segment* obx : group.observations("REGION_ANATOMIQUE")) {
    const Found code = group.at(obx, 5);
    const std::string sub_id = group.text(obx, 4);
    if (!is_snomed(group.text(obx, 5, 3))) {
      continue;
    }
    if (out.region == Region::unknown && is_row(sub_id, '1')) {
      out.region = region_of_code(code.value);
      out.region_found = {code.value, "OBX(REGION_ANATOMIQUE)-5.1"};
    }
  }
  if (const ProcedureRule* rule = rule_of(group)) {
    if (out.region == Region::unknown && rule->region != Region::unknown) {
      out.region = rule->region;
      out.region_found = {rule->code, "feed"};
    }
  }
  Laterality laterality = laterality_of(group);
  out.side = laterality.side;
  out.side_found = std::move(laterality.found);
  return out;
}

Found reason_of(const Group& group) { return coded_text(group, group.orc, 16); }

Found exam_time_of(const Group& group) {
  for (const Segment* tq1 : group.all("TQ1")) {
    Found found = group.at(tq1, 7);
    // Some systems put the priority one place early: only a day counts as a time.
    if (found.value.find_first_not_of("0123456789") >= 8 && found.value.size() >= 8) {
      return found;
    }
  }
  return {};
}

}  // namespace vigie::hl7
