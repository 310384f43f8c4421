// Takes one HL7 message through the waiting room: looks up its exams in this node's copy, plans
// commands, proposes them as one log entry, and decides what the hospital is answered.
//
//   state        waits for            next state
//   looking_up   exams and memos      proposing; catching_up before an order is called unknown
//   catching_up  a read barrier       looking_up
//   proposing    the room's answer    reading_back; looking_up if the plan was outdated
//   reading_back the changed exams    following_up; first the closed exams, for a merge or move
//   following_up the room's answer    done
//
// Every state can also end in done, with a refusal, an error or an exception. A plan that has
// several commands, or relies on an exam's absence or state or on memos, is a Batch: the room
// repeats the lookups and applies all or none.
//
// When a batch is too large, outdated too often or in conflict with itself, the commands are
// proposed one by one, new requests first. If a later one is refused, the answer is AE, and the
// earlier ones stay and get a task: sending the message again repeats nothing.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/syntax/ack.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/node/exam_lookup.hpp"
#include "messages/types/node/intake.hpp"
#include "nodes/hospital/archive_reader.hpp"
#include "nodes/hospital/inbox.hpp"
#include "nodes/hospital/memory/order_lookups.hpp"
#include "nodes/hospital/plan/order_plan.hpp"

namespace vigie::hospital {

/// An Errc means that the message cannot be accepted now: the connection is reset without an
/// answer.
struct Verdict {
  std::variant<hl7::Answer, Errc> answer;
};

/// Adds up the room's answers to the commands of one HL7 message, and builds the acknowledgement.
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
  /// The sender gets a message about this exam as well as the acknowledgement.
  bool needs_notice(const Exam& exam) const;

 private:
  void add_exams(const Answer& answer);

  bool can_notify_;
  bool may_be_refused_ = false;
  hl7::Stored stored_ = hl7::Stored::nothing;
  std::vector<ExamId> exams_;
  std::vector<ExamId> cancelled_;  ///< or too late for that
};

class OrderRun : public std::enable_shared_from_this<OrderRun> {
 public:
  struct Ports {
    Intake& intake;
    ExamLookup& lookup;
    std::shared_ptr<Inbox> inbox;      ///< carries their results back to the listener's thread
    ArchiveReader* archive = nullptr;  ///< null: the room has none
  };
  struct Context {
    std::shared_ptr<const Directory> directory;
    std::string federation;
    bool can_tell = false;  ///< the feed takes notices as messages (results, refusal = "message")
    settings::FeedUnknownStatus unknown_status = settings::FeedUnknownStatus::list;
    hl7::TimeReference time = {};
    std::string feed = {};  ///< the sender, for NotifySender; empty if it is in trial
    /// Takes the place of NotifySender in trial.
    std::function<void(const Exam&)> answer_directly = {};
    std::function<void()> count_acknowledgement = {};  ///< of new text alone
  };

  /// @param orders Not empty.
  OrderRun(Ports ports, Context context, std::vector<hl7::Order> orders);

  /// @param done Called once, on the listener's thread, unless that thread ends before.
  void start(std::function<void(Verdict)> done);

 private:
  enum class State { idle, looking_up, catching_up, proposing, reading_back, following_up, done };
  /// What an empty lookup proves.
  enum class Replica { may_lag, caught_up };
  /// A new order is first sent unmerged; see Surroundings::is_news.
  enum class NewOrders { may_be_repeats, differ };
  enum class Entries { one, one_per_command };
  using Found = std::vector<std::vector<Exam>>;

  // Each of these enters its state and starts the operation that the state waits for.
  void look_up();
  void read_archive();
  void catch_up();
  void propose_batch(bool checks_exams);
  void propose_next();
  void read_back();
  void follow_up();
  void finish(Verdict verdict);

  // The results of those operations.
  void on_found(const Found& found);
  void on_recalled(const std::vector<Memo>& found);
  void on_archive_read(const std::vector<Exam>& found);
  void on_caught_up(const Errc& code);
  void on_batch_answer(const Answer& answer);
  void on_answer(const Answer& answer);
  void on_read_back(const Found& found);
  void on_closed_found(const room::ClosedExams& closed);
  void on_followed_up(const Answer& answer);

  /// Enters `state`. @return a callback for any thread, which runs `handler` on the listener's.
  template <class Value>
  std::function<void(Value)> await(State state, void (OrderRun::*handler)(const Value&));
  /// Runs `work` inside the exception boundary, and then passes on the verdict if there is one.
  void advance(const std::function<void()>& work);
  void begin();
  void make_plan();
  Surroundings surroundings(bool is_sure) const;
  std::variant<Plan, hl7::Refusal> plan_for(bool is_sure) const;
  /// The answer to the step under way. @return false: the run has entered another state.
  bool take_answer(const Answer& answer);
  bool is_plan_outdated(const Step& step, Errc code);
  void count_acknowledgements() const;
  void refuse(hl7::Refusal refusal);
  /// Lists the merge or move among the refused messages. @param exam 0: its exams are unknown.
  void list_unfiled(ExamId exam);

  Ports ports_;
  Context context_;
  std::vector<hl7::Order> orders_;
  std::optional<OrderLookups> lookups_;  ///< from begin() on
  std::vector<Exam> archived_;
  std::deque<Command> follow_ups_;
  std::set<ExamId> changed_singly_;  ///< by commands that should have been one batch
  std::function<void(Verdict)> done_;
  std::optional<Verdict> verdict_;

  State state_ = State::idle;
  Replica replica_ = Replica::may_lag;
  NewOrders new_orders_ = NewOrders::may_be_repeats;
  Entries entries_ = Entries::one;
  int outdated_batches_ = 0;
  int conflicts_ = 0;  ///< plans that another change to their exams outdated
  Plan plan_;
  std::size_t step_ = 0;  ///< of plan_, under way
  OrderOutcome outcome_;
};

}  // namespace vigie::hospital
