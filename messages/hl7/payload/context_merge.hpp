// Merges the clinical context items of a later message into those of an exam.
#pragma once

#include <string_view>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"

namespace vigie::hl7 {

/// Says that the exam's hazards may be another person's. It outlasts other identity notes.
inline bool is_hazard_caveat(const ContextItem& item) {
  return item.remark >= Remark::hazards_moved && item.remark <= Remark::hazards_by_number;
}

/// By this order sort_by_importance() sorts.
bool is_more_important(const ContextItem& a, const ContextItem& b);
/// Orders items so that a size limit, which cuts from the end, reaches safety items last and
/// `other` first. Items of equal importance keep their order.
void sort_by_importance(std::vector<ContextItem>& items);

/// `item` has a later time (OBX-14) than each of the known items that it would replace.
bool is_later_observation(const ContextItem& item, const std::vector<ContextItem>& known);

/// merge_items() would do anything else with `item` than add it to `known`.
bool overwrites(const std::vector<ContextItem>& known, const ContextItem& item);

/// Lays `said` over `known`, and sorts the result by importance.
///
/// An item replaces the known items that have its code and its label; an emptied
/// item only removes them. Allergies, implants, precautions, reasons (ORC-16), notes of the
/// patient's record and changes are never removed: they accumulate, and one that the hospital takes
/// back stays, as withdrawn.
void merge_items(std::vector<ContextItem>& known, const std::vector<ContextItem>& incoming);

}  // namespace vigie::hl7
