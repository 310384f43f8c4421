// One piece of an order's clinical context, as a value, and the sentences that are made from it.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/types/base/reason.hpp"

namespace vigie::hl7 {

// The numbers of these enumerations are stored.

enum class Remark : std::uint8_t {
#define REMARK(name, ...) name,
#include "messages/hl7/payload/remarks.inc"
#undef REMARK
};

/// From OBX-8. Only a number can be `normal`.
enum class ResultFlag : std::uint8_t { none, normal, abnormal, critical };

enum class ItemStatus : std::uint8_t {
  named_by_field,    ///< the label is Vigie's name for the field, and no word of the hospital's
  lacks_unit,        ///< 88 is a normal creatinine in µmol/L, and renal failure in mg/L
  withdrawn,         ///< by OBX-11 W or D, or IAM-6 D
  erased,            ///< withdrawn by a null
  dated_by_message,  ///< the time is not that of the observation
  former_side,       ///< it states a side that has since changed
  earlier,           ///< a later message did not repeat it
  administrative,    ///< as its feed declares
  under_other_name,  ///< it may be about another patient
  routine            ///< an observation that is recognised, and bears on no protocol
};

struct ContextItem {
  std::string code;                       ///< its kind: question, history, weight...
  std::string text = {};                  ///< the hospital's own words, or a value with its unit
  std::string label = {};                 ///< what the text answers: "Pacemaker"
  std::string field = {};                 ///< its source, "ORC-16"; empty for a form
  std::string identifier = {};            ///< the observation's code, OBX-3.1
  std::string time = {};                  ///< YYYYMMDD[HHMM], by the hospital's clock
  std::vector<ContextItem> details = {};  ///< severity, reactions, flags, range
  std::vector<std::string> notes = {};
  Remark remark = Remark::none;          ///< Vigie's own words, in the place of `text`
  std::vector<ContextItem> quoted = {};  ///< by the remark
  ResultFlag flag = ResultFlag::none;
  std::uint32_t statuses = 0;

  bool is(ItemStatus status) const { return (statuses >> static_cast<int>(status) & 1) != 0; }
  void set(ItemStatus status) { statuses |= 1u << static_cast<int>(status); }
  void clear(ItemStatus status) { statuses &= ~(1u << static_cast<int>(status)); }
  /// The same code and stored_text(), which is all that a payload without layouts has of an item.
  bool operator==(const ContextItem& other) const;
};
using ContextItems = std::vector<ContextItem>;

inline constexpr std::string_view observation_code = "observation", after_label = " : ";

/// A text as a detail or for quoting.
inline ContextItem as_item(std::string_view text) { return {{}, std::string(text)}; }
inline ContextItem as_item(ContextItem item) { return item; }
ContextItem remark_on(Remark remark, ContextItems quoted);
/// @param quoted Texts or items.
template <class... Quoted>
ContextItem remark_item(Remark remark, const Quoted&... quoted) {
  return remark_on(remark, {as_item(quoted)...});
}
/// In a hazard's own field, people type a label themselves: "DFG : 30".
ContextItem with_typed_label(ContextItem item);
ContextItem without_label(ContextItem item);
/// Label, value and details.
ContextItem statement_of(ContextItem item);

/// allergy, implant, precaution, pregnancy and creatinine: shown first, cut last.
bool is_safety(std::string_view code);
/// question, note, history, diagnosis, instruction and urgency.
bool is_free_text(std::string_view code);
/// `observation` and `other` say nothing without their label.
bool needs_label(std::string_view code);
bool has_value(const ContextItem& item);
/// True if the item only deletes its earlier value (HL7's null).
bool is_emptied(const ContextItem& item);
inline bool is_taken_back(const ContextItem& item) {
  return item.is(ItemStatus::withdrawn) || item.is(ItemStatus::erased);
}
inline bool is_side_warning(const ContextItem& item) {
  return item.remark == Remark::side_conflict || item.remark == Remark::side_dispute;
}
/// A quick test: false proves that neither stored_text() begins with the other.
bool may_start_alike(const ContextItem& a, const ContextItem& b);

/// The French sentence of the payload, the JSON and the SDK. Stored payloads fix its wording.
std::string stored_text(const ContextItem& item);
/// For a screen. Only Vigie's own words and one-word answers follow the language.
std::string sentence_of(const ContextItem& item, Language language = Language::french);
/// "le 14/03/2026 à 21:05", "sent on 14/03/2026", or empty.
std::string item_time_text(const ContextItem& item, Language language = Language::french);
/// An HL7 time as ContextItem::time; empty if it is none.
std::string item_time(std::string_view timestamp);

/// The words of stored sentences, for parse_sentence().
struct RemarkLabels {
  std::string_view code, french, english, stored = french;
};
std::span<const RemarkLabels> remark_labels();
inline constexpr std::string_view withdrawn_mark = " (ERRONÉ ou SUPPRIMÉ selon l'hôpital)",
                                  unit_mark = " (unité non précisée)",
                                  former_side_mark = " (REMPLACÉ, le côté a changé depuis)",
                                  earlier_mark = " (message précédent)",
                                  under_name_mark = " au nom de ", note_start = ", note « ",
                                  note_end = " »";

}  // namespace vigie::hl7
