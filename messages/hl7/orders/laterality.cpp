#include "messages/hl7/orders/laterality.hpp"

#include <algorithm>
#include <initializer_list>
#include <optional>
#include <utility>

#include "messages/clinical/procedure.hpp"
#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/terms/side_words.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::string_view region_rows = "OBX(REGION_ANATOMIQUE)-5.1";

/// One place of a message that names a side.
struct SideClaim {
  Side side;
  SideOrigin origin;
  Found found;
};
using SideClaims = std::vector<SideClaim>;

bool is_one_of_codes(std::string_view code, std::initializer_list<std::string_view> codes) {
  return std::any_of(codes.begin(), codes.end(), [&](auto one) { return same_text(one, code); });
}

/// SNOMED CT and RT, and the CPT modifiers LT and RT: they mean nothing else.
Side side_of_sure_code(std::string_view code) {
  if (is_one_of_codes(code, {"LT", "419161000", "G-A101"})) return Side::left;
  if (is_one_of_codes(code, {"RT", "419465000", "G-A100"})) return Side::right;
  return is_one_of_codes(code, {"51440002", "G-A102"}) ? Side::both : side_of_code(code);
}

/// HL7 table 0495, French initials and the CPT modifier 50. Other tables have these codes too.
Side side_of_short_code(std::string_view code) {
  if (is_one_of_codes(code, {"L", "G"})) return Side::left;
  if (is_one_of_codes(code, {"R", "D", "DT"})) return Side::right;
  const bool is_both = is_one_of_codes(code, {"B", "BIL", "50", "LR", "RL", "L+R", "R+L", "L/R",
                                              "R/L", "DG", "GD", "D+G", "G+D", "D/G", "G/D"});
  return is_both ? Side::both : Side::none;
}

/// HL7 table 0163.
Side side_of_body_site(std::string_view code) {
  if (is_one_of_codes(code, {"BE", "BN", "OU"})) return Side::both;
  if (code == "OS" || code == "OD") return code == "OS" ? Side::left : Side::right;
  const bool is_site =
      !code.empty() &&
      is_one_of_codes(code.substr(1),
                      {"A",   "AC",  "ACF", "D",  "E",  "EJ", "F",   "G",   "H",  "IJ", "LAQ",
                       "LFA", "MFA", "N",   "PC", "SC", "UA", "UAQ", "UFA", "VG", "VL"});
  return !is_site         ? Side::none
         : code[0] == 'L' ? Side::left
         : code[0] == 'R' ? Side::right
                          : Side::none;
}

/// A short code counts unless its own text or scheme gives it another meaning: the letters are
/// also CCAM modifiers.
Side side_of_coded(const Coded& value, bool is_site) {
  const Side plain = united(side_of_sure_code(value.code), side_in_wording(value.code));
  if (plain != Side::none) return plain;
  const bool is_table = value.scheme == "HL70495" || value.scheme == "HL70163";
  const bool is_unexplained =
      value.text.empty() && capitals(value.scheme).find("CCAM") == std::string::npos;
  const bool is_explained = side_in_wording(value.text) != Side::none || value.text == value.code;
  if (!is_table && !is_unexplained && !is_explained) return Side::none;
  const Side site =
      is_site || value.scheme == "HL70163" ? side_of_body_site(value.code) : Side::none;
  return united(site, side_of_short_code(value.code));
}

/// Collects what one field says. Its repetitions add up (LT~RT is both); a code that contradicts
/// its own text is a claim of its own.
class SideField {
 public:
  SideField(SideClaims& claims, std::string source) : claims_(claims), source_(std::move(source)) {}

  void add(const Coded& value, bool is_site = false) {
    const Side by_code = side_of_coded(value, is_site), by_text = side_in_wording(value.text);
    const Side side = by_code == Side::none ? by_text : by_code;
    if (side == Side::none) return;
    if (by_text != Side::none && by_text != side) {
      claims_.push_back({by_text, SideOrigin::field, {value.text, source_}});
    }
    if (!own_) {
      own_ = claims_.size();
      const std::string& incoming = value.code.empty() ? value.text : value.code;
      claims_.push_back({side, SideOrigin::field, {incoming, source_}});
    }
    claims_[*own_].side = united(claims_[*own_].side, side);
  }

  /// Both triplets of a CE or CWE, whose parts `separator` divides.
  void add_raw(const Message& message, std::string_view raw, char separator, bool is_site = false) {
    const auto part = [&](int n) { return message.plain(piece(raw, separator, n)); };
    add({part(1), part(2), part(3)}, is_site);
    add({part(4), part(5), part(6)}, is_site);
  }

 private:
  SideClaims& claims_;
  std::string source_;
  std::optional<std::size_t> own_;  ///< its place in `claims_`
};

/// OBR-15: component 5 is the site modifier and 4 the body site; some systems use the first two.
void add_specimen_sides(const Group& group, SideClaims& claims) {
  const Message& message = *group.message;
  const Separators& delimiters = message.separators();
  for (const int component : {5, 4, 1, 2, 3}) {
    SideField field(claims, "OBR-15." + std::to_string(component));
    for (const std::string_view one : message.repetitions(group.obr, 15)) {
      const std::string_view raw = piece(one, delimiters.component, component);
      if (component == 2 || component == 3) {
        field.add({{}, message.plain(raw), {}});
      } else {
        field.add_raw(message, raw, delimiters.subcomponent, component == 4);
      }
    }
  }
}

bool is_side_observation(const Group& group, const Segment* obx) {
  const std::string status = group.text(obx, 11);
  return status != "W" && status != "D" &&
         (is_side_name(group.text(obx, 3, 1)) || is_side_name(group.text(obx, 3, 2)));
}

void add_observed_sides(const Group& group, SideClaims& claims) {
  const Message& message = *group.message;
  const char separator = message.separators().component;
  SideField rows(claims, std::string(region_rows));
  for (const Segment* obx : group.observations("REGION_ANATOMIQUE")) {
    const std::string_view row = piece(obx->field(4), '.', 2);
    if (row == "2" || (row.empty() && side_of_sure_code(group.text(obx, 5)) != Side::none)) {
      rows.add_raw(message, obx->field(5), separator);
    }
  }
  SideField observed(claims, "OBX-5");
  for (const Segment* obx : group.all("OBX")) {
    if (!is_side_observation(group, obx)) continue;
    for (const std::string_view one : message.repetitions(obx, 5)) {
      observed.add_raw(message, one, separator);
    }
  }
}

/// The texts that name the procedure.
std::vector<Found> procedure_wordings(const Group& group) {
  std::vector<Found> out;
  const auto add_coded = [&](const Segment* segment, int field, const std::string& source) {
    if (segment == nullptr) return;
    out.push_back(
        {procedure_value(*group.message, segment->field(field)).meaning(), source + ".2"});
    out.push_back({group.text(segment, field, 5), source + ".5"});
  };
  add_coded(group.obr, 44, "OBR-44");
  add_coded(group.obr, 4, "OBR-4");
  for (const Segment* obx : group.observations("CODE_ACTE_IMAGERIE")) add_coded(obx, 5, "OBX-5");
  return out;
}

void add_wording(const Found& wording, SideClaims& claims) {
  const Side side = side_in_wording(wording.value);
  if (side != Side::none) claims.push_back({side, SideOrigin::wording, wording});
}

void add_worded_sides(const Group& group, SideClaims& claims) {
  for (const Found& wording : procedure_wordings(group)) add_wording(wording, claims);
  std::string regions;
  Side side = Side::none;  // a left knee and a right hip are no contradiction
  for (const Segment* obx : group.observations("REGION_ANATOMIQUE")) {
    regions += group.text(obx, 5, 2) + ' ';
    side = united(side, side_in_wording(group.text(obx, 5, 2)));
  }
  if (side != Side::none) {
    claims.push_back({side, SideOrigin::wording, {regions, "OBX(REGION_ANATOMIQUE)-5.2"}});
  }
}

/// OBR-18 to 21 are for a system's own use, and some put the side there. "Salle gauche" is none.
void add_private_sides(const Group& group, SideClaims& claims) {
  for (const int field : {18, 19, 20, 21}) {
    const std::string text = whole_text(*group.message, group.obr, field);
    const Side side = side_in_wording(text);
    if (side != Side::none &&
        (side_alone(text) == side || !clinical::completed({{}, text}).parts.empty())) {
      claims.push_back({side, SideOrigin::field, {text, "OBR-" + std::to_string(field)}});
    }
  }
}

/// Names a wording that may mean another side than `side`; empty: there is none.
ContextItems unclear_wording(const std::vector<Found>& wordings, Side side) {
  constexpr std::size_t quoted_bytes_max = 120;
  for (const auto& [text, source] : wordings) {
    if (united(side, worded_side(text).doubted) != side) {
      return {remark_item(Remark::unclear_wording, hl7::shortened(text, quoted_bytes_max), source)};
    }
  }
  return {};
}

/// The strongest first.
SideClaims side_claims(const Group& group) {
  SideClaims claims;
  add_observed_sides(group, claims);
  add_specimen_sides(group, claims);
  for (const int number : {46, 47, 45}) {
    SideField field(claims, "OBR-" + std::to_string(number));
    for (const std::string_view one : group.message->repetitions(group.obr, number)) {
      field.add_raw(*group.message, one, group.message->separators().component);
    }
  }
  add_private_sides(group, claims);
  add_worded_sides(group, claims);
  const ProcedureRule* rule = rule_of(group);
  if (rule != nullptr && rule->side != Side::none) {
    claims.push_back({rule->side, SideOrigin::table, {rule->code, "feed"}});
  }
  return claims;
}

ContextItems quoted_claims(const SideClaims& claims) {
  ContextItems out;
  for (const auto& [side, origin, found] : claims) {
    const Remark place = origin == SideOrigin::table       ? Remark::claim_of_code
                         : origin == SideOrigin::wording   ? Remark::claim_of_wording
                         : found.source.starts_with("OBX") ? Remark::claim_of_answer
                                                           : Remark::claim_of_field;
    out.push_back(remark_item(place, side_in_french(side), found.source));
  }
  return out;
}

/// @param claims The strongest first.
Laterality weigh_claims(const SideClaims& claims, const std::vector<Found>& wordings) {
  Laterality out;
  if (!claims.empty()) out = {claims.front().side, claims.front().origin, claims.front().found, {}};
  for (const SideClaim& claim : claims) {
    if (claim.side == claims.front().side) continue;
    out.contradiction = quoted_claims(claims);
    if (claim.origin == out.origin) out.side = Side::none;
  }
  if (out.contradiction.empty()) out.contradiction = unclear_wording(wordings, out.side);
  return out;
}

}  // namespace

bool is_side_name(std::string_view name) {
  return is_one_of_codes(
      capitals(name),
      {"20228 3", "272741003", "G C171", "LAT", "LATERALITE", "LATERALITY",
       "ANATOMIC PART LATERALITY", "COTE", "SIDE", "BODY SIDE", "COTE A EXAMINER", "COTE EXAMINE",
       "COTE A EXPLORER", "COTE CONCERNE", "LATERALITE DE L EXAMEN"});
}

Laterality laterality_of(const Group& group) {
  Laterality out = weigh_claims(side_claims(group), procedure_wordings(group));
  const bool is_withdrawn = is_null(group.obr, 15) || is_null(group.obr, 45) ||
                            is_null(group.obr, 46) || is_null(group.obr, 47);
  if (is_withdrawn) out.origin = SideOrigin::field;
  return out;
}

Laterality laterality_of(Side stated, const std::string& procedure) {
  const Found wording{procedure, "OBR-4.2"};
  SideClaims claims;
  if (stated != Side::none) claims.push_back({stated, SideOrigin::field, {{}, "OBR-46"}});
  add_wording(wording, claims);
  return weigh_claims(claims, {wording});
}

void show_side(const Laterality& laterality, std::vector<ContextItem>& context) {
  constexpr std::string_view words[] = {"", "côté gauche", "côté droit", "des deux côtés"};
  const auto is_side = [](const ContextItem& item) { return item.code == "side"; };
  // Rows of OBX keep the hospital's own words, and say of which region each side is.
  const bool is_by_rows = laterality.found.source == region_rows;
  if (laterality.side != Side::none &&
      !(is_by_rows && std::any_of(context.begin(), context.end(), is_side))) {
    std::string text(words[static_cast<std::size_t>(laterality.side)]);
    std::erase_if(context, [&](const ContextItem& item) {
      return is_side(item) && stored_text(item).starts_with(text);
    });
    context.push_back(
        laterality.origin == SideOrigin::table     ? remark_item(Remark::side_by_code, text)
        : laterality.origin == SideOrigin::wording ? remark_item(Remark::side_by_wording, text)
                                                   : ContextItem{"side", text});
  }
  if (!laterality.contradiction.empty()) {
    context.push_back(
        remark_item(Remark::side_conflict, remark_on(Remark::series, laterality.contradiction)));
  }
  sort_by_importance(context);
}

}  // namespace vigie::hl7
