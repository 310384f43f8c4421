// Adds up the room's answers to the commands of one HL7 message, and builds the acknowledgement and
// the notices that the hospital gets.
#pragma once

#include <variant>
#include <vector>

#include "messages/hl7/reports/report.hpp"
#include "messages/hl7/syntax/ack.hpp"
#include "messages/types/directory.hpp"
#include "nodes/hospital/plan/order_plan.hpp"

namespace vigie::hospital {

/// A message that the hospital gets in addition to the acknowledgement.
struct Notice {
  Exam exam;
  hl7::ReportEvent event;
};

/// An Errc means that the message cannot be accepted now: the connection is reset without an
/// answer.
struct Verdict {
  std::variant<hl7::Answer, Errc> answer;
  std::vector<Notice> notices;
};

/// True if the message is accepted whatever the room answers to this step.
bool may_be_refused(const Step& step);
/// The step reports a fact. If the room answers wrong_state, the exam was already past it, or it
/// has begun and still waits for its protocol.
bool reports_progress(const Step& step);

class OrderOutcome {
 public:
  /// @param can_notify The feed takes notices of refusals and cancellations as messages.
  explicit OrderOutcome(bool can_notify) : can_notify_(can_notify) {}

  /// Starts on a new plan. What the steps of an earlier plan cancelled stays recorded.
  void begin(std::vector<ExamId> unchanged);
  /// @return false: the answer refuses the message.
  bool add(const Step& step, const Answer& answer);

  /// The exams that the acknowledgement names.
  const std::vector<ExamId>& exams() const { return exams_; }
  /// True if verdict() needs the records of exams(), because some may be refused or cancelled.
  bool needs_records() const;
  /// The message orders an ultrasound, which the room refuses by rule.
  void expect_refusal() { may_be_refused_ = true; }
  Verdict verdict(const std::vector<Exam>& records, const Directory& directory) const;

 private:
  void add_exams(const Answer& answer);

  bool can_notify_;
  bool may_be_refused_ = false;
  hl7::Stored stored_ = hl7::Stored::nothing;
  std::vector<ExamId> exams_, cancelled_, not_cancelled_;
};

}  // namespace vigie::hospital
