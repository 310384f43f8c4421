// Collects the commands that one message causes for known exams. It remembers each exam's request
// as the planned commands will leave it, so that several changes of one exam build on each other. A
// part of plan().
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "messages/types/exam.hpp"
#include "nodes/hospital/plan/order_plan.hpp"

namespace vigie::hospital {

struct AmendOptions {
  bool is_identity = false;  ///< as Amend::identity
  bool is_optional = false;  ///< the message is accepted even if the room refuses this change
};

class ExamChanges {
 public:
  /// @param message_id MSH-10.
  ExamChanges(const Surroundings& around, std::string message_id)
      : around_(around), message_id_(std::move(message_id)) {}

  void add(const hl7::Order& order, Command command, bool is_optional = false);
  /// The message refers to `exam` and needs no command for it.
  void leave(ExamId exam);
  Plan take() { return std::move(plan_); }

  /// The exam's request after the commands planned so far.
  const Request& request_in(const Exam& exam) const;
  /// `said` merged into that request.
  Request merged(const Exam& exam, const hl7::Order& order, Request incoming) const;
  /// Likewise for a payload alone.
  Request with_payload(const Exam& exam, const hl7::Order& order, const std::string& sealed) const;
  /// The exam has had this very message.
  bool is_repeated(const Exam& exam, const hl7::Order& order) const;
  /// `request` with the record that the exam has had `said`, of `order`. merged() includes this.
  Request recorded(const Exam& exam, const hl7::Order& order, const hl7::Sealed& incoming,
                   Request request) const;
  Assessment assessment_of(Exam exam, const Request& request) const;
  /// True if `request` adds to that request, or orders an exam that was only announced.
  bool has_news(const Exam& exam, const Request& request) const;

  /// Plans the Amend that gives the exam `request`.
  void amend(const hl7::Order& order, const Exam& exam, Request request, AmendOptions options = {});
  /// Likewise, if that is news.
  void change(const hl7::Order& order, const Exam& exam, Request request, bool is_identity = false);
  /// Merges a payload from another order into an open exam.
  void add_context(const hl7::Order& order, const Exam& exam, const std::string& sealed);
  /// Likewise for a patient's hazards. The message is accepted even if the room refuses this.
  void add_hazards(const hl7::Order& order, const Exam& exam, const std::string& hazards);
  /// Gives the order's patient number to an exam that has it without its leading zeros.
  void restore_leading_zeros(const hl7::Order& order, const Exam& exam);
  /// Sends a message that is not applied to a person, once.
  void set_aside(const hl7::Order& order, const Exam& exam, Concerns concerns,
                 const hl7::ContextItem& remark);
  /// Likewise for a refused message, if it would have stopped someone.
  void report_refused(const hl7::Order& order, const Exam& exam);
  /// Stores only the times in `sealed`: a message without news still outdates earlier ones.
  void move_time(const hl7::Order& order, const Exam& exam, const std::string& sealed);
  /// Pauses or resumes the exam. Call it before the change that records the hold in the payload, so
  /// that a message that is sent again completes both.
  void follow_hold(const hl7::Order& order, const Exam& exam, bool is_held);

 private:
  const Surroundings& around_;
  std::string message_id_;
  std::map<ExamId, Request> changed_;
  std::set<ExamId> resumed_;
  Plan plan_;
};

/// Keeps the exam's call-back number if the message has none. Drops an urgency that is no higher
/// than the one already asked for: systems copy it into every message, and a regulator may have
/// lowered it.
void keep_phone_and_urgency(Request& request, const hl7::Order& order, const Exam& exam);

/// The differences that `merged` lists and `known` does not.
hl7::ContextItems listed_differences(const Request& known, const Request& merged);

/// How much `order` would matter if it were merged into the exam now.
Assessment assess_merge(const hl7::Order& order, const Exam& exam, const Surroundings& around);

/// An ADT or result message without its echoes, and without what does not concern the exam.
hl7::Order record_for(const Exam& exam, hl7::Order record);

/// The bilateral exam that has already lost the side that `cancel` names; nullptr: none.
const Exam* exam_without_side(const hl7::Order& cancel, const std::vector<Exam>& exams);

}  // namespace vigie::hospital
