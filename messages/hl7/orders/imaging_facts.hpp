// Reads what the report's document needs from a message: see ImagingFacts. Internal.
#pragma once

#include <string_view>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/syntax/group.hpp"

namespace vigie::hl7 {

ImagingFacts imaging_facts_of(const Group& group, Action action);

/// Adds the facts of a further study of the same exam, from the same message.
void join_imaging_facts(ImagingFacts& known, const ImagingFacts& further);

/// Applies a later message. @param is_late It is older than the stored order, and only fills gaps.
void merge_imaging_facts(ImagingFacts& known, const ImagingFacts& incoming, bool is_late);

/// By its unit: mGy, mGy.cm, cGy.cm2, Gy.m2, mSv. Plain grays are radiotherapy.
bool is_imaging_dose(std::string_view text);

}  // namespace vigie::hl7
