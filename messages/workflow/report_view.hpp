// Arranges a signed text for those who act on it.
#pragma once

#include <string_view>
#include <vector>

#include "messages/replies/exam.hpp"
#include "messages/replies/order.hpp"
#include "messages/types/base/reason.hpp"

namespace vigie::presentation {

/// All of the text, the leading parts first.
std::vector<replies::ReportPart> report_parts(std::string_view text);

/// Empty unless `report`, one of the exam's, is a correction.
std::vector<replies::ReportChange> report_changes(const replies::ExamDetail& exam,
                                                  const replies::ReportRow& report);

/// "report version 2", "protocol".
std::string message_name(const replies::DeliveryRow& row, Language language);

/// Why the room has stored a text instead of sending it, for its author; empty for other reasons.
std::string unsent_text_reason(Reason reason, Language language);

/// What a reviewer has changed in the draft that they countersigned.
std::vector<replies::ReportChange> draft_changes(const replies::ReportRow& report);

/// For a row with `misses_change`, and for one with `images_read`.
std::string outdated_warning(const replies::ReportRow& report, Language language);
std::string unread_images_warning(std::uint32_t images_read, Language language);

}  // namespace vigie::presentation
