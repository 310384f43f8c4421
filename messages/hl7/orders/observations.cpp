// OBX segments: measurements, history, the region, and what the French teleradiology profile says
// of a finished examination.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "messages/clinical/laboratory.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/orders/results.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_labels.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/support/text.hpp"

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
    {"pregnancy", "2106-3 2110-5 2118-8 19080-1 20415-6 21198-7 2111-3 2112-1 45194-8 80384-1",
     "hCG"},
    {"creatinine", "2160-0 14682-9 38483-4 59826-8 21232-4 77140-2"},
    {"creatinine",
     "33914-3 48642-3 48643-1 62238-1 69405-9 77147-7 98979-8 50044-7 50210-4 50384-7 88293-6 "
     "88294-4 98980-6",
     "DFG"},
    {"creatinine", "2164-2 35591-7 35592-5", "Clairance"}};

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

bool lacks_unit(std::string_view value) {
  const std::string words = capitals(truncate(value, 256));
  const auto has = [&](std::string_view unit) { return words.contains(unit); };
  return words.find_first_of("0123456789") != std::string::npos && !has("MOL") && !has("MG") &&
         !has("ML") && !has("UNITE NON");
}

bool take_sign(std::string_view& text, char sign) {
  while (text.starts_with(' ')) text.remove_prefix(1);
  if (!text.starts_with(sign)) return false;
  text.remove_prefix(1);
  return true;
}

/// Consumes a decimal number of at most nine digits on each side of its point.
std::optional<std::int64_t> take_billionths(std::string_view& text) {
  constexpr std::size_t digits_max = 9;
  const bool is_negative = !take_sign(text, '+') && take_sign(text, '-');
  const auto take_digits = [&] {
    std::string digits(text.substr(0, text.find_first_not_of("0123456789")));
    text.remove_prefix(digits.size());
    return digits;
  };
  const std::string whole = take_digits();
  std::string fraction = take_sign(text, '.') || take_sign(text, ',') ? take_digits() : "";
  if (whole.empty() || std::max(whole.size(), fraction.size()) > digits_max) return std::nullopt;
  fraction.resize(digits_max, '0');
  std::int64_t value = 0;
  for (const char digit : whole + fraction) value = value * 10 + (digit - '0');
  return is_negative ? -value : value;
}

/// @param range "45-90", "<1" or ">60".
ResultFlag flag_by_range(std::string_view number, std::string_view range) {
  const auto flag = [](bool is_out) { return is_out ? ResultFlag::abnormal : ResultFlag::normal; };
  if (number == range) return ResultFlag::normal;  // "<10"
  const bool is_maximum = take_sign(range, '<'), is_minimum = take_sign(range, '>');
  const auto value = take_billionths(number), limit = take_billionths(range);
  if (!value || !limit || !number.empty()) return ResultFlag::none;
  if (is_maximum || is_minimum) return flag(is_maximum ? *value > *limit : *value < *limit);
  const auto high = take_sign(range, '-') ? take_billionths(range) : std::nullopt;
  return high ? flag(*value < *limit || *value > *high) : ResultFlag::none;
}

/// The most alarming of OBX-8, else by OBX-7. A flag that is not known is abnormal.
ResultFlag result_flag(const Group& group, const Segment* obx, std::string_view value) {
  const bool is_number = value.find_first_not_of("0123456789.,<>=+-/: ") == value.npos;
  ResultFlag out = ResultFlag::none;
  for (const FieldValue& flag : field_values(*group.message, obx, 8)) {
    if (is_one_of(flag.text, "HH LL AA")) return ResultFlag::critical;
    if (flag.component != 1) continue;
    if (!same_text(flag.text, "N")) out = ResultFlag::abnormal;
    if (is_number) out = std::max(out, ResultFlag::normal);
  }
  if (out == ResultFlag::none && is_number && !obx->field(7).empty())
    return flag_by_range(value, group.text(obx, 7));
  return out;
}

/// What qualifies a value: abnormal flags, range, status, notes and time.
void qualify(Coverage& coverage, const Segment* obx, ContextItem& item) {
  const Group& group = coverage.group();
  if (is_withdrawn_observation(*group.message, obx)) {
    item.set(ItemStatus::withdrawn);
    coverage.record(item.code, "W D", obx, 11);
  }
  if (is_declared_administrative(group, obx)) item.set(ItemStatus::administrative);
  if (item.code == observation_code && is_routine_observation(group, obx))
    item.set(ItemStatus::routine);
  append_details(coverage, obx, 8, item);
  if (const std::string range = whole_text(*group.message, obx, 7); !range.empty())
    item.details.push_back(remark_item(Remark::range, range));
  append_details(coverage, obx, 11, item);
  // A weight or a height is replaced quietly, which a note must not be.
  if (item.code != "weight" && item.code != "height") append_notes(coverage, obx, item);
  item.time = item_time(group.text(obx, 14));
  if (!item.time.empty()) coverage.record(item.code, group.text(obx, 14), obx, 14);
}

/// Without its label.
ContextItem observed_item(Coverage& coverage, std::string_view code, const Segment* obx) {
  constexpr std::size_t identifier_bytes_max = 24;
  const Group& group = coverage.group();
  ContextItem item{std::string(code), observed_value(group, obx, code)};
  item.flag = result_flag(group, obx, item.text);
  if (item.text.empty() && item.flag != ResultFlag::critical) return item;
  if (item.text.empty()) item.text = "non précisé";
  if (group.text(obx, 3).size() <= identifier_bytes_max) item.identifier = group.text(obx, 3);
  if ((is_safety(code) && code != "creatinine") ||
      is_one_of(group.text(obx, 5, 3), "HL70136 HL70532 SCT")) {
    coverage.record(code, item.text, obx, 5);
    item.text = code_in_french("OBX", 5, item.text);
  }
  const std::string unit = observed_unit(group, obx);
  // The name may hold the unit: "Créatinine (mg/L)".
  if (!unit.empty() || group.text(obx, 3, 2).find("L)") == std::string::npos)
    append_unit(item, unit);
  qualify(coverage, obx, item);
  return item;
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
  if (!kind || clinical::names_other_analyte(label)) {  // "troponine hypersensible" is no allergy
    return {observation_code, label};
  }
  return {code_of(*kind), is_standard_label(label) ? std::string{} : label};
}

/// OBX-3 needs no showing where the name of the place says the same.
void record_name(Coverage& coverage, std::string_view target, const Segment* obx) {
  for (const FieldValue& value : field_values(coverage.message(), obx, 3)) {
    const auto is_loinc = [&](const auto& named) { return is_one_of(value.text, named.loinc); };
    const auto kind = value.component > 3 ? clinical::kind_named(value.text) : std::nullopt;
    const bool is_second_name = kind && code_of(*kind) == target &&
                                is_one_of(target, "creatinine pregnancy") &&
                                coverage.group().text(obx, 3, 6) == "LN";
    if (is_second_name || is_standard_label(value.text) ||
        is_one_of(value.text, order_observations) ||
        std::any_of(std::begin(named_observations), std::end(named_observations), is_loinc)) {
      coverage.record(target, value.text, obx, 3);
    }
  }
}

void add_observation(Coverage& coverage, const Segment* obx, bool is_of_another_order) {
  auto [code, label] = code_and_label(coverage.group(), obx);
  if (is_of_another_order && !is_safety(code) &&
      result_flag(coverage.group(), obx, {}) != ResultFlag::critical) {
    return;
  }
  ContextItem item = observed_item(coverage, code, obx);
  const std::string text = stored_text(item);
  item.label = label;
  if (coverage.is_record() && code == "history") {
    if (!label.empty()) item.text.insert(0, label + ", ");
    item.label = record_label;
    item.set(ItemStatus::named_by_field);
  }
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
  coverage.add(std::move(item), "OBX(" + coverage.group().text(obx, 3) + ")-5");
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
    const auto address = support::from_base64(content);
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
    coverage.add(
        source == "feed" ? remark_item(Remark::side_by_code, text) : ContextItem{"side", text},
        source);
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

void append_unit(ContextItem& item, const std::string& unit) {
  if (!unit.empty()) item.text += ' ' + unit;
  if (unit.empty() && item.code == "creatinine" && lacks_unit(item.text))
    item.set(ItemStatus::lacks_unit);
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
