// What a version of a report says, given the exam's earlier versions. The ORU and the PDF share it.
#pragma once

#include <string>
#include <vector>

#include "actors/core/delivery/local_clock.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/node/report_timeline.hpp"

namespace vigie::delivery {

/// nullptr: the exam has no such version.
const Report* version_of(const Exam& exam, ReportVersion version);

/// The versions before `report`, the oldest first.
std::vector<const Report*> before(const Exam& exam, const Report& report);

/// The signed text. If a workstation sent it in another encoding, the report says how it was
/// decoded. RTF is refused at signing; RTF accepted below level 9 is sent unchanged, since a
/// conversion could silently change its meaning.
std::string text_of(const Report& report);

/// The critical finding of the text that stood before `report`; empty: none.
std::string critical_before(const Exam& exam, const Report& report);

/// The critical findings of preliminary reports, which may never have reached the hospital: each
/// by its code, or by its text where the reader gave no code. A withdrawal takes them back.
std::vector<std::string> preliminary_findings(const Exam& exam, const Report& report);

/// 0 stays 0.
UtcTime to_utc(FedTime at, Millis utc_offset);

/// When the examination was made: as its hospital says, else when its first image came.
hl7::LocalTime exam_time(const Exam& exam, Millis utc_offset, const LocalClock& clock);

}  // namespace vigie::delivery
