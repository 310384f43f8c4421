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
#include "messages/types/node/applied.hpp"
#include "messages/types/node/time_scale.hpp"
#include "messages/types/result.hpp"

namespace vigie::delivery {

/// A message, unframed, and its MSH-10.
struct Outgoing {
  std::string id;
  std::string bytes;
};

/// The report of `job`: MSH-7 is when that version was signed. Version 0 is the notice that the
/// exam was refused or cancelled.
/// @param pdf The body of the CDA, if needs_pdf(). Without it the CDA has the text.
/// @errors Errc::not_found: the exam has no such version. Those of hl7::build_report.
Result<Outgoing> report_message(const DeliveryJob& job, const hl7::Feed& feed,
                                const LocalClock& clock = {}, std::string pdf = {});

/// The job's message has a CDA whose body is a PDF (report_printing.hpp).
bool needs_pdf(const DeliveryJob& job, const hl7::Feed& feed);

/// The same for all versions of the job's report to its feed: the input of hl7::document_id().
std::string document_series(const DeliveryJob& job);

/// The job is the notice of an ending that this feed (refusal = "ae") has already read in the
/// acknowledgement of its own message: a refused ultrasound, or a cancel that took effect at once.
bool is_told_by_acknowledgement(const DeliveryJob& job, const hl7::Feed& feed);

/// What a hospital is told beside reports: refused, cancelled or not, a protocol, a preliminary.
/// @param at When that became so; MSH-7.
/// @param directory Names who decided, and the protocol in words; nullptr: numbers and codes alone.
Result<Outgoing> notice_message(const Exam& exam, std::string_view exam_number,
                                hl7::ReportEvent event, UtcTime at, const TimeScale& dates,
                                const hl7::Feed& feed, const LocalClock& clock = {},
                                const Directory* directory = nullptr);

}  // namespace vigie::delivery
