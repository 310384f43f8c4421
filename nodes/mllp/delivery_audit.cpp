#include "nodes/mllp/delivery_audit.hpp"

#include <utility>

namespace vigie::door {

DeliveryDone record_delivery(AuditRecorder& audit, const DeliveryJob& job, DeliveryDone done) {
  static constexpr std::string_view names[] = {"report", "ending", "preliminary",
                                               "notice", "notice", "report"};
  const Exam& exam = job.record;
  DeliveryKind kind = delivery_kind(job.version);
  std::string detail = (exam.local.room ? "room=local feed=" : "feed=") + job.feed;
  if (kind == DeliveryKind::report) {
    detail += " version=" + std::to_string(job.version.value);
    if (has(exam.flags, ExamFlag::goes_preliminary)) kind = DeliveryKind::preliminary;
  }
  const std::string_view what = names[static_cast<std::size_t>(kind)];
  auto record = [&audit, what, detail, id = exam.id, hospital = exam.request.establishment,
                 order = exam.request.key.number](std::string_view outcome) {
    const AuditedExam sent{id, hospital, order};
    audit.record({{}, {}, Role::node}, {.kind = AuditKind::delivery,
                                        .what = what,
                                        .exams = {&sent, 1},
                                        .detail = detail,
                                        .outcome_text = outcome});
    audit.flush();
  };
  record("queued");
  return [record = std::move(record), done = std::move(done)](SendOutcome outcome,
                                                              std::string answer) {
    const bool is_refused = outcome == SendOutcome::failed || outcome == SendOutcome::refused ||
                            outcome == SendOutcome::refused_after_commit;
    if (outcome != SendOutcome::unanswered && outcome != SendOutcome::abandoned)
      record(outcome == SendOutcome::delivered ? "ok" : is_refused ? "refused" : "withdrawn");
    done(outcome, std::move(answer));
  };
}

}  // namespace vigie::door
