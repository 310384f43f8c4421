// Decides what a report's PDF says. The CDA, the download and the print all come from here.
#pragma once

#include "actors/core/delivery/local_clock.hpp"
#include "actors/core/delivery/printed_report.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/node/applied.hpp"

namespace vigie::delivery {

enum class PrintedAs {
  /// As the version was when it was signed: a published document does not change.
  signed_version,
  /// The same, unless a later version exists. Then every page says so.
  current_copy,
};

/// @param job Version 0 is the preliminary report. Without a feed, the viewer link has no document
///   id. `author` names the signer if the directory does not.
/// @param document_id Empty: it is derived from the job.
/// @errors Errc::not_found: the exam has no such version. Errc::malformed: its payload is damaged.
Result<PrintedReport> printed_report(const DeliveryJob& job, const Directory& directory,
                                     const LocalClock& clock, PrintedAs copy,
                                     std::string document_id = {});

}  // namespace vigie::delivery
