#include "messages/hl7/payload/context_item.hpp"

#include <algorithm>

#include "messages/hl7/terms/field_labels.hpp"

namespace vigie::hl7 {
namespace {

constexpr RemarkLabels remark_table[] = {
#define REMARK(name, ...) {__VA_ARGS__},
#include "messages/hl7/payload/remarks.inc"
#undef REMARK
};

struct SentenceWriter {
  Language language;
  bool is_stored;
  std::string out = {};

  bool is_english() const { return language == Language::english; }
  void add(std::string_view french, std::string_view english) {
    out += is_english() ? english : french;
  }

  void add_label(const ContextItem& item) {
    out += in_language(item.label, language);
    if (is_stored && item.is(ItemStatus::named_by_field))
      out.append(" (").append(item.field) += ')';
    add(after_label, ": ");
  }

  void add_remark(const ContextItem& item) {
    const RemarkLabels& row = remark_table[static_cast<std::size_t>(item.remark)];
    std::string_view words = is_stored ? row.stored : is_english() ? row.english : row.french;
    const bool is_list = item.remark == Remark::list || item.remark == Remark::series;
    for (const ContextItem& one : item.quoted) {
      const std::size_t slot = words.find("{}");
      if (!is_list && slot == words.npos) break;
      if (!is_list || &one != item.quoted.data()) out += words.substr(0, slot);
      if (!is_list) words.remove_prefix(slot + 2);
      add(one);
    }
    if (!is_list) out += words;
  }

  void add(const ContextItem& item) {
    constexpr std::string_view withdrawn = " (WRONG or DELETED, says the hospital)";
    if (!item.label.empty()) add_label(item);
    const std::size_t start = out.size();
    out += is_english() && !is_free_text(item.code) ? in_language(item.text, language)
                                                    : std::string_view(item.text);
    if (item.remark != Remark::none) add_remark(item);
    if (item.is(ItemStatus::lacks_unit)) add(unit_mark, " (unit not stated)");
    if (item.is(ItemStatus::withdrawn)) add(withdrawn_mark, withdrawn);
    for (const ContextItem& detail : item.details) {
      out += ", ";
      add(detail);
    }
    for (const std::string& note : item.notes) {
      add(note_start, ", note “");
      out += note;
      add(note_end, "”");
    }
    if (!item.time.empty())
      out.append(out.size() > start ? ", " : "") += item_time_text(item, language);
    if (item.is(ItemStatus::erased)) add(withdrawn_mark, withdrawn);
    if (item.is(ItemStatus::former_side))
      add(former_side_mark, " (REPLACED, the side has changed)");
    if (item.is(ItemStatus::earlier)) add(earlier_mark, " (earlier message)");
  }

  std::string written(const ContextItem& item) && {
    add(item);
    return std::move(out);
  }
};

}  // namespace

std::span<const RemarkLabels> remark_labels() { return remark_table; }

bool ContextItem::operator==(const ContextItem& other) const {
  return code == other.code && may_start_alike(*this, other) &&
         stored_text(*this) == stored_text(other);
}

bool may_start_alike(const ContextItem& a, const ContextItem& b) {
  const bool has_one_label =
      a.label == b.label && a.is(ItemStatus::named_by_field) == b.is(ItemStatus::named_by_field);
  if (has_one_label && a.remark == b.remark && a.text == b.text && !a.quoted.empty() &&
      !b.quoted.empty())
    return may_start_alike(a.quoted[0], b.quoted[0]);
  const std::string& first = has_one_label || a.label.empty() ? a.text : a.label;
  const std::string& second = has_one_label || b.label.empty() ? b.text : b.label;
  return first.size() < second.size() ? second.starts_with(first) : first.starts_with(second);
}

ContextItem remark_on(Remark remark, ContextItems quoted) {
  return {.code = std::string(remark_table[static_cast<std::size_t>(remark)].code),
          .remark = remark,
          .quoted = std::move(quoted)};
}

ContextItem with_typed_label(ContextItem item) {
  const std::size_t end = item.text.find(after_label);
  if (!is_safety(item.code) || !item.label.empty() || end == 0 || end == item.text.npos ||
      end + after_label.size() == item.text.size())
    return item;
  item.label = item.text.substr(0, end);
  item.text.erase(0, end + after_label.size());
  return item;
}

ContextItem without_label(ContextItem item) {
  item.label.clear();
  item.clear(ItemStatus::named_by_field);
  return item;
}

ContextItem statement_of(ContextItem item) {
  item.notes.clear();
  item.time.clear();
  item.clear(ItemStatus::earlier);
  return item;
}

bool is_safety(std::string_view code) {
  return code == "allergy" || code == "implant" || code == "precaution" || code == "pregnancy" ||
         code == "creatinine";
}

bool is_free_text(std::string_view code) {
  return code == "question" || code == "note" || code == "history" || code == "diagnosis" ||
         code == "instruction" || code == "urgency";
}

bool needs_label(std::string_view code) { return code == observation_code || code == "other"; }

bool has_value(const ContextItem& item) {
  return !item.text.empty() || item.remark != Remark::none || !item.time.empty();
}

bool is_emptied(const ContextItem& item) {
  return !has_value(item) && (item.label.empty() || needs_label(item.code));
}

std::string stored_text(const ContextItem& item) {
  return SentenceWriter{Language::french, true}.written(item);
}

std::string sentence_of(const ContextItem& item, Language language) {
  return SentenceWriter{language, false}.written(item);
}

std::string item_time_text(const ContextItem& item, Language language) {
  if (item.time.size() < 8) return {};
  const bool is_french = language == Language::french;
  const auto two = [&](std::size_t at) { return item.time.substr(at, 2); };
  std::string out = !item.is(ItemStatus::dated_by_message) ? "" : is_french ? "transmis " : "sent ";
  out += (is_french ? "le " : "on ") + two(6) + '/' + two(4) + '/' + two(0) + two(2);
  return item.time.size() < 12 ? out : out + (is_french ? " à " : " at ") + two(8) + ':' + two(10);
}

std::string item_time(std::string_view timestamp) {
  const std::size_t digits = std::min(timestamp.find_first_not_of("0123456789"), timestamp.size());
  if (digits < 8 || timestamp.find_first_not_of("0123456789+-.") != timestamp.npos) return {};
  return std::string(timestamp.substr(0, digits < 12 ? 8 : 12));
}

}  // namespace vigie::hl7
