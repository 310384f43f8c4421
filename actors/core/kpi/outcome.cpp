#include "actors/core/kpi/outcome.hpp"

#include <algorithm>
#include <array>

namespace vigie::kpi {
namespace {

Outcome::End end_of(const Exam& exam) {
  if (exam.state == ExamState::refused) return Outcome::End::refused;
  if (exam.state == ExamState::cancelled) return Outcome::End::cancelled;
  return exam.signed_at ? Outcome::End::signed_ : Outcome::End::open;
}

Incidents incidents_of(const Exam& exam) {
  Incidents found;
  if (first_of(exam, EventKind::exam_without_reader)) found.add(Incident::no_reader);
  if (first_of(exam, EventKind::lease_expired)) found.add(Incident::reader_lost);
  if (first_of(exam, EventKind::exam_bypassed)) found.add(Incident::unregulated);
  if (was_in_local_room(exam)) found.add(Incident::worked_alone);
  if (first_of(exam, EventKind::report_late)) found.add(Incident::late_report);
  if (first_of(exam, EventKind::delivery_failed)) found.add(Incident::delivery_failed);
  for (const Report& report : exam.reports) {
    if (report.kind == ReportKind::correction) found.add(Incident::corrected);
    if (report.kind == ReportKind::withdrawal) found.add(Incident::withdrawn);
  }
  return found;
}

CriticalResult critical_result_of(const Exam& exam) {
  using State = CriticalResult::State;
  if (exam.critical.empty()) return {};
  if (has(exam.flags, ExamFlag::critical)) return {State::pending, {}};
  FedTime first, last;
  for (const Report& report : exam.reports) {
    if (report.critical.empty() || report.kind == ReportKind::late) continue;
    if (!first) first = report.at;
    last = report.at;
  }
  if (!first) first = last = exam.signed_at;
  const bool is_acknowledged = std::ranges::any_of(exam.timeline, [&](const TimelineItem& item) {
    return item.event == static_cast<std::uint8_t>(EventKind::critical_acked) && item.at >= last;
  });
  if (!is_acknowledged) return {State::closed, {}};
  const FedTime acknowledged_at = first_time_of(exam, EventKind::critical_acked);
  return {State::acknowledged, std::max(acknowledged_at - first, 0_ms)};
}

}  // namespace

std::string_view name_of(Incident incident) {
  constexpr std::array<std::string_view, incident_count> names = {
      "no_reader",   "reader_lost", "unregulated", "worked_alone",
      "late_report", "corrected",   "withdrawn",   "delivery_failed"};
  return names[static_cast<std::size_t>(incident)];
}

std::string_view name_of(CriticalResult::State state) {
  constexpr std::array<std::string_view, 4> names = {"none", "pending", "acknowledged", "closed"};
  return names[static_cast<std::size_t>(state)];
}

std::optional<Outcome> outcome_of(const Exam& exam) {
  const bool is_joined = exam.state == ExamState::cancelled && exam.reason == joined_reason;
  if (exam.parent || is_joined || has(exam.flags, ExamFlag::canary)) return std::nullopt;
  return Outcome{.exam = exam.id,
                 .hospital = exam.request.establishment,
                 .origin = exam.origin_site,
                 .reading = exam.reading_site,
                 .urgency = exam.urgency,
                 .end = end_of(exam),
                 .received_at = exam.received_at,
                 .first_image_at = exam.first_image_at,
                 .deadline = exam.deadline,
                 .signed_at = exam.signed_at,
                 .delivered_at = first_time_of(exam, EventKind::exam_delivered),
                 .modality = exam.request.modality,
                 .critical = critical_result_of(exam),
                 .incidents = incidents_of(exam)};
}

}  // namespace vigie::kpi
