// The MSH-10 of each message to a hospital. Every node computes the same one from the exam, so any
// node can tell which delivery a late acknowledgement is about, also after a restart.
#pragma once

#include <string>
#include <string_view>

#include "messages/types/directory.hpp"
#include "messages/types/node/applied.hpp"

namespace vigie::delivery {

/// 20 hexadecimal characters of a hash of the arguments.
/// @param what "report" for a report version; else the event that is told, and when it came.
std::string message_id(std::string_view exam_number, ReportVersion version,
                       std::string_view recipient, std::string_view what = "report");
/// 20 characters. A resend has its own id, or an interface engine would drop it as a duplicate.
std::string message_id(const DeliveryJob& job);

/// 0 unless it is the id of a job with `has_exam_in_id`.
ExamId exam_in_message_id(std::string_view id);
/// The delivery that was sent under `id`; nullptr: none, or a later message has replaced it.
const Delivery* delivery_sent_as(std::string_view id, const Exam& exam, const Directory& directory);

}  // namespace vigie::delivery
