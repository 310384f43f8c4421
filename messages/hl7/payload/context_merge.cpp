// Several systems describe one order, each in part, and messages come late or twice. An item that a
// message omits is therefore not withdrawn, and a repeated message must change nothing. A
// measurement does not replace one that was observed later (OBX-14), whichever arrives last.
#include "messages/hl7/payload/context_merge.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>

namespace vigie::hl7 {
namespace {

constexpr std::string_view before_detail = ", ";

/// "Motif (ORC-16)": the label names a field of the message.
bool ends_with_place(std::string_view label) {
  const std::size_t open = label.rfind(" (");
  const std::size_t dash = label.rfind('-');
  return label.ends_with(')') && open != std::string_view::npos && dash != std::string_view::npos &&
         dash >= open + 5 && label.find_first_not_of("0123456789", dash + 1) == label.size() - 1;
}

/// Empty for free text, in which a colon means nothing.
std::string_view merge_label(const ContextItem& item) {
  const std::size_t end = item.text.find(after_label);
  const std::string_view label = std::string_view(item.text).substr(0, end);
  const bool is_labelled = item.code == "other" || item.code == observation_code ||
                           is_safety(item.code) || ends_with_place(label);
  return end < item.text.find(note_start) && is_labelled ? label : std::string_view{};
}

bool has_same_label(const ContextItem& a, const ContextItem& b) {
  return a.code == b.code && merge_label(a) == merge_label(b);
}

bool has_no_value(const ContextItem& item) {
  const std::string_view label = merge_label(item);
  return item.text.size() == (label.empty() ? 0 : label.size() + after_label.size());
}

/// ORC-16 of a change gives the reason for the change, which does not replace that of the order.
bool accumulates(const ContextItem& item) {
  return item.code == "allergy" || item.code == "implant" || item.code == "precaution" ||
         item.code == "changed" || merge_label(item).ends_with("(ORC-16)") ||
         (item.code == "note" && merge_label(item).ends_with("(NTE-3)"));
}

std::string_view subject_of(const ContextItem& item) {
  return std::string_view(item.text).substr(0, item.text.find(withdrawn_mark));
}

/// `text` is `subject`, possibly followed by details.
bool is_about(std::string_view text, std::string_view subject) {
  return text.starts_with(subject) &&
         (text.size() == subject.size() || text.substr(subject.size()).starts_with(before_detail));
}

/// YYYYMMDD[HHMM] of an observation that ends in its time (OBX-14), ", le 14/03/2026 à 21:05".
/// Empty for any other item.
std::string observed_at(const ContextItem& item) {
  constexpr std::string_view start = ", le ", form = "00/00/0000 à 00:00";
  constexpr std::size_t day_bytes = 10;
  const bool is_observed = is_safety(item.code) || item.code == observation_code ||
                           item.code == "weight" || item.code == "height";
  const std::size_t at = item.text.rfind(start);
  if (!is_observed || at == std::string::npos) return {};
  const std::string time = item.text.substr(at + start.size());
  const auto fits = [](char c, char wanted) {
    return wanted == '0' ? c >= '0' && c <= '9' : c == wanted;
  };
  if ((time.size() != day_bytes && time.size() != form.size()) ||
      !std::equal(time.begin(), time.end(), form.begin(), fits)) {
    return {};
  }
  const std::string day = time.substr(6, 4) + time.substr(3, 2) + time.substr(0, 2);
  return time.size() == day_bytes ? day : day + time.substr(14, 2) + time.substr(17, 2);
}

/// Both have a time, and that of `a` is the earlier as far as both are precise.
bool was_observed_before(const ContextItem& a, const ContextItem& b) {
  const std::string first = observed_at(a), second = observed_at(b);
  const std::size_t digits = std::min(first.size(), second.size());
  return first.compare(0, digits, second, 0, digits) < 0;
}

/// Applies `newer` to a known item of its code. @return false when the known item is superseded.
bool survives(ContextItem& old, const ContextItem& newer) {
  if (is_hazard_caveat(old) || is_hazard_caveat(newer)) return true;
  if (old == newer && has_no_value(old) && !is_emptied(old)) {
    return true;  // a stored "Pacemaker : " is not withdrawn by its own repetition
  }
  if (is_taken_back(newer)) {
    if (!is_taken_back(old) && is_about(old.text, subject_of(newer))) {
      old.text.insert(subject_of(newer).size(), withdrawn_mark);
    }
    return true;
  }
  if (!accumulates(newer)) {
    return !has_same_label(old, newer) || was_observed_before(newer, old);
  }
  if (has_no_value(newer)) {
    old.text += has_same_label(old, newer) && !is_taken_back(old) ? withdrawn_mark : "";
    return true;
  }
  return old.text == newer.text || !is_about(newer.text, subject_of(old));
}

/// An item of a later message. It is compared with every known item, and for nearly all of them
/// one comparison of bytes decides.
class NewerItem {
 public:
  NewerItem(const ContextItem& item, const std::vector<ContextItem>& known)
      : item_(item), is_repeated_(std::find(known.begin(), known.end(), item) != known.end()) {
    const bool acts_on_label = !is_taken_back(item) && (!accumulates(item) || has_no_value(item));
    const std::string_view subject = subject_of(item);
    start_ = acts_on_label ? merge_label(item) : subject.substr(0, subject.find(before_detail));
  }

  bool may_affect(const ContextItem& old) const {
    return old.text.starts_with(start_) && old.code == item_.code;
  }

  /// As survives(), but a value that is only repeated does not remove the older one beside it.
  bool leaves(ContextItem& old) const {
    return !may_affect(old) ||
           (is_repeated_ && (is_safety(item_.code) || was_observed_before(old, item_))) ||
           survives(old, item_);
  }

 private:
  const ContextItem& item_;
  bool is_repeated_;
  std::string_view start_;  ///< of the text of every item that it can mark, replace or repeat
};

/// Lower is more important. A long safety text must not push a short one out.
int importance_of(const ContextItem& item) {
  constexpr std::size_t short_bytes_max = 512;
  if (item.code == "identity" || item.code == "begun" || item.code == "cancelled" ||
      item.code == "unapplied" || item.code == "status" || item.code == "stay") {
    return 0;
  }
  if (is_safety(item.code)) {
    return item.text.size() <= short_bytes_max ? 1 : 3;
  }
  if (item.code == "side") {
    return item.text.size() <= short_bytes_max ? 2 : 5;
  }
  if (item.code == "question" && merge_label(item).empty()) {
    return 4;
  }
  return item.code == "earlier" ? 7 : item.code == "other" ? 6 : 5;
}

}  // namespace

bool is_safety(std::string_view code) {
  return code == "allergy" || code == "implant" || code == "precaution" || code == "pregnancy" ||
         code == "creatinine";
}

bool is_more_important(const ContextItem& a, const ContextItem& b) {
  return importance_of(a) < importance_of(b);
}

void sort_by_importance(std::vector<ContextItem>& items) {
  if (std::is_sorted(items.begin(), items.end(), is_more_important)) return;
  std::stable_sort(items.begin(), items.end(), is_more_important);
}

bool is_later_observation(const ContextItem& item, const std::vector<ContextItem>& known) {
  return !observed_at(item).empty() && std::ranges::all_of(known, [&](const ContextItem& old) {
    return !has_same_label(old, item) || was_observed_before(old, item);
  });
}

bool overwrites(const std::vector<ContextItem>& known, const ContextItem& item) {
  const NewerItem newer(item, known);
  for (const ContextItem& old : known) {
    if (!newer.may_affect(old)) continue;
    ContextItem merged = old;
    if (!newer.leaves(merged) || is_about(merged.text, item.text)) return true;
  }
  return has_no_value(item);
}

void merge_items(std::vector<ContextItem>& known, const std::vector<ContextItem>& said) {
  std::vector<NewerItem> newer_items;
  for (const ContextItem& item : said) newer_items.emplace_back(item, known);
  std::vector<ContextItem> out;
  out.reserve(known.size() + said.size());
  for (ContextItem& old : known) {
    const auto leaves = [&](const NewerItem& newer) { return newer.leaves(old); };
    if (std::all_of(newer_items.begin(), newer_items.end(), leaves)) out.push_back(std::move(old));
  }
  const auto kept = static_cast<std::ptrdiff_t>(out.size());
  for (const ContextItem& newer : said) {
    const bool is_known = std::any_of(out.begin(), out.begin() + kept, [&](const ContextItem& old) {
      return is_about(old.text, newer.text) && old.code == newer.code;
    });
    if (!is_known && !has_no_value(newer)) {
      out.push_back(newer);
    }
  }
  sort_by_importance(out);
  known = std::move(out);
}

}  // namespace vigie::hl7
