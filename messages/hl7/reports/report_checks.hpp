// Compares a report's findings with its conclusion, for the read-back. The checks can miss an
// error, and what they find is only a question to the author. Texts are as spelled() returns them.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/exam.hpp"

namespace vigie::hl7 {

/// A finding, as written, under a conclusion that states none or denies it; else empty.
/// @param starts Texts from which the report may have been begun: templates, or the version that it
/// corrects. Under the unchanged conclusion of one of them any new finding counts, whatever its
/// words. Otherwise only a known acute lesion does.
std::string finding_under_normal_conclusion(std::string_view report,
                                            const std::vector<std::string>& starts);

/// Two short passages, each with its side word.
struct SideConflict {
  std::string finding, conclusion;
};
/// The first thing that the conclusion puts on one side and the findings on the other.
std::optional<SideConflict> side_conflict_in(std::string_view report);

/// The report, its conclusion or its abnormal findings name only the side that was not ordered.
bool names_only_opposite_side(std::string_view report, Side ordered);

}  // namespace vigie::hl7
