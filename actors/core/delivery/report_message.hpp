// From an exam to the bytes of the message that its hospital gets. The same inputs give the same
// bytes at every door and every try: times are those of the entries, as the hospital's clocks show
// them.
#pragma once

#include <string>
#include <string_view>

#include "actors/core/delivery/local_clock.hpp"
#include "actors/core/delivery/message_ids.hpp"
#include "messages/hl7/reports/report.hpp"
#include "messages/hl7/syntax/feed.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/node/applied.hpp"
#include "messages/types/node/time_scale.hpp"

namespace vigie::delivery {

/// A message, unframed, and its MSH-10.
struct Outgoing {
  std::string id;
  std::string bytes;
};

/// The message of `job`, of any DeliveryKind. MSH-7 is when it was signed or decided.
/// @param pdf The body of the CDA, if needs_pdf(). Without it the CDA has the text.
/// @errors Errc::not_found: the exam has no such version. Those of hl7::build_report.
Result<Outgoing> report_message(const DeliveryJob& job, const hl7::Feed& feed,
                                const LocalClock& clock = {}, std::string pdf = {});

/// The job's message has a CDA whose body is a PDF (report_printing.hpp).
bool needs_pdf(const DeliveryJob& job, const hl7::Feed& feed);

/// The document that goes with a signed version: which it is, and which it replaces or deletes.
/// @param report An element of the job's record.
hl7::ReportDocument document_of(const DeliveryJob& job, const Report& report);

/// The same for all versions of the job's report to its feed, until it moves to another person.
std::string document_series(const DeliveryJob& job);

/// The job is the notice of an ending that this feed (refusal = "ae") has already read in the
/// acknowledgement of its own message: a refused ultrasound, or a cancel that took effect at once.
bool is_told_by_acknowledgement(const DeliveryJob& job, const hl7::Feed& feed);

}  // namespace vigie::delivery
