// What an exam's timeline says about one of its reports. The room and the delivery share it.
#pragma once

#include <algorithm>
#include <cstdint>

#include "messages/types/protocol/event.hpp"

namespace vigie {

inline bool is_event(const TimelineItem& item, EventKind kind) {
  return item.event == static_cast<std::uint8_t>(kind);
}

/// The newest preliminary report; nullptr: there is none.
inline const Report* preliminary_of(const Exam& exam) {
  const Report* newest = nullptr;
  for (const Report& report : exam.reports) {
    if (report.kind == ReportKind::preliminary) newest = &report;
  }
  return newest;
}

/// A message that was built for `line` from the exam as of `index` is outdated.
inline bool is_replaced_since(const Exam& exam, const Delivery& line, LogIndex index) {
  if (line.issued) return line.issued > index;
  return std::ranges::any_of(exam.timeline, [&](const TimelineItem& item) {
    const bool is_newer_text =
        line.version == preliminary_version && is_event(item, EventKind::report_preliminary);
    return item.index > index && (is_newer_text || is_event(item, EventKind::resend_asked));
  });
}

}  // namespace vigie
