#include "messages/hl7/orders/clinical_facts.hpp"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <initializer_list>
#include <utility>

#include "messages/clinical/words.hpp"
#include "messages/hl7/orders/context_items.hpp"
#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/orders/identity.hpp"
#include "messages/hl7/orders/imaging_facts.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

using clinical::Hazard;
using clinical::HazardKind;

/// "OBR-30", "NK1[2]-5", "OBR-4.2", "PV1-15 B6".
bool is_field_number(std::string_view text) {
  const bool has_segment =
      is_one_of(text.substr(0, 3), "AL1 DB1 DG1 GT1 IN1 IN2 IN3 NK1 PD1 PR1 PV1 PV2 TQ1 TQ2") ||
      text.starts_with('Z') || text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ") == 3;
  return has_segment && text.size() > 4 && (text[3] == '-' || text[3] == '[') &&
         (text.find_first_not_of("0123456789[]-.", 3) == text.npos || text == "PV1-15 B6");
}

/// Removes the field number that ends a label or the text. @return that number, if any.
std::string take_field_number(std::string& text) {
  const std::size_t colon = text.find(") : ");
  const std::size_t close = colon != text.npos       ? colon
                            : text.ends_with(" B6)") ? text.size() - 1
                                                     : 0;
  const std::size_t open = close == 0 ? text.npos : text.rfind(" (", close);
  if (open == text.npos) return {};
  std::string place = text.substr(open + 2, close - open - 2);
  if (!is_field_number(place)) return {};
  text.erase(open, close + 1 - open);
  return place;
}

/// "gauche selon OBR-46, droit selon le libellé OBR-4.2" without its field numbers.
std::string side_warning_in_words(std::string text) {
  constexpr std::pair<std::string_view, std::string_view> sources[] = {
      {" selon OBR", " selon la demande"},
      {" selon OBX", " selon le questionnaire"},
      {" le libellé OB", " le libellé"},
      {" » (OB", " »"}};
  for (const auto& [start, words] : sources) {
    for (std::size_t at = 0; (at = text.find(start, at)) != text.npos; at += words.size()) {
      text.replace(at, text.find_first_of(", ", at + start.size()) - at, words);
    }
  }
  return text;
}

/// Only the sender knows what a field of a Z segment means, so only a time is reworded.
std::string private_field_in_words(const std::string& text) {
  const std::size_t start = text.find(after_label) + after_label.size();
  const std::string value = text.substr(start);
  const bool is_time = value.starts_with("20") && !valid_timestamp(value).empty();
  const std::string time = is_time ? time_in_french(value) : "";
  return time.empty() ? text : text.substr(0, start) + time;
}

/// The hospital's own words: without the label of a field, and the mark of an earlier message.
std::string own_words(const ContextItem& item) {
  std::string text = item.text;
  if (text.ends_with(earlier_mark)) text.resize(text.size() - earlier_mark.size());
  const bool is_labelled = !take_field_number(text).empty();
  const std::size_t colon = text.find(after_label);
  return is_labelled && colon != text.npos ? text.substr(colon + after_label.size()) : text;
}

std::string take_time(std::string& text) {
  for (const std::string_view start : {", le ", ", transmis le "}) {
    const std::size_t at = text.rfind(start);
    if (at == text.npos || text.find_first_not_of("0123456789/: à", at + start.size()) != text.npos)
      continue;
    std::string time = text.substr(at + 2);
    text.resize(at);
    return time;
  }
  return {};
}

std::vector<std::string> take_notes(std::string& text) {
  std::vector<std::string> notes;
  for (std::size_t at = 0;
       text.ends_with(note_end) && (at = text.rfind(note_start)) != text.npos;) {
    text.resize(text.size() - note_end.size());
    notes.push_back(text.substr(std::min(at + note_start.size(), text.size())));
    text.resize(at);
  }
  std::ranges::reverse(notes);
  return notes;
}

HazardKind kind_of_item(const ContextItem& item) {
  for (const auto kind :
       {HazardKind::allergy, HazardKind::implant, HazardKind::pregnancy, HazardKind::renal}) {
    if (item.code == code_of(kind)) return kind;
  }
  return clinical::kind_named(item.text).value_or(HazardKind::precaution);
}

/// Not Vigie's own remarks, the record of earlier versions, or the name of a person or a ward.
bool may_mention_hazard(const ContextItem& item) {
  std::string text = item.text;
  const std::string place = take_field_number(text);
  if (is_one_of(place.substr(0, 3), "PID NK1") ||
      is_one_of(place, "PV1-3 PV1-6 PV1-7 PV1-10 ORC-12 OBR-16"))
    return false;
  return !is_taken_back(item) && !is_emptied(item) &&
         (is_safety(item.code) ||
          is_one_of(item.code,
                    "other question observation note history diagnosis instruction urgency"));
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
  if (item.code == observation_code) return !is_imaging_dose(item.text);
  if (item.code != "other")
    return is_one_of(item.code, "note history diagnosis instruction wanted document");
  std::string text = item.text;
  return is_one_of(take_field_number(text), "PID-32 PV1-15 PV2-42");
}

clinical::Procedure stated_procedure(std::string_view stored) {
  std::string wording(procedure_text(stored));
  const std::string code(piece(stored, '^', 1));
  // Without a coding system, the caret may be one of a typed text: "genou^gauche".
  if (piece(stored, '^', 3).empty() &&
      code.find_first_of("abcdefghijklmnopqrstuvwxyz ") != code.npos) {
    wording = support::join_filled({code, wording}, " ");
  }
  return {code, wording.empty() ? code : wording};
}

/// @param words Normalised. @return where the first of the phrases begins.
std::size_t find_phrase(const std::string& words, std::initializer_list<const char*> phrases) {
  std::size_t first = words.npos;
  for (const char* phrase : phrases) first = std::min(first, words.find(std::string(" ") + phrase));
  return first;
}

/// The other side counts in a correction, or where the question gives it to the examined limb. A
/// symptom elsewhere, an old injury and a comparison do not.
/// @param ordered The payload's procedure, which the first call that needs it fills in.
bool asks_other_side(const ContextItem& item, const Sealed& payload, bool is_corrected,
                     std::optional<clinical::Procedure>& ordered) {
  const std::string text = own_words(item), words = clinical::normalised(text);
  const auto says = [&](auto... phrases) { return find_phrase(words, {phrases...}) != words.npos; };
  const Side side = sides_in_report(
      words.substr(0, find_phrase(words, {"ET NON ", "ET PAS ", "AU LIEU ", "INSTEAD OF "})));
  if (side == Side::none || side == payload.version.side || says("PAS D ERREUR")) return false;
  if (says("ERREUR DE COTE", "ERREUR COTE", "ERREUR SUR LE COTE", "ERREUR DE LATERAL",
           "MAUVAIS COTE", "COTE ERRONE", "INVERSION DE COTE", "CHANGEMENT DE COTE", "WRONG SIDE"))
    return side != Side::both || !is_corrected;
  const bool is_request =
      item.code == "question" || says("ERREUR", "RECTIFI", "CORRECTION", "S AGIT", "EN FAIT",
                                      "C EST L", "ET NON ", "AU LIEU ");
  if (!is_request || is_corrected || side == Side::both ||
      says("ANTECEDENT", "ATCD", "ANCIEN", "OPERE", "PROTHESE", "EN 19", "EN 20", "COMPAR",
           "CONTROLAT", "PERFUS", "INDEMNE", "NORMAL", "HISTORY", "PREVIOUS", "OLD ") ||
      (says("IL Y A ") && says("AN ", "ANS ", "MOIS ")))
    return false;
  if (!ordered) ordered = typed_procedure(payload);
  return std::ranges::any_of(support::split(text, ".,;\n"), [&](const std::string& clause) {
    const clinical::Procedure named = clinical::completed({{}, clause});
    return named.region == Region::limb && sides_in_report(clause) != Side::none &&
           named.parts == ordered->parts;
  });
}

}  // namespace

std::optional<Hazard> contrary_side_in(const Sealed& payload) {
  constexpr std::size_t quoted_bytes = 160;
  const Side ordered = payload.version.side;
  if (ordered != Side::left && ordered != Side::right) return std::nullopt;
  const bool is_corrected = std::ranges::any_of(payload.context, [](const ContextItem& item) {
    return item.code == "changed" && item.text.starts_with("Côté");
  });
  std::optional<clinical::Procedure> procedure;
  for (std::size_t i = 0; i < payload.context.size(); ++i) {
    const ContextItem& item = payload.context[i];
    if (!may_mention_hazard(item) || item.text.find(side_warning) != std::string::npos ||
        item.text.ends_with(earlier_mark) ||
        !asks_other_side(item, payload, is_corrected, procedure))
      continue;
    Hazard out;
    out.kind = HazardKind::precaution;
    out.grade = clinical::Grade::present;
    out.subjects = {"side"};
    out.is_mention = true;
    out.item = i;
    out.text = std::string(side_warning) + "demandé " + std::string(side_in_french(ordered)) +
               ", mais « " + hl7::shortened(own_words(item), quoted_bytes) + " »";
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
  return {years, payload.identity.sex == "F"};
}

std::optional<Hazard> hazard_of(const ContextItem& item, clinical::Patient patient) {
  if (!is_safety(item.code) || is_emptied(item)) return std::nullopt;
  std::string text = readable_text(item);
  std::string time = take_time(text);
  std::vector<std::string> notes = take_notes(text);
  Hazard out = clinical::read_hazard(kind_of_item(item), text, std::move(notes), patient);
  out.time = std::move(time);
  if (text.starts_with(side_warning)) out.grade = clinical::Grade::present;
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

clinical::Facts facts_of(const Sealed& payload, AgeClass age_class) {
  clinical::Facts out;
  out.hazards = hazards_of(payload, age_class);
  out.procedure = typed_procedure(payload);
  for (const ContextItem& item : payload.context) {
    if (item.code == "question") out.questions.push_back(own_words(item));
    if (is_clinical_information(item)) take_time(out.information.emplace_back(own_words(item)));
  }
  for (const Hazard& hazard : out.hazards) {
    out.information.insert(out.information.end(), hazard.notes.begin(), hazard.notes.end());
  }
  out.question_side = sides_in_report(support::join(out.questions, ". "));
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

std::string readable_text(const ContextItem& item) {
  if (item.text.find(side_warning) != std::string::npos) return side_warning_in_words(item.text);
  std::string text = item.text;
  const std::string place = take_field_number(text);
  if (place.empty() || !is_one_of(item.code, "other changed outdated")) return text;
  const bool is_address = is_one_of(place, "PV1-11 PV1-43") && text.find("^^") != text.npos;
  if (is_address || is_one_of(place.substr(0, 3), "ZFD ZFV")) return {};
  if (item.code == "other" && place.starts_with('Z')) text = private_field_in_words(text);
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
