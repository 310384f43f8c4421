// The events before and after a report that an ORU mentions in addition to its text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/reports/report.hpp"

namespace vigie::hl7 {

struct ReportHistory {
  /// The report was written without knowledge of a change of the order. The message then names no
  /// side as the report's, and says so.
  bool misses_change = false;
  std::vector<std::string> preliminary_findings;  ///< the critical ones, in words
};

/// build_report(), with observations for `history`.
Result<std::string> build_report(std::string_view sealed, const ReportContent& content,
                                 const Feed& feed, const ReportHistory& history);

}  // namespace vigie::hl7
