#include "nodes/mllp/delivery_audit.hpp"

#include <utility>

namespace vigie::door {

DeliveryDone record_delivery(AuditRecorder& audit, std::string_view what, const Exam& exam,
                             const std::string& feed, ReportVersion version, DeliveryDone done) {
  std::string detail = (exam.local.room ? "room=local feed=" : "feed=") + feed;
  if (version && version != preliminary_version)
    detail += " version=" + std::to_string(version.value);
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
    record(outcome == SendOutcome::delivered ? "ok"
           : outcome == SendOutcome::failed  ? "refused"
                                             : "withdrawn");
    done(outcome, std::move(answer));
  };
}

}  // namespace vigie::door
