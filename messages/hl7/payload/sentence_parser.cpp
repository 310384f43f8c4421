// Parses an item's stored French sentence, from its end. The hospital's text can look like any part
// of a sentence, so each part is only looked for in the kinds of item that can have it.
#include <algorithm>
#include <utility>

#include "messages/hl7/payload/item_layout.hpp"
#include "messages/hl7/terms/field_labels.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

void take_status(std::string_view mark, ItemStatus status, ContextItem& item) {
  if (item.text.size() == mark.size() || !item.text.ends_with(mark)) return;
  item.text.resize(item.text.size() - mark.size());
  item.set(status);
}

void take_time(ContextItem& item) {
  const std::size_t at = item.text.rfind(", ");
  if (at == item.text.npos) return;
  const std::string words = item.text.substr(at + 2);
  std::string digits = words;
  std::erase_if(digits, [](char c) { return !support::is_digit(c); });
  if (digits.size() < 8) return;
  ContextItem dated = item;
  dated.time = digits.substr(4, 4) + digits.substr(2, 2) + digits.substr(0, 2) + digits.substr(8);
  dated.text.resize(at);
  if (words.starts_with("transmis")) dated.set(ItemStatus::dated_by_message);
  if (item_time_text(dated) == words) item = std::move(dated);
}

void take_notes(ContextItem& item) {
  std::string& text = item.text;
  for (std::size_t at = 0;
       text.ends_with(note_end) && (at = text.rfind(note_start)) != text.npos;) {
    text.resize(text.size() - note_end.size());
    item.notes.push_back(text.substr(std::min(at + note_start.size(), text.size())));
    text.resize(at);
  }
  std::ranges::reverse(item.notes);
}

/// They follow a withdrawal, or begin with a critical flag or a range.
void take_details(ContextItem& item) {
  const std::string text = item.text + ", ";
  std::size_t at = text.npos;
  for (const char* flag : {"HH", "LL", "AA"})
    at = std::min(at, text.find(", " + code_in_french("OBX", 8, flag) + ", "));
  if (at != text.npos) item.flag = ResultFlag::critical;
  at = std::min(at, text.find(", norme "));
  if (const auto mark = text.find(withdrawn_mark); mark != text.npos)
    at = mark + withdrawn_mark.size();
  if (at >= item.text.size()) return;
  item.details = {as_item(item.text.substr(std::min(at + 2, item.text.size())))};
  item.text.resize(at);
}

bool take_remark(Remark remark, std::string_view words, ContextItem& item) {
  std::string_view text = item.text;
  ContextItems quoted;
  for (std::size_t slot = 0; (slot = words.find("{}")) != words.npos;) {
    if (!text.starts_with(words.substr(0, slot))) return false;
    text.remove_prefix(slot);
    words.remove_prefix(slot + 2);
    const std::string_view next = words.substr(0, words.find("{}"));
    const std::size_t end = next == words ? text.rfind(next) : text.find(next);
    if (end == text.npos) return false;
    quoted.push_back(as_item(text.substr(0, end)));
    text.remove_prefix(end);
  }
  if (text != words) return false;
  item.text.clear();
  item.remark = remark;
  item.quoted = std::move(quoted);
  return true;
}

void take_remark(ContextItem& item) {
  for (std::size_t i = 0; i < remark_labels().size() && !item.code.empty(); ++i) {
    const RemarkLabels& row = remark_labels()[i];
    if (row.code == item.code && take_remark(static_cast<Remark>(i), row.stored, item)) return;
  }
}

/// "OBR-30" of "Mode de transport (OBR-30)". Free text has only the labels that Vigie gives it:
/// "Diagnostic (CIM-10)" is the hospital's.
std::string field_in(const std::string& label, std::string_view code) {
  const std::size_t open = label.rfind(" (");
  if (open == label.npos || !label.ends_with(')') || label.size() < open + 8) return {};
  const std::string name = label.substr(0, open),
                    field = label.substr(open + 2, label.size() - open - 3);
  const bool is_field =
      field.find_first_not_of("0123456789[]-", 3) == field.npos &&
      (code == "other" || code == "earlier" || name == record_label || name == field_label(field));
  return is_field ? field : "";
}

void take_label(ContextItem& item) {
  const std::size_t end = item.text.find(after_label);
  if (end == 0 || end == item.text.npos) return;
  const std::string label = item.text.substr(0, end);
  item.field = field_in(label, item.code);
  if (item.field.empty() && is_free_text(item.code)) return;
  item.label = label.substr(0, item.field.empty() ? end : end - item.field.size() - 3);
  item.text.erase(0, end + after_label.size());
  if (!item.field.empty()) item.set(ItemStatus::named_by_field);
  if (label.contains(under_name_mark)) item.set(ItemStatus::under_other_name);
}

}  // namespace

ContextItem parse_sentence(const std::string& code, const std::string& line) {
  ContextItem item{code, line};
  take_status(earlier_mark, ItemStatus::earlier, item);
  take_status(former_side_mark, ItemStatus::former_side, item);
  if (is_safety(code) || code == observation_code || code == "weight" || code == "height" ||
      code == "history") {
    take_time(item);
    take_notes(item);
    take_details(item);
  }
  take_status(withdrawn_mark, ItemStatus::withdrawn, item);
  take_status(unit_mark, ItemStatus::lacks_unit, item);
  const bool is_record = code == "changed" || code == "outdated" || code == "earlier";
  if (is_record) take_label(item);
  take_remark(item);
  if (is_safety(code) || needs_label(code) || is_free_text(code) || code == "unapplied")
    take_label(item);
  const bool is_whole = has_value(item) || (item.details.empty() && item.notes.empty());
  return is_whole && stored_text(item) == line ? item : ContextItem{code, line};
}

}  // namespace vigie::hl7
