#include "messages/hl7/orders/clinical_facts.hpp"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <initializer_list>
#include <utility>

#include "messages/clinical/laboratory.hpp"
#include "messages/clinical/lexicon.hpp"
#include "messages/clinical/words.hpp"
#include "messages/hl7/orders/context_items.hpp"
#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/orders/identity.hpp"
#include "messages/hl7/orders/imaging_facts.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

using clinical::Hazard;
using clinical::HazardKind;

constexpr const char *mentioned_side = "side", *disputed_side = "disputed side";  // subjects

HazardKind kind_of_item(const ContextItem& item) {
  if (!is_safety(item.code)) return HazardKind::precaution;
  for (const auto kind :
       {HazardKind::allergy, HazardKind::implant, HazardKind::pregnancy, HazardKind::renal}) {
    if (item.code == code_of(kind)) return kind;
  }
  return clinical::kind_named(sentence_of(item)).value_or(HazardKind::precaution);
}

/// Not Vigie's own remarks, the record of earlier versions, or the name of a person or a ward.
bool may_mention_hazard(const ContextItem& item) {
  const std::string& place = item.field;
  // The name of a recognised analyte may only look like a hazard: "troponine hypersensible".
  if (item.is(ItemStatus::routine) && item.notes.empty()) {
    if (clinical::names_other_analyte(item.label) && !clinical::may_measure_hazard(item.text))
      return false;
  }
  if (unquoted(item).field == result_field) return false;
  // Names of people and wards are not clinical text.
  if (is_one_of(place.substr(0, 3), "PID NK1")) return false;
  if (is_one_of(place, "PV1-3 PV1-6 PV1-7 PV1-10 ORC-12 OBR-16")) return false;
  if (is_taken_back(unquoted(item)) || is_emptied(item)) return false;
  return is_safety(item.code) || needs_label(item.code) || is_free_text(item.code);
}

void add_mentions(const Sealed& payload, std::size_t index, clinical::Patient patient,
                  clinical::KnownHazards& known, std::vector<Hazard>& out) {
  const auto own = std::ranges::find(out, index, &Hazard::item);
  const auto own_kind = own == out.end() ? std::nullopt : std::optional(own->kind);
  // "Contre-indication (pacemaker, grossesse) : Non" denies all that its label names.
  if (own != out.end() && own->grade < clinical::Grade::possible && own->notes.empty() &&
      support::lower_case(own->text).ends_with(": non"))
    return;
  for (Hazard& hazard : clinical::hazards_mentioned(own_words(payload.context[index]), patient)) {
    const bool is_own =
        own_kind && (hazard.kind == own_kind || hazard.kind == HazardKind::precaution);
    hazard.item = index;
    if (!is_own && clinical::added_by(hazard, known))
      known.add(out.emplace_back(std::move(hazard)));
  }
}

/// Of the other information, only the patient's condition is clinical.
bool is_clinical_information(const ContextItem& item) {
  if (is_emptied(item)) return false;
  if (item.code == observation_code) return !is_imaging_dose(item.label + item.text);
  if (item.code != "other")
    return is_one_of(item.code, "note history diagnosis instruction wanted document");
  return is_one_of(item.field, "PID-32 PV1-15 PV2-42");
}

/// Sets the system of a national code, and drops what systems append to one of the CCAM.
void read_national_code(std::string_view scheme, clinical::Procedure& out) {
  const std::string name = capitals(scheme), code = capitals(out.code).substr(0, 7);
  if (is_one_of(scheme, "LN 2.16.840.1.113883.6.1") || name.contains("LOINC")) {
    if (!code.empty()) out.system = "LOINC";
  } else if (code.size() == 7 && code.find_first_of("0123456789") == 4 &&
             (name.contains("CCAM") || (name.empty() && code[2] == 'Q') ||
              is_one_of(scheme, "1.2.250.1.213.2.5 1.2.250.1.215.300.1"))) {
    out.system = "CCAM";
    out.code = code;
  }
}

clinical::Procedure stated_procedure(std::string_view stored) {
  std::string wording(procedure_text(stored));
  const std::string code(piece(stored, '^', 1));
  // Without a coding system, the caret may be one of a typed text: "genou^gauche".
  if (piece(stored, '^', 3).empty() &&
      code.find_first_of("abcdefghijklmnopqrstuvwxyz ") != code.npos) {
    wording = support::join_filled({code, wording}, " ");
  }
  clinical::Procedure out{code, wording.empty() ? code : wording};
  read_national_code(piece(stored, '^', 3), out);
  return out;
}

/// "en 2019", "il y a 3 ans".
bool names_past_time(const std::string& text) {
  const std::string words = clinical::normalised(text);
  const auto mentions_any = [&](auto... parts) { return (words.contains(parts) || ...); };
  return mentions_any(" EN 19", " EN 20") ||
         (mentions_any(" IL Y A ") && mentions_any(" AN ", " ANS ", " MOIS "));
}

/// The other side counts in a correction, or where the question gives it to the examined limb. A
/// symptom elsewhere, an old injury and a comparison do not.
/// @param ordered The payload's procedure, which the first call that needs it fills in.
bool asks_other_side(const ContextItem& item, const Sealed& payload, bool is_corrected,
                     std::optional<clinical::Procedure>& ordered) {
  const std::string text = own_words(item);
  const std::vector<clinical::Token> tokens = clinical::tokens_of(text);
  const std::size_t end = clinical::find_phrase("correction instead", tokens);
  const Side side = sides_in_report(
      clinical::normalised(end < tokens.size() ? text.substr(0, tokens[end].begin) : text));
  if (side == Side::none || side == payload.version.side ||
      clinical::has_phrase("correction denied", tokens))
    return false;
  if (clinical::has_phrase("correction explicit", tokens))
    return side != Side::both || !is_corrected;
  const bool is_request =
      item.code == "question" || clinical::has_phrase("correction hint", tokens);
  if (!is_request || is_corrected || side == Side::both ||
      clinical::has_phrase("correction past", tokens) || names_past_time(text))
    return false;
  if (!ordered) ordered = typed_procedure(payload);
  return std::ranges::any_of(support::split(text, ".,;\n"), [&](const std::string& clause) {
    const clinical::Procedure named = clinical::completed({{}, clause});
    return named.region == Region::limb && sides_in_report(clause) != Side::none &&
           named.parts == ordered->parts;
  });
}

}  // namespace

std::string own_words(ContextItem item) {
  item.clear(ItemStatus::earlier);
  if (item.is(ItemStatus::named_by_field)) item.label.clear();
  return sentence_of(item);
}

bool is_routine(const ContextItem& item) {
  if (item.is(ItemStatus::routine)) return true;
  if (item.remark == Remark::document)
    return !item.quoted.empty() && clinical::names_routine_document(item.quoted[0].text);
  const bool is_comment =
      item.code == "note" || is_one_of(item.label, "Commentaire Commentaires Validation");
  return item.field == result_field && is_comment && clinical::is_laboratory_remark(item.text);
}

HazardTopic topic_of(const Hazard& hazard, const ContextItem& source) {
  if (source.is(ItemStatus::routine) && !hazard.is_mention) return HazardTopic::critical_analyte;
  const HazardTopic topic = clinical::topic_of(hazard.kind);
  if (topic != HazardTopic::precaution) return topic;
  // The lexicon's own names are in small letters.
  const auto is_named = [](const std::string& subject) { return subject[0] >= 'a'; };
  const bool is_recognised = hazard.kind == HazardKind::precaution && !hazard.subjects.empty() &&
                             std::ranges::all_of(hazard.subjects, is_named);
  return is_recognised ? topic : HazardTopic::other;
}

bool is_side_hazard(const Hazard& hazard) {
  return hazard.subjects.contains(mentioned_side) || hazard.subjects.contains(disputed_side);
}

ContextItem item_of(const Hazard& hazard, const Sealed& payload) {
  constexpr std::size_t quoted_bytes = 160;
  const ContextItem& source = payload.context[hazard.item];
  if (!hazard.is_mention) return source;
  if (!is_side_hazard(hazard))
    return with_typed_label({std::string(code_of(hazard.kind)), hazard.text});
  return remark_item(Remark::side_in_text, side_in_french(payload.version.side),
                     hl7::shortened(own_words(source), quoted_bytes));
}

std::optional<Hazard> contrary_side_in(const Sealed& payload) {
  const Side ordered = payload.version.side;
  if (ordered != Side::left && ordered != Side::right) return std::nullopt;
  const bool is_corrected =
      std::ranges::contains(payload.context, Concern::side, changed_attribute);
  std::optional<clinical::Procedure> procedure;
  for (std::size_t i = 0; i < payload.context.size(); ++i) {
    const ContextItem& item = payload.context[i];
    if (!may_mention_hazard(item) || is_side_warning(unquoted(item)) ||
        item.is(ItemStatus::earlier) || !asks_other_side(item, payload, is_corrected, procedure))
      continue;
    Hazard out;
    out.kind = HazardKind::precaution;
    out.grade = clinical::Grade::present;
    out.subjects = {mentioned_side};
    out.is_mention = true;
    out.item = i;
    out.text = sentence_of(item_of(out, payload));
    return out;
  }
  return std::nullopt;
}

std::string_view code_of(HazardKind kind) {
  if (kind == HazardKind::renal) return "creatinine";
  return kind == HazardKind::isolation ? "precaution" : clinical::name_of(kind);
}

clinical::Patient clinical_patient(const Sealed& payload, AgeClass age_class) {
  constexpr int child_years = 8;
  const std::string day = payload.order_time.sent.substr(0, 8);
  int date = 0;
  std::from_chars(day.data(), day.data() + day.size(), date);
  int years = age_years(payload.identity.birth_date, {date / 10000, date / 100 % 100, date % 100});
  if (years < 0 && age_class == AgeClass::child) years = child_years;
  if (years < 0 && age_class == AgeClass::infant) years = 0;
  return {years, payload.identity.sex == "F", payload.identity.sex == "M"};
}

std::optional<Hazard> hazard_of(const ContextItem& item, clinical::Patient patient) {
  const bool is_critical = item.flag == ResultFlag::critical;
  if ((!is_safety(item.code) && !is_critical) || is_emptied(item)) return std::nullopt;
  const std::string text = sentence_of(statement_of(item));
  Hazard out = clinical::read_hazard(
      kind_of_item(item), is_side_warning(item) ? stored_text(item) : text, item.notes, patient);
  out.text = text;
  out.time = item_time_text(item);
  if (is_side_warning(item)) out.subjects.insert(disputed_side);
  if (!is_safety(item.code)) out.subjects = {clinical::normalised(item.label)};
  if (is_critical || is_side_warning(item))
    out.grade = std::max(out.grade, clinical::Grade::present);
  if (is_taken_back(item)) {
    out.grade = clinical::Grade::unanswered;
    out.renal_percent = 0;
  }
  return out;
}

std::vector<Hazard> hazards_of(const Sealed& payload, AgeClass age_class) {
  const clinical::Patient patient = clinical_patient(payload, age_class);
  std::vector<Hazard> out;
  for (std::size_t i = 0; i < payload.context.size(); ++i) {
    if (auto hazard = hazard_of(payload.context[i], patient))
      out.emplace_back(*std::move(hazard)).item = i;
  }
  clinical::KnownHazards known(out);
  for (std::size_t i = 0; i < payload.context.size(); ++i) {
    if (may_mention_hazard(payload.context[i])) add_mentions(payload, i, patient, known, out);
  }
  if (auto warning = contrary_side_in(payload)) out.push_back(*std::move(warning));
  return out;
}

clinical::Procedure typed_procedure(std::string_view procedure) {
  clinical::Procedure stated = stated_procedure(procedure);
  stated.side = side_in_wording(stated.wording);
  return clinical::completed(std::move(stated));
}

clinical::Procedure typed_procedure(const Sealed& payload) {
  clinical::Procedure stated = stated_procedure(payload.procedure);
  std::string anatomy;
  for (const ContextItem& item : payload.context) {
    if (item.code == "procedure") stated = stated_procedure(item.text);  // too long for its field
    if (item.code == "region") anatomy += item.text + ';';
  }
  stated.modality = payload.version.modality;
  stated.region = payload.version.region;
  stated.side = payload.version.side;
  return clinical::completed(std::move(stated), anatomy);
}

Side question_side_of(const Sealed& payload) {
  std::vector<std::string> questions;
  for (const ContextItem& item : payload.context) {
    if (item.code == "question") questions.push_back(own_words(item));
  }
  return sides_in_report(support::join(questions, ". "));
}

clinical::Facts facts_of(const Sealed& payload, AgeClass age_class) {
  clinical::Facts out;
  out.hazards = hazards_of(payload, age_class);
  out.procedure = typed_procedure(payload);
  for (const ContextItem& item : payload.context) {
    if (item.code == "question") out.questions.push_back(own_words(item));
    if (!is_clinical_information(item)) continue;
    if (!is_routine(item))
      out.information.push_back(own_words(item.code == "wanted" ? item : statement_of(item)));
    out.information.insert(out.information.end(), item.notes.begin(), item.notes.end());
  }
  std::erase_if(out.information, clinical::is_laboratory_remark);
  for (const Hazard& hazard : out.hazards) {
    for (const std::string& note : hazard.notes) {
      if (!clinical::is_remark_without_caveat(note)) out.information.push_back(note);
    }
  }
  out.question_side = question_side_of(payload);
  return out;
}

clinical::Facts facts_of(const Request& request) {
  Sealed payload = unsealed(request.sealed);
  OrderVersion& version = payload.version;
  if (payload.procedure.empty()) payload.procedure = request.procedure;
  if (version.modality == Modality::unknown) version.modality = request.modality;
  if (version.region == Region::unknown) version.region = request.region;
  if (version.side_origin == SideOrigin::none) version.side = request.side;
  return facts_of(payload, request.age_class);
}

std::string readable_text(const ContextItem& item, Language language) {
  const std::string text = sentence_of(item, language);
  if (!item.is(ItemStatus::named_by_field) || item.code != "other") return text;
  const bool is_address = is_one_of(item.field, "PV1-11 PV1-43") && text.contains("^^");
  if (is_address || is_one_of(item.field.substr(0, 3), "ZFD ZFV")) return {};
  // Only the sender knows what a field of a Z segment means, so only a time is reworded.
  const std::string time = item_time(valid_timestamp(item.text));
  if (item.field.starts_with('Z') && time.starts_with("20"))
    return sentence_of({.code = item.code, .label = item.label, .time = time}, language);
  // A lone caret between digits is text: "TA 18^10".
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '^' ||
        (i > 0 && support::is_digit(text[i - 1]) && support::is_digit(text[i + 1]))) {
      out += text[i];
    } else if (!out.ends_with(' ')) {
      out += ' ';
    }
  }
  return std::string(support::trim(out));
}

}  // namespace vigie::hl7
