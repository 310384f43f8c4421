#include "nodes/hospital/intake/order_run.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "messages/hl7/orders/action.hpp"
#include "messages/types/base/assert.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/ledger_rows.hpp"
#include "messages/types/protocol/batch.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/memory/merges.hpp"
#include "nodes/hospital/memory/patient_memory.hpp"
#include "nodes/hospital/plan/closed_exams.hpp"
#include "nodes/hospital/plan/patient_facts.hpp"
#include "nodes/hospital/refusals.hpp"
#include "ops/telemetry/exception_boundary.hpp"

namespace vigie::hospital {
namespace {

constexpr int conflicts_max = 3;
/// Single commands are not checked against the memos, so they are the last resort.
constexpr int outdated_batches_max = 16;

bool is_new_order(const hl7::Order& order) { return order.action == hl7::Action::submit; }
bool is_new_ultrasound(const hl7::Order& order) { return is_new_order(order) && order.ultrasound; }

std::string recourse_for(const Request& request, const Directory& directory) {
  const Establishment* hospital = directory.establishment(request.establishment);
  const bool is_child =
      request.age_class == AgeClass::child || request.age_class == AgeClass::infant;
  const Recourse* recourse = hospital ? hospital->recourse(is_child) : nullptr;
  return recourse ? text_of(*recourse) : std::string{};
}

/// The refusal means that the exam has changed or ended since the lookup.
bool is_conflict(const Step& step, Errc code) {
  const hl7::Action action = step.order->action;
  const bool changes_order = action == hl7::Action::amend || action == hl7::Action::submit ||
                             action == hl7::Action::hold || action == hl7::Action::release;
  return code == Errc::other_patient || code == Errc::stale ||
         (code == Errc::wrong_state && changes_order && !step.is_optional);
}

bool is_unknown_order(const std::variant<Plan, hl7::Refusal>& planned) {
  const auto* refusal = std::get_if<hl7::Refusal>(&planned);
  return refusal && refusal->code == hl7::ErrorCode::unknown_key;
}

/// True if the message is accepted whatever the room answers to this step.
bool may_be_refused(const Step& step) {
  return step.is_optional || hl7::is_about_patient(step.order->action);
}

/// The step reports a fact. If the room answers wrong_state, the exam was already past it, or it
/// has begun and still waits for its protocol.
bool reports_progress(const Step& step) {
  const hl7::Action action = step.order->action;
  return std::holds_alternative<Cancel>(step.command) ||
         action == hl7::Action::acquisition_started || action == hl7::Action::acquisition_complete;
}

BatchStep batched(const Step& step) {
  BatchStep result = batch_step(step.command).value();
  result.is_optional = may_be_refused(step);
  result.allows_progress = reports_progress(step);
  return result;
}

/// A lagging node may take it for a repetition, or miss the record that it corrects.
bool may_change_memos(const hl7::Order& order) {
  return order.action == hl7::Action::amend_identity ||
         (order.action == hl7::Action::update_context &&
          !facts_in(hl7::unsealed(order.request.sealed)).empty());
}

/// A discharge is a warning only while the exam is open, and a lagging node may miss its signature.
bool depends_on_exam_state(const hl7::Order& order) {
  return hl7::is_about_patient(order.action) &&
         std::ranges::contains(hl7::unsealed(order.request.sealed).context, hl7::stay_code,
                               &hl7::ContextItem::code);
}

bool is_harmless_refusal(const Step& step, Errc code) {
  if (code == Errc::ok) return false;
  return may_be_refused(step) || (code == Errc::wrong_state && reports_progress(step));
}

bool is_refused_by_rule(const Exam& exam) {
  return exam.state == ExamState::refused && exam.request.modality == Modality::us;
}

bool has_ending_for(const Exam& exam, const std::string& feed, const Directory& directory) {
  const Establishment* hospital = directory.establishment(exam.request.establishment);
  return hospital && std::ranges::any_of(exam.deliveries, [&](const Delivery& row) {
           return row.kind() == DeliveryKind::ending && feed_of(row, *hospital) == feed;
         });
}

}  // namespace

void OrderOutcome::begin(std::vector<ExamId> unchanged) {
  exams_ = std::move(unchanged);
  if (stored_ == hl7::Stored::replicated) return;
  stored_ = exams_.empty() ? hl7::Stored::nothing : hl7::Stored::duplicate;
}

bool OrderOutcome::add(const Step& step, const Answer& answer) {
  if (std::holds_alternative<Remember>(step.command)) return true;  // the answer is about exams
  const bool is_cancel = std::holds_alternative<Cancel>(step.command);
  const bool is_too_late =
      is_cancel && answer.code == Errc::acquisition_begun && can_notify_ && answer.exam;
  const bool is_harmless = is_harmless_refusal(step, answer.code);
  if (answer.code != Errc::ok && !is_too_late && !is_harmless) return false;
  const bool is_new = !is_harmless && !answer.duplicate;
  if (is_too_late || (is_cancel && is_new)) cancelled_.push_back(answer.exam);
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
    if (id && !std::ranges::contains(exams_, id)) exams_.push_back(id);
  }
}

bool OrderOutcome::needs_records() const { return may_be_refused_ || !cancelled_.empty(); }

Verdict OrderOutcome::verdict(const std::vector<Exam>& records, const Directory& directory) const {
  const auto refused = std::ranges::find_if(records, is_refused_by_rule);
  if (refused != records.end() && !can_notify_)
    return {hl7::Answer(ultrasound_refusal(refused->reason))};
  hl7::Taken taken;
  for (const ExamId id : exams_) taken.exams.push_back(exam_number(directory, id));
  taken.stored = stored_;
  return {hl7::Answer(std::move(taken))};
}

bool OrderOutcome::needs_notice(const Exam& exam) const {
  return can_notify_ && (is_refused_by_rule(exam) || std::ranges::contains(cancelled_, exam.id));
}

OrderRun::OrderRun(Ports ports, Context context, std::vector<hl7::Order> orders)
    : ports_(std::move(ports)),
      context_(std::move(context)),
      orders_(std::move(orders)),
      outcome_(context_.can_tell) {}

template <class Value>
std::function<void(Value)> OrderRun::await(State state, void (OrderRun::*handler)(const Value&)) {
  state_ = state;
  return [self = shared_from_this(), state, handler](Value value) {
    self->ports_.inbox->post([self, state, handler, value = std::move(value)] {
      if (self->state_ == State::done) return;  // the port threw after it had taken this callback
      VIGIE_ASSERT(self->state_ == state);
      self->advance([&] { ((*self).*handler)(value); });
    });
  };
}

void OrderRun::start(std::function<void(Verdict)> done) {
  VIGIE_ASSERT(state_ == State::idle);
  done_ = std::move(done);
  advance([this] { begin(); });
}

void OrderRun::advance(const std::function<void()>& work) {
  if (!telemetry::completes("hl7_planning", work)) finish({hl7::Answer(internal_error())});
  if (state_ == State::done) std::exchange(done_, nullptr)(std::move(*verdict_));
}

void OrderRun::begin() {
  for (hl7::Order& order : orders_) complete(order, context_.federation);
  lookups_.emplace(orders_, context_.federation, OrderSource::feed);
  if (std::ranges::any_of(orders_, is_new_ultrasound)) {
    // A feed without notices learns of the refusal only by AE, which says that nothing was stored.
    if (!context_.can_tell && std::ranges::count_if(orders_, is_new_order) > 1) {
      return refuse(ultrasound_refusal(recourse_for(orders_.front().request, *context_.directory)));
    }
    outcome_.expect_refusal();
  }
  look_up();
}

void OrderRun::look_up() {
  ports_.lookup.find(lookups_->queries(), await(State::looking_up, &OrderRun::on_found));
}

Surroundings OrderRun::surroundings(bool is_sure) const {
  const bool is_news = new_orders_ == NewOrders::differ;
  return {*context_.directory,     context_.federation, is_sure,           is_news,
          context_.unknown_status, context_.time,       OrderSource::feed, archived_};
}

std::variant<Plan, hl7::Refusal> OrderRun::plan_for(bool is_sure) const {
  return plan_with_memory(*lookups_, surroundings(is_sure));
}

void OrderRun::on_found(const Found& found) {
  lookups_->take_exams(found);
  ports_.lookup.recall(lookups_->keys(), await(State::looking_up, &OrderRun::on_recalled));
}

void OrderRun::on_recalled(const std::vector<Memo>& found) {
  for (hl7::Order& order : orders_) {
    if (order.prior.pid.empty() || !complete_prior(MemoSet(found), order)) continue;
    lookups_.emplace(orders_, context_.federation, OrderSource::feed);
    return look_up();
  }
  lookups_->take_memos(found) ? look_up() : read_archive();
}

/// A new order never waits for the disk.
void OrderRun::read_archive() {
  std::vector<ExamId> closed;
  for (const Exam* exam : lookups_->exams()) {
    if (has_left(*exam)) closed.push_back(exam->id);
  }
  if (closed.empty() || !ports_.archive || std::ranges::all_of(orders_, is_new_order))
    return on_archive_read({});
  ports_.archive->read_closed(std::move(closed),
                              await(State::looking_up, &OrderRun::on_archive_read));
}

void OrderRun::on_archive_read(const std::vector<Exam>& found) {
  archived_ = found;
  make_plan();
}

void OrderRun::make_plan() {
  const bool is_sure = replica_ == Replica::caught_up;
  const bool may_batch = entries_ == Entries::one;
  auto planned = plan_for(is_sure);
  const bool assumes_absence = !is_sure && is_unknown_order(planned);
  if (assumes_absence) {
    if (may_batch) planned = plan_for(true);
    // Without an entry in the log, only a read barrier shows that the order is unknown.
    const auto* assumed = std::get_if<Plan>(&planned);
    if (!assumed || assumed->steps.empty()) return catch_up();
  }
  if (auto* refusal = std::get_if<hl7::Refusal>(&planned)) return refuse(std::move(*refusal));
  plan_ = std::get<Plan>(std::move(planned));
  const bool concerns_memos = std::ranges::any_of(orders_, may_change_memos);
  if (plan_.steps.empty() && concerns_memos && !is_sure) return catch_up();
  step_ = 0;
  outcome_.begin(std::move(plan_.unchanged));
  if (!may_batch || plan_.steps.empty()) return propose_next();
  const Command& first = plan_.steps.front().command;
  if (assumes_absence || concerns_memos || plan_.steps.size() > 1 ||
      std::holds_alternative<Remember>(first) ||
      std::ranges::any_of(orders_, depends_on_exam_state)) {
    return propose_batch(true);
  }
  has_submit(first) ? propose_batch(false) : propose_next();
}

void OrderRun::catch_up() {
  ports_.lookup.catch_up(await(State::catching_up, &OrderRun::on_caught_up));
}

void OrderRun::on_caught_up(const Errc& code) {
  if (code != Errc::ok) return finish({code});
  replica_ = Replica::caught_up;
  look_up();
}

void OrderRun::propose_next() {
  if (step_ < plan_.steps.size()) {
    return ports_.intake.propose(plan_.steps[step_].command,
                                 await(State::proposing, &OrderRun::on_answer));
  }
  if (plan_.final_refusal) return refuse(*plan_.final_refusal);
  read_back();
}

void OrderRun::propose_batch(bool checks_exams) {
  Batch batch = lookups_->guard(checks_exams ? lookups_->queries().size() : 0);
  for (const Step& step : plan_.steps) batch.steps.push_back(batched(step));
  ports_.intake.propose(std::move(batch), await(State::proposing, &OrderRun::on_batch_answer));
}

void OrderRun::on_batch_answer(const Answer& answer) {
  if (answer.steps.empty()) {  // no command was tried
    const bool is_outdated = answer.code == Errc::stale;
    if (!is_outdated && is_not_now(answer.code)) return finish({answer.code});
    if (!is_outdated || ++outdated_batches_ == outdated_batches_max)
      entries_ = Entries::one_per_command;
    return look_up();
  }
  // After a refusal only the last answer counts: the commands before it were undone.
  if (answer.code != Errc::ok) step_ = answer.steps.size() - 1;
  // The lookups held, so this conflict is with an earlier command, which the next plan must see.
  if (step_ > 0 && is_conflict(plan_.steps[step_], answer.code)) {
    entries_ = Entries::one_per_command;
    return look_up();
  }
  while (step_ < answer.steps.size()) {
    if (!take_answer(answer.steps[step_])) return;
  }
  VIGIE_ASSERT(answer.code == Errc::ok && "a refusal that ends a batch also ends its plan");
  propose_next();
}

void OrderRun::on_answer(const Answer& answer) {
  const bool is_change = answer.code == Errc::ok && answer.exam && !answer.duplicate;
  if (is_change && entries_ == Entries::one_per_command) changed_singly_.insert(answer.exam);
  if (take_answer(answer)) propose_next();
}

bool OrderRun::take_answer(const Answer& answer) {
  const Step& step = plan_.steps[step_];
  if (is_plan_outdated(step, answer.code)) {
    look_up();
  } else if (is_not_now(answer.code)) {
    finish({answer.code});
  } else if (!outcome_.add(step, answer)) {
    refuse(refusal_of(answer.code));
  } else {
    ++step_;
    return true;
  }
  return false;
}

/// Also records what the refusal has taught. Each reason applies a bounded number of times.
bool OrderRun::is_plan_outdated(const Step& step, Errc code) {
  const bool is_submit = std::holds_alternative<Submit>(step.command);
  if (is_submit && code == Errc::stale && new_orders_ == NewOrders::may_be_repeats) {
    new_orders_ = NewOrders::differ;
    return true;
  }
  if (is_conflict(step, code)) return ++conflicts_ < conflicts_max;
  // The node has applied this answer, so it has caught up. A plan that is half done is not
  // restarted.
  if (code == Errc::unknown_key_order && step_ == 0 && replica_ == Replica::may_lag) {
    replica_ = Replica::caught_up;
    return true;
  }
  return false;
}

/// Only the entry node knows the feed. The hospital's answer does not wait for this lookup.
void OrderRun::count_acknowledgements() const {
  if (!context_.count_acknowledgement || plan_.steps.empty()) return;
  std::vector<ExamQuery> queries;
  for (const Exam* exam : lookups_->exams()) {
    const ExamQuery query{{exam->id, {}}, {}};
    if (!exam->protocol.empty() && stage_of(*exam) < ExamState::ready &&
        !has(exam->flags, ExamFlag::unacked_change) && !std::ranges::contains(queries, query))
      queries.push_back(query);
  }
  const auto count = [add = context_.count_acknowledgement](const Found& found) {
    for (const std::vector<Exam>& exams : found) {
      if (!exams.empty() && exams.front().late_text.is_only_change) add();
    }
  };
  if (!queries.empty()) ports_.lookup.find(std::move(queries), posted<Found>(ports_.inbox, count));
}

void OrderRun::read_back() {
  count_acknowledgements();
  if (!outcome_.needs_records()) return on_read_back({});
  std::vector<ExamQuery> queries;
  for (const ExamId id : outcome_.exams()) queries.push_back({{id, {}}, {}});
  ports_.lookup.find(std::move(queries), await(State::reading_back, &OrderRun::on_read_back));
}

void OrderRun::on_read_back(const Found& found) {
  std::vector<Exam> records;
  for (const auto& list : found) records.insert(records.end(), list.begin(), list.end());
  verdict_ = outcome_.verdict(records, *context_.directory);
  for (const Exam& exam : records) {
    if (!outcome_.needs_notice(exam) || has_ending_for(exam, context_.feed, *context_.directory))
      continue;
    if (!context_.feed.empty()) {
      follow_ups_.emplace_back(NotifySender{exam.id, context_.feed});
    } else if (context_.answer_directly) {
      context_.answer_directly(exam);
    }
  }
  FormerPatients patients{{}, orders_.front().request.establishment, {}};
  for (const hl7::Order& order : orders_) add_former_patients(order, context_.federation, patients);
  if ((patients.keys.empty() && patients.other_numbers.empty()) || !ports_.archive)
    return follow_up();
  // The archive is read last, so an exam that closes meanwhile is found in one place or the other.
  ports_.archive->find_closed(std::move(patients),
                              await(State::reading_back, &OrderRun::on_closed_found));
}

void OrderRun::on_closed_found(const room::ClosedExams& closed) {
  if (!closed.is_complete) list_unfiled({});
  for (const auto& one : closed.found) {
    std::optional<AmendClosed> change;
    for (const hl7::Order& order : orders_) {
      if (!change) change = plan_refiling(order, one, surroundings(true));
    }
    if (!change) continue;
    if (one.record.size() > limits::reopened_bytes) change->record.clear();  // the room refuses it
    follow_ups_.emplace_back(*std::move(change));
  }
  follow_up();
}

/// While an index is rebuilt, a hospital's merges share one entry, and displace no refused order.
void OrderRun::list_unfiled(ExamId exam) {
  NoteRefusedOrder entry;
  entry.hospital = orders_.front().request.establishment;
  entry.feed = context_.feed;
  entry.reason =
      "Changement de patient non appliqué " +
      (exam ? "à l'examen clos " + exam_number(*context_.directory, exam) +
                  " : faire reclasser son compte rendu"
            : "aux examens clos (archive indisponible) : faire renvoyer les dernières fusions");
  entry.subject = room::hash_of(entry.reason).low;
  entry.content = room::hash_of(orders_.front().message_id).low;
  follow_ups_.emplace_back(std::move(entry));
}

/// Before the acknowledgement: if this node fails first, the hospital sends its message again.
void OrderRun::follow_up() {
  if (follow_ups_.empty()) return finish(*verdict_);
  ports_.intake.propose(follow_ups_.front(), await(State::following_up, &OrderRun::on_followed_up));
}

void OrderRun::on_followed_up(const Answer& answer) {
  if (is_not_now(answer.code)) return finish({answer.code});
  const auto* change = std::get_if<AmendClosed>(&follow_ups_.front());
  auto* taken = std::get_if<hl7::Taken>(&std::get<hl7::Answer>(verdict_->answer));
  if (change && taken && answer.code == Errc::ok) {
    taken->exams.push_back(exam_number(*context_.directory, change->exam));
    taken->stored = hl7::Stored::replicated;
  } else if (change && answer.code != Errc::erased) {
    list_unfiled(change->exam);
  }
  follow_ups_.pop_front();
  follow_up();
}

void OrderRun::refuse(hl7::Refusal refusal) {
  if (!changed_singly_.empty()) add_caveat(refusal, " (message appliqué en partie)");
  for (const ExamId exam : changed_singly_)
    follow_ups_.emplace_back(NoteRefusedMessage{exam, "Message HL7 refusé : " + refusal.text});
  verdict_ = Verdict{hl7::Answer(std::move(refusal))};
  follow_up();
}

void OrderRun::finish(Verdict verdict) {
  state_ = State::done;
  verdict_ = std::move(verdict);
}

}  // namespace vigie::hospital
