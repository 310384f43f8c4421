// Reports that take a text from a child exam: a region, or a countersignature (T59, T60).
#pragma once

#include <optional>
#include <vector>

#include "tests/verify/journal.hpp"
#include "tests/verify/reports.hpp"

namespace vigie::verify {

bool has_region_heading(std::string_view text);
bool is_countersignature(const Journals& journals, LogIndex index);
/// The log asks for one of the exam's regions, or may have done so before it was compacted.
bool may_be_split(const Journals& journals, ExamId exam);

/// The texts that the report of a split exam contains in full.
/// @return Nothing if it has a line that is neither a heading nor part of a candidate.
std::optional<std::vector<const ReportText*>> texts_joined_in(
    const HospitalReport& report, const std::vector<const ReportText*>& candidates);

}  // namespace vigie::verify
