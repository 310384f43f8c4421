// OBX segments: measurements, history, the region, and what the French teleradiology profile says
// of a finished examination.
#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_labels.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/text/base64.hpp"

namespace vigie::hl7 {
namespace {

/// Observations that describe the order itself. They are read through Group::observations().
constexpr std::string_view order_observations =
    "113014 MODALITE_IMAGERIE REGION_ANATOMIQUE CODE_ACTE_IMAGERIE PRODUIT_ADMINISTRE "
    "APPAREIL_IMAGERIE URL_PARTIELLE_VIEWER";

struct NamedObservation {
  std::string_view code, loinc;
  std::string_view label = {};  ///< where the context code alone would mislead
};
constexpr NamedObservation named_observations[] = {
    {"history", "11322-5"},
    {"weight", "29463-7 3141-9"},
    {"height", "8302-2"},
    {"allergy", "48765-2 52473-6"},
    {"implant", "441509002 14106009", "Pacemaker"},
    {"pregnancy", "82810-3 11449-6 77386006"},
    {"pregnancy", "2106-3 2110-5 2118-8 19080-1 20415-6 21198-7", "hCG"},
    {"creatinine", "2160-0 14682-9 38483-4 59826-8"},
    {"creatinine", "33914-3 48642-3 48643-1 62238-1 69405-9 77147-7 98979-8", "DFG"},
    {"creatinine", "2164-2 35591-7", "Clairance"}};

bool has_any_code(const Group& group, const Segment* obx, std::string_view codes) {
  return is_one_of(group.text(obx, 3, 1), codes) || is_one_of(group.text(obx, 3, 4), codes);
}

bool has_coded_value(const Group& group, const Segment* obx) {
  return is_one_of(group.text(obx, 2), "CE CWE CNE");
}

/// OBX-5 as a person reads it: the meanings of a coded value, else all of the field.
std::string observed_value(const Group& group, const Segment* obx, std::string_view code) {
  const Message& message = *group.message;
  std::string out;
  if (has_coded_value(group, obx)) {
    const bool is_clinical = is_safety(code) || code == "history";
    const WordCode shown = code == "allergy" ? WordCode::without_system : WordCode::never;
    for (const std::string& meaning :
         is_clinical ? clinical_meanings(message, obx, 5, shown) : meanings(message, obx, 5)) {
      out += (out.empty() || meaning.empty() ? "" : ", ") + meaning;
    }
  } else if (group.text(obx, 2) == "SN") {  // ">^100", "^1^:^128"
    for (const FieldValue& part : field_values(message, obx, 5)) {
      const bool is_sign = out.empty() ||
                           std::string_view("<>=:/-+.").find(out.back()) != out.npos ||
                           (part.component == 3 && is_one_of(part.text, ": / - + ."));
      out += (is_sign ? "" : " ") + part.text;
    }
  } else {
    out = whole_text(message, obx, 5);
  }
  return out;
}

/// OBX-6: the code, and its text where that differs.
std::string observed_unit(const Group& group, const Segment* obx) {
  const Coded unit = coded_value(*group.message, obx->field(6));
  const bool has_both =
      !unit.code.empty() && !unit.text.empty() && !same_text(unit.code, unit.text);
  return has_both ? unit.code + " (" + unit.text + ")" : unit.meaning();
}

/// 88 is normal in µmol/L and renal failure in mg/L, so a missing unit is said.
bool lacks_unit(std::string_view value) {
  const std::string words = capitals(truncate(value, 256));
  const auto has = [&](std::string_view unit) { return words.find(unit) != std::string::npos; };
  return words.find_first_of("0123456789") != std::string::npos && !has("MOL") && !has("MG") &&
         !has("ML") && !has("UNITE NON");
}

/// Value and unit, then what qualifies them: abnormal flags, range, status, notes and time.
std::string observed_text(Coverage& coverage, std::string_view code, const Segment* obx) {
  const Group& group = coverage.group();
  std::string text = observed_value(group, obx, code);
  if (text.empty()) {
    return text;
  }
  if ((is_safety(code) && code != "creatinine") ||
      is_one_of(group.text(obx, 5, 3), "HL70136 HL70532 SCT")) {
    coverage.record(code, text, obx, 5);
    text = code_in_french("OBX", 5, text);
  }
  const std::string unit = observed_unit(group, obx);
  // The name may hold the unit: "Créatinine (mg/L)".
  if (!unit.empty() || group.text(obx, 3, 2).find("L)") == std::string::npos)
    text = with_unit(code, text, unit);
  if (is_withdrawn_observation(*group.message, obx)) {
    text += withdrawn_mark;
    coverage.record(code, "W D", obx, 11);
  }
  append_details(coverage, code, obx, 8, text);
  if (const std::string range = whole_text(*group.message, obx, 7); !range.empty()) {
    text += ", norme " + range;
  }
  append_details(coverage, code, obx, 11, text);
  // A weight or a height is replaced quietly, which a note must not be.
  if (code != "weight" && code != "height") append_notes(coverage, code, obx, text);
  if (const std::string time = time_in_french(group.text(obx, 14)); !time.empty()) {
    text += ", " + time;
    coverage.record(code, group.text(obx, 14), obx, 14);
  }
  return text;
}

/// The context code of an observation, and the label that its value needs there, if any.
std::pair<std::string_view, std::string> code_and_label(const Group& group, const Segment* obx) {
  const Coded name = coded_value(*group.message, obx->field(3));
  for (const auto& [code, loinc, label] : named_observations) {
    if (has_any_code(group, obx, loinc)) {
      const bool is_plain = name.text.empty() || is_standard_label(name.text);
      if (is_plain) return {code, std::string(label)};
      // The name must say what is measured: 28 is a normal creatinine and a poor clearance.
      const bool is_obscure = !label.empty() && !clinical::kind_named(name.text);
      return {code, as_label(name.text) + (is_obscure ? " (" + std::string(label) + ")" : "")};
    }
  }
  const std::string label = name.meaning().empty() ? "Observation" : as_label(name.meaning());
  const auto kind = clinical::kind_named(label);
  if (!kind) {
    return {observation_code, label};
  }
  return {code_of(*kind), is_standard_label(label) ? std::string{} : label};
}

/// OBX-3 needs no showing where the name of the place says the same.
void record_name(Coverage& coverage, std::string_view target, const Segment* obx) {
  for (const FieldValue& value : field_values(coverage.message(), obx, 3)) {
    const auto is_loinc = [&](const auto& named) { return is_one_of(value.text, named.loinc); };
    if (is_standard_label(value.text) || is_one_of(value.text, order_observations) ||
        std::any_of(std::begin(named_observations), std::end(named_observations), is_loinc)) {
      coverage.record(target, value.text, obx, 3);
    }
  }
}

void add_observation(Coverage& coverage, const Segment* obx, bool is_of_another_order) {
  auto [code, label] = code_and_label(coverage.group(), obx);
  if (is_of_another_order && !is_safety(code)) {
    return;
  }
  const std::string start =
      coverage.is_record() && code == "history"
          ? label_prefix(record_label, "OBX-5") + label + (label.empty() ? "" : ", ")
          : label + std::string(label.empty() ? "" : after_label);
  const std::string text = observed_text(coverage, code, obx);
  const bool is_emptied_here = is_null(obx, 5) || is_withdrawn_observation(coverage.message(), obx);
  if (text.empty() && !is_emptied_here) {
    return;  // a name without a value may still say something, and becomes `other`
  }
  record_name(coverage, code, obx);
  coverage.record(
      code, label.empty() ? "" : coded_value(coverage.message(), obx->field(3)).meaning(), obx, 3);
  for (const int field : {5, 6, 7}) {
    coverage.record(code, text, obx, field);
  }
  coverage.record(code, "W D", obx, 11);
  coverage.add(code, start + text, "OBX(" + coverage.group().text(obx, 3) + ")-5");
}

/// seal() names each document among the context. Content that is not encoded is text to be read.
void record_document(Coverage& coverage, const Segment* obx) {
  constexpr std::size_t label_bytes_max = 80;
  const Group& group = coverage.group();
  const std::string label = coded_value(*group.message, obx->field(3)).meaning();
  coverage.record("document", truncate(label, label_bytes_max), obx, 3);
  const std::string encoding = group.text(obx, 5, 4);
  if (is_one_of(encoding, "Base64 Hex A")) {
    for (int component = 1; component <= (same_text(encoding, "A") ? 4 : 5); ++component) {
      coverage.record("document", group.text(obx, 5, component, 0), obx, 5);
    }
  }
}

/// `n.k` of OBX-4 gathered by n, in the order of k: "V09 0123456789 1 ml".
void add_gathered(Coverage& coverage, std::string_view code, std::string_view observation) {
  const Group& group = coverage.group();
  std::map<std::string_view, std::string> by_number;
  for (const Segment* obx : group.observations(observation)) {
    const std::string unit = observed_unit(group, obx);
    const std::string text = observed_value(group, obx, code) + (unit.empty() ? "" : " " + unit);
    coverage.record(code, text, obx, 5);
    coverage.record(code, text, obx, 6);
    std::string& line = by_number[piece(obx->field(4), '.', 1)];
    line += (line.empty() || text.empty() ? "" : " ") + text;
  }
  for (auto& [number, line] : by_number) {
    if (!line.empty()) {
      coverage.add(code, std::move(line), "OBX(" + std::string(observation) + ")-5");
    }
  }
}

void add_viewer(Coverage& coverage) {
  const Group& group = coverage.group();
  const auto is_control = [](char c) { return static_cast<unsigned char>(c) < ' ' || c == 0x7F; };
  for (const Segment* obx : group.observations(viewer_code)) {
    const std::string content =
        group.text(obx, 2) == "ED" ? group.text(obx, 5, 5) : group.text(obx, 5, 0);
    const auto address = from_base64(content);
    const bool is_printable =
        address && is_utf8(*address) && std::none_of(address->begin(), address->end(), is_control);
    coverage.show("viewer", is_printable ? *address : content, obx, {5});
    coverage.record("viewer", "TEXT Base64 " + content, obx, 5);
  }
}

/// A side that no OBX says: that of another field, or of the feed's procedure.
void add_side_of_order(Coverage& coverage) {
  constexpr std::string_view words[] = {"", "côté gauche", "côté droit", "des deux côtés"};
  const FoundRegion found = region_of_order(coverage.group());
  const std::string& source = found.side_found.source;
  if (found.side != Side::none) {
    const std::string text(words[static_cast<std::size_t>(found.side)]);
    coverage.add("side", text + std::string(source == "feed" ? assumed_mark : ""), source);
  }
}

/// The part of the body in the hospital's words: n.1 of OBX-4 names it, n.2 its side, and without a
/// number the code tells. Where there are several, each side says of which it is.
void add_regions(Coverage& coverage) {
  const Group& group = coverage.group();
  const std::string source = "OBX(REGION_ANATOMIQUE)-5";
  struct Part {
    std::string region, side;
  };
  std::map<std::string_view, Part> parts;
  for (const Segment* obx : group.observations("REGION_ANATOMIQUE")) {
    const std::string_view row = piece(obx->field(4), '.', 2);
    const bool is_side = row.empty() ? side_of_code(group.text(obx, 5)) != Side::none : row == "2";
    const std::string_view code = is_side ? "side" : "region";
    Part& part = parts[piece(obx->field(4), '.', 1)];
    for (const std::string& words : meanings(*group.message, obx, 5)) {
      append_detail(is_side ? part.side : part.region, words);
      coverage.record(code, words, obx, 5);
    }
    if (is_null(obx, 5)) {
      coverage.add(code, {}, source);
    }
  }
  bool has_side = false;
  for (const auto& [number, part] : parts) {
    if (!part.region.empty()) {
      coverage.add("region", part.region, source);
    }
    if (!part.side.empty()) {
      const bool is_one_of_several = parts.size() > 1 && !part.region.empty();
      coverage.add("side", (is_one_of_several ? part.region + " : " : "") + part.side, source);
      has_side = true;
    }
  }
  if (!has_side) {
    add_side_of_order(coverage);
  }
}

}  // namespace

std::string with_unit(std::string_view code, const std::string& value, const std::string& unit) {
  if (!unit.empty()) return value + ' ' + unit;
  return code == "creatinine" && lacks_unit(value) ? value + " (unité non précisée)" : value;
}

void add_observations(Coverage& coverage) {
  const Group& group = coverage.group();
  if (!coverage.is_record()) {
    add_regions(coverage);
    add_gathered(coverage, "product", "PRODUIT_ADMINISTRE");
    add_gathered(coverage, "device", "APPAREIL_IMAGERIE");
    add_viewer(coverage);
  }
  for (const Segment* obx : coverage.patient_segments()) {
    if (obx->name != "OBX") {
      continue;
    }
    const auto& own = coverage.segments();
    const bool describes_order = !coverage.is_record() &&
                                 has_any_code(group, obx, order_observations) &&
                                 !is_withdrawn_observation(*group.message, obx);
    if (describes_order) {
      record_name(coverage, "order", obx);
    } else if (group.text(obx, 2) != "ED") {
      add_observation(coverage, obx, !std::binary_search(own.begin(), own.end(), obx));
    } else if (group.text(obx, 3) != viewer_code) {
      record_document(coverage, obx);
    }
  }
}

}  // namespace vigie::hl7
