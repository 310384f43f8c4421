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

/// The order changed after `report`, or before it and nobody had acknowledged that.
inline bool misses_change(const Exam& exam, const Report& report) {
  bool is_missed = false;
  for (const TimelineItem& item : exam.timeline) {
    // All that one import brings has the same index.
    const bool is_before =
        item.index == report.index ? item.at <= report.at : item.index < report.index;
    if (is_event(item, EventKind::procedure_changed)) is_missed = true;
    if (is_event(item, EventKind::change_acked) && is_before) is_missed = false;
  }
  return is_missed;
}

/// True if `report` was signed in a local room, and the timeline has `kind` by its author and at
/// its time.
inline bool has_local_event(const Exam& exam, const Report& report, EventKind kind) {
  return report.epoch.origin != 0 && report.kind != ReportKind::preliminary &&
         std::ranges::any_of(exam.timeline, [&](const TimelineItem& item) {
           return is_event(item, kind) && item.by == report.author && item.at == report.at;
         });
}

/// A local room sent this signed report to the hospital as preliminary.
inline bool was_sent_as_preliminary(const Exam& exam, const Report& report) {
  return has_local_event(exam, report, EventKind::report_preliminary);
}

}  // namespace vigie
