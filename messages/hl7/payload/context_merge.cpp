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

/// The label of a free text does not keep it apart from the others of its code.
bool has_merge_label(const ContextItem& item) {
  return !item.label.empty() &&
         (item.is(ItemStatus::named_by_field) || needs_label(item.code) || is_safety(item.code));
}

bool is_named_by(const ContextItem& item, std::string_view field) {
  return item.is(ItemStatus::named_by_field) && item.field == field;
}

bool has_same_label(const ContextItem& a, const ContextItem& b) {
  if (a.code != b.code) return false;
  if (a.label != b.label) return !has_merge_label(a) && !has_merge_label(b);
  return a.is(ItemStatus::named_by_field) ? is_named_by(b, a.field)
                                          : !b.is(ItemStatus::named_by_field);
}

/// ORC-16 of a change gives the reason for the change, which does not replace that of the order.
bool accumulates(const ContextItem& item) {
  return item.code == "allergy" || item.code == "implant" || item.code == "precaution" ||
         item.code == "changed" || is_named_by(item, "ORC-16") ||
         (item.code == "note" && is_named_by(item, "NTE-3"));
}

/// What was taken back, if the item was; else the item.
ContextItem subject_of(ContextItem item) {
  if (item.is(ItemStatus::withdrawn)) {
    item = statement_of(std::move(item));
    item.details.clear();
  }
  item.clear(ItemStatus::withdrawn);
  item.clear(ItemStatus::erased);
  return item;
}

/// `item` is `subject`, possibly followed by details.
bool is_about(const ContextItem& item, const ContextItem& subject) {
  return item.code == subject.code && may_start_alike(item, subject) &&
         stored_text(item)
             .append(before_detail)
             .starts_with(stored_text(subject).append(before_detail));
}

/// A form and a payload without layouts have their details in the text.
void withdraw(ContextItem& old, const ContextItem& newer) {
  if (old.text.starts_with(newer.text + std::string(before_detail))) {
    old.details.insert(old.details.begin(),
                       as_item(old.text.substr(newer.text.size() + before_detail.size())));
    old.text = newer.text;
  }
  const bool is_after_text = newer.is(ItemStatus::withdrawn) && old.text == newer.text;
  old.set(is_after_text ? ItemStatus::withdrawn : ItemStatus::erased);
}

/// OBX-14 of a measurement; empty for any other item.
std::string_view observed_at(const ContextItem& item) {
  if (item.time.empty() || item.is(ItemStatus::dated_by_message) || item.code == "history" ||
      item.code == "wanted")
    return {};
  return item.time;
}

/// Both have a time, and that of `a` is the earlier as far as both are precise.
bool was_observed_before(const ContextItem& a, const ContextItem& b) {
  const std::string_view first = observed_at(a), second = observed_at(b);
  const std::size_t digits = std::min(first.size(), second.size());
  return first.compare(0, digits, second, 0, digits) < 0;
}

/// Applies `newer` to a known item of its code. @return false when the known item is superseded.
bool survives(ContextItem& old, const ContextItem& newer) {
  if (is_hazard_caveat(old) || is_hazard_caveat(newer)) return true;
  if (!has_value(old) && old == newer && !is_emptied(old)) {
    return true;  // a stored "Pacemaker : " is not withdrawn by its own repetition
  }
  if (is_taken_back(newer)) {
    if (!is_taken_back(old) && is_about(old, subject_of(newer))) withdraw(old, newer);
    return true;
  }
  if (!accumulates(newer)) {
    return !has_same_label(old, newer) || was_observed_before(newer, old);
  }
  if (!has_value(newer)) {
    const bool is_meant = has_same_label(old, newer) && !is_side_warning(old);
    if (is_meant && !is_taken_back(old)) old.set(ItemStatus::erased);
    return true;
  }
  return old == newer || !is_about(newer, subject_of(old));
}

/// An item of a later message. It is compared with every known item, and for nearly all of them
/// one comparison of bytes decides.
class NewerItem {
 public:
  NewerItem(const ContextItem& item, const std::vector<ContextItem>& known)
      : item_(item),
        is_repeated_(std::ranges::contains(known, item)),
        acts_on_label_(!is_taken_back(item) && (!accumulates(item) || !has_value(item))) {}

  bool may_affect(const ContextItem& old) const {
    return old.code == item_.code &&
           (acts_on_label_ ? has_same_label(old, item_) : may_start_alike(old, item_));
  }

  /// As survives(), but a value that is only repeated does not remove the older one beside it.
  bool leaves(ContextItem& old) const {
    return !may_affect(old) ||
           (is_repeated_ && (is_safety(item_.code) || was_observed_before(old, item_))) ||
           survives(old, item_);
  }

 private:
  const ContextItem& item_;
  bool is_repeated_, acts_on_label_;
};

/// Lower is more important. A long safety text must not push a short one out.
int importance_of(const ContextItem& item) {
  constexpr std::size_t short_bytes_max = 512;
  if (item.code == "identity" || item.code == "begun" || item.code == "cancelled" ||
      item.code == "unapplied" || item.code == "status" || item.code == "stay" ||
      item.code == "incomplete") {
    return 0;
  }
  if (is_safety(item.code) || item.flag == ResultFlag::critical) {
    return stored_text(item).size() <= short_bytes_max ? 1 : 3;
  }
  if (item.code == "side") {
    return item.text.size() <= short_bytes_max ? 2 : 5;
  }
  if (item.code == "question" && item.label.empty()) {
    return 4;
  }
  return item.code == "earlier" ? 7 : item.code == "other" ? 6 : 5;
}

}  // namespace

bool is_more_important(const ContextItem& a, const ContextItem& b) {
  return importance_of(a) < importance_of(b);
}

void sort_by_importance(std::vector<ContextItem>& items) {
  if (std::is_sorted(items.begin(), items.end(), is_more_important)) return;
  std::stable_sort(items.begin(), items.end(), is_more_important);
}

bool is_later_observation(const ContextItem& item, const std::vector<ContextItem>& known) {
  // As in survives(): only a plain measurement leaves a later one as it is.
  const bool spares_later = !accumulates(item) && !is_taken_back(item);
  return !observed_at(item).empty() && std::ranges::all_of(known, [&](const ContextItem& old) {
    return !has_same_label(old, item) || was_observed_before(old, item) ||
           (spares_later && was_observed_before(item, old));
  });
}

bool overwrites(const std::vector<ContextItem>& known, const ContextItem& item) {
  const NewerItem newer(item, known);
  for (const ContextItem& old : known) {
    if (!newer.may_affect(old)) continue;
    ContextItem merged = old;
    if (!newer.leaves(merged) || is_about(merged, item)) return true;
  }
  return !has_value(item);
}

void merge_items(std::vector<ContextItem>& known, const std::vector<ContextItem>& incoming) {
  std::vector<NewerItem> newer_items;
  for (const ContextItem& item : incoming) newer_items.emplace_back(item, known);
  std::vector<ContextItem> out;
  out.reserve(known.size() + incoming.size());
  for (ContextItem& old : known) {
    const auto leaves = [&](const NewerItem& newer) { return newer.leaves(old); };
    if (std::all_of(newer_items.begin(), newer_items.end(), leaves)) out.push_back(std::move(old));
  }
  const auto kept = static_cast<std::ptrdiff_t>(out.size());
  for (const ContextItem& newer : incoming) {
    const bool is_known = std::any_of(out.begin(), out.begin() + kept, [&](const ContextItem& old) {
      return is_about(old, newer) && (!is_free_text(old.code) || old.text == newer.text);
    });
    if (!is_known && has_value(newer)) {
      out.push_back(newer);
    }
  }
  sort_by_importance(out);
  known = std::move(out);
}

}  // namespace vigie::hl7
