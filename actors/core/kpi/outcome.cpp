#include "actors/core/kpi/outcome.hpp"

#include "actors/core/kpi/timeline.hpp"

namespace vigie::kpi {
namespace {

Outcome::End end_of(const Exam& exam) {
  if (exam.state == ExamState::refused) return Outcome::End::refused;
  if (exam.state == ExamState::cancelled) return Outcome::End::cancelled;
  return exam.signed_at ? Outcome::End::signed_ : Outcome::End::open;
}

}  // namespace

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
