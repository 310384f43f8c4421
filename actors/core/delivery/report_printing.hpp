// Decides what a report's PDF says. The CDA, the download and the print all come from here.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/core/delivery/local_clock.hpp"
#include "actors/core/delivery/printed_report.hpp"
#include "messages/hl7/reports/report_changes.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/node/applied.hpp"

namespace vigie::delivery {

enum class PrintedAs {
  /// As the version was when it was signed: a published document does not change.
  signed_version,
  /// The same, unless a later version exists. Then every page says so.
  current_copy,
};

/// What a board is sent by its node, because it cannot derive it from its copy of the exam.
struct DerivedByNode {
  std::string document_id;  ///< empty: it is derived from the job
  std::optional<std::vector<hl7::ChangedPassage>> dropped_passages;
};

/// @param job Version 0 is the preliminary report. Without a feed, the viewer link has no document
///   id. `author` names the signer if the directory does not.
/// @errors Errc::not_found: the exam has no such version. Errc::malformed: its payload is damaged.
Result<PrintedReport> printed_report(const DeliveryJob& job, const Directory& directory,
                                     const LocalClock& clock, PrintedAs copy,
                                     DerivedByNode derived = {});

}  // namespace vigie::delivery
