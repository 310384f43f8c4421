#include "nodes/hospital/intake/order_outcome.hpp"

#include <algorithm>
#include <utility>

#include "messages/types/exam_number.hpp"
#include "nodes/hospital/refusals.hpp"

namespace vigie::hospital {
namespace {

bool lists_exam(const std::vector<ExamId>& ids, ExamId id) {
  return std::ranges::find(ids, id) != ids.end();
}

bool is_harmless_refusal(const Step& step, Errc code) {
  if (code == Errc::ok) return false;
  return may_be_refused(step) || (code == Errc::wrong_state && reports_progress(step));
}

}  // namespace

bool may_be_refused(const Step& step) {
  return step.is_optional || hl7::is_about_patient(step.order->action);
}

bool reports_progress(const Step& step) {
  const hl7::Action action = step.order->action;
  return std::holds_alternative<Cancel>(step.command) ||
         action == hl7::Action::acquisition_started || action == hl7::Action::acquisition_complete;
}

void OrderOutcome::begin(std::vector<ExamId> unchanged) {
  exams_ = std::move(unchanged);
  if (stored_ == hl7::Stored::replicated) return;
  stored_ = exams_.empty() ? hl7::Stored::nothing : hl7::Stored::duplicate;
}

bool OrderOutcome::add(const Step& step, const Answer& answer) {
  const bool is_cancel = std::holds_alternative<Cancel>(step.command);
  const bool is_too_late =
      is_cancel && answer.code == Errc::acquisition_begun && can_notify_ && answer.exam;
  const bool is_harmless = is_harmless_refusal(step, answer.code);
  if (answer.code != Errc::ok && !is_too_late && !is_harmless) return false;
  const bool is_new = !is_harmless && !answer.duplicate;
  if (is_too_late) {
    not_cancelled_.push_back(answer.exam);
  } else if (is_cancel && is_new) {
    cancelled_.push_back(answer.exam);
  }
  const hl7::Action action = step.order->action;
  const bool states_order = action == hl7::Action::submit || action == hl7::Action::amend;
  // The text of an accepted order is the recourse for a refused modality.
  if (states_order && (!answer.text.empty() || step.order->ultrasound)) expect_refusal();
  if (is_new) {
    stored_ = hl7::Stored::replicated;
  } else if (stored_ == hl7::Stored::nothing && (!is_harmless || reports_progress(step))) {
    stored_ = hl7::Stored::duplicate;
  }
  if (!step.is_optional) add_exams(answer);  // an optional step may be about another order's exam
  return true;
}

void OrderOutcome::add_exams(const Answer& answer) {
  for (const ExamId id : answer.exams.empty() ? std::vector{answer.exam} : answer.exams) {
    if (id && !lists_exam(exams_, id)) exams_.push_back(id);
  }
}

bool OrderOutcome::needs_records() const {
  return may_be_refused_ || !cancelled_.empty() || !not_cancelled_.empty();
}

Verdict OrderOutcome::verdict(const std::vector<Exam>& records, const Directory& directory) const {
  std::vector<Notice> notices;
  for (const Exam& exam : records) {
    if (exam.state == ExamState::refused && exam.request.modality == Modality::us) {
      if (!can_notify_) return {hl7::Answer(ultrasound_refusal(exam.reason)), {}};
      notices.push_back({exam, hl7::ReportEvent::refused});
    } else if (lists_exam(not_cancelled_, exam.id)) {
      notices.push_back({exam, hl7::ReportEvent::cannot_cancel});
    } else if (lists_exam(cancelled_, exam.id) && can_notify_) {
      notices.push_back({exam, hl7::ReportEvent::cancelled});
    }
  }
  hl7::Taken taken;
  for (const ExamId id : exams_) taken.exams.push_back(exam_number(directory, id));
  taken.stored = stored_;
  return {hl7::Answer(std::move(taken)), std::move(notices)};
}

}  // namespace vigie::hospital
